package dev.bourse.cli.aot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The trainer process, in a path with a space. A shell script stands in for the JVMs that it starts. */
class TrainerIT {
    private static final Path MODULE =
            Path.of(System.getProperty("bourse.root", "../.."), "tools", "cli").toAbsolutePath();

    /** Assembles a cache, and accepts only a cache that it has assembled. */
    private static final String WORKING_JVM = """
        for flag; do case $flag in -XX:AOTCache=*) cache=${flag#*=} ;; esac; done
        case $* in *AOTMode=create*) echo trained >"$cache" ;; *AOTMode=on*) grep -q trained "$cache" ;; esac
        """;

    @TempDir
    Path folder;

    private Path entries;
    private Path java;

    /** Reports whether it would count as started by a test. */
    static final class Descendant {
        private Descendant() {}

        public static void main(String[] arguments) {
            System.out.println(AotCache.hasJavaAncestor());
        }
    }

    @BeforeEach
    void aWorkingJvm() throws IOException {
        entries = folder.resolve("my cache/aot");
        java = folder.resolve("java");
        jvm(WORKING_JVM);
    }

    @Test
    void itPublishesAChecksummedCacheThatOnlyItsOwnerCanRead() throws IOException {
        assertThat(train("1", "a.jar")).endsWith("wrote the AOT cache " + cache("1"));

        assertThat(Files.getPosixFilePermissions(cache("1"))).isEqualTo(PosixFilePermissions.fromString("r--------"));
        assertThat(Path.of(cache("1") + ".cksum")).hasContent("3390979636 8");
        assertThat(names(entries)).containsExactly("1", "lock");
    }

    @Test
    void itDeletesTheCachesOfRebuiltAndDeletedTreesAndKeepsTheOthers() throws IOException {
        train("rebuilt", "a.jar");
        train("other", "b.jar");
        train("deleted", "c.jar");
        Files.delete(folder.resolve("c.jar"));

        train("latest", "a.jar");

        assertThat(names(entries)).containsExactly("latest", "lock", "other");
    }

    @Test
    void itReplacesACacheOnlyIfTheJvmRejectsIt() throws IOException {
        train("1", "a.jar");
        assertThat(train("1", "a.jar")).endsWith("is incompatible with this JVM's options");

        Files.delete(cache("1"));
        Files.writeString(cache("1"), "rejected");
        train("1", "a.jar");

        assertThat(cache("1")).hasContent("trained");
    }

    @Test
    void aFailedTrainingIsRetriedOnlyAfterADay() throws IOException {
        Path log = cache("1").resolveSibling("training.log");
        jvm("echo out of memory; exit 3");
        assertThat(train("1", "a.jar")).endsWith("a JVM failed, see " + log);
        assertThat(log).content().contains("Delete this file to retry", "out of memory");
        assertThat(names(entries)).containsExactly("1", "lock");

        jvm(WORKING_JVM);
        assertThat(train("1", "a.jar")).startsWith("not training the AOT cache");
        Files.setLastModifiedTime(log, FileTime.fromMillis(0));
        assertThat(train("1", "a.jar")).contains("wrote the AOT cache");
    }

    /** The input closes when the parent is killed, and the parent's shutdown hook sends SIGTERM. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itTrainsAloneAndLeavesNothingBehindWhenItsParentExits(boolean signal) throws IOException {
        jvm("touch started; exec cat");
        Process trainer = start("1", "a.jar");
        await().until(() -> Files.exists(entries.resolve("tmp/started")));
        List<ProcessHandle> children = trainer.descendants().toList();
        assertThat(train("2", "b.jar")).endsWith("is in use by process " + trainer.pid());

        if (signal) {
            trainer.toHandle().destroy();
        } else {
            trainer.getOutputStream().close();
        }
        trainer.onExit().join();

        assertThat(children).isNotEmpty().noneMatch(ProcessHandle::isAlive);
        assertThat(names(entries)).containsExactly("1", "lock");
        assertThat(names(entries.resolve("1"))).containsExactly("jar");
    }

    @Test
    void aProcessOfATestIsRecognisedThroughAShellAndAnEmptyEnvironment() {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "env -i \"$@\"; exit", "sh"));
        command.addAll(JavaCommand.of(Descendant.class, JavaCommand.quick()));

        assertThat(Program.run(new ProcessBuilder(command)).text()).isEqualTo("true");
    }

    @Test
    @Tag("long")
    void theRealTrainingRunYieldsACacheThatTheJvmLoads() throws IOException {
        java = Path.of(JavaCommand.java());

        assertThat(train("1", MODULE.resolve("target/bourse-cli.jar").toString()))
                .endsWith("wrote the AOT cache " + cache("1"));
        assertThat(names(entries)).containsExactly("1", "lock");
    }

    private void jvm(String script) throws IOException {
        Files.writeString(java, "#!/bin/sh\n" + script);
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private Path cache(String key) {
        return entries.resolve(key).resolve("bourse.aot");
    }

    private Process start(String key, String jarName) throws IOException {
        Path jar = folder.resolve(jarName);
        if (Files.notExists(jar)) {
            Files.createFile(jar);
        }
        return ChildProcess.withoutLog(AotCache.trainer(
                cache(key).toString(), java.toString(), MODULE.resolve("jvm").toString(), jar.toString()));
    }

    private String train(String key, String jarName) throws IOException {
        Process trainer = start(key, jarName);
        String output = trainer.inputReader().readAllAsString().strip();
        trainer.onExit().join();
        return output;
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
