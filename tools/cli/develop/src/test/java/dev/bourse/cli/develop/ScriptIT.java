package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script in a path with a space. Its PATH has only tools that macOS has too, and programs that print their
 * arguments stand in for Java and Maven.
 */
class ScriptIT {
    private static final List<String> TOOLS =
            List.of("dirname", "readlink", "grep", "find", "head", "mkdir", "ln", "rm", "touch", "mv", "sleep");
    private static final String SOURCE = "verticles/state/src/main/java/A.java";

    @TempDir
    Path folder;

    private Path tree;
    private String script = "";

    @BeforeEach
    void aTree() throws IOException {
        folder = folder.toRealPath();
        tree = folder.resolve("my tree");
        script = Files.readString(Path.of(System.getProperty("bourse.root", "../../.."), "bourse"));
        program(tree.resolve("bourse"), script);
        for (String file : List.of("pom.xml", "cluster.xml", "docs/reference/settings.md", SOURCE, "webroot/a")) {
            write(tree.resolve(file), "");
        }
        for (String file : List.of("clients/a", "shared/servers/programs/a", "tools/cli/develop/a")) {
            write(tree.resolve(file), "");
        }
        write(tree.resolve("tools/cli/jvm/all.flags"), "");
        write(tree.resolve("tools/cli/jvm/start-exchange.flags"), "");
        write(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        program(folder.resolve("jdk/bin/java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        program(folder.resolve("jdk/bin/javac"), "");
        program(folder.resolve("bin/mvn"), """
            #!/bin/sh
            while [ "$1" != -pl ]; do [ "$1" != -f ] || root=${2%/*}; shift; done
            mkdir -p "$root/$2/target" && touch "$root/$2/target/bourse-${2##*/}.jar"
            """);
        for (String tool : TOOLS) {
            Path real = Stream.of("/usr/bin", "/bin")
                    .map(place -> Path.of(place, tool))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            Files.createSymbolicLink(folder.resolve("bin").resolve(tool), real);
        }
    }

    @Test
    void itBuildsOnceAndStartsJavaWithTheFlagsOfTheCommand() throws Exception {
        List<String> java = List.of(
                "-Xmx1g",
                "@" + tree + "/tools/cli/jvm/all.flags",
                "@" + tree + "/tools/cli/jvm/start-exchange.flags",
                "-Dbourse.root=" + tree,
                "-jar",
                tree + "/tools/cli/target/bourse-cli.jar",
                "start",
                "exchange",
                "--a=b *");

        assertThat(run("my tree/bourse", "start", "exchange", "--a=b *"))
                .startsWith(building("tools/cli"))
                .endsWith(java.toArray(String[]::new));
        assertThat(run("my tree/bourse", "start", "exchange", "--a=b *")).isEqualTo(java);
    }

    @Test
    void theUsersCollectorReplacesThatOfTheCommand() throws Exception {
        write(tree.resolve("tools/cli/jvm/start-gateway.flags"), "-XX:+UseZGC");
        program(
                folder.resolve("jdk/bin/java"),
                "#!/bin/sh\nexec '" + System.getProperty("java.home") + "/bin/java' \"$@\"\n");

        assertThat(collectorWith("BOURSE_JAVA_OPTIONS", "-XX:MaxGCPauseMillis=5"))
                .endsWith("Using The Z Garbage Collector");
        for (String variable : List.of("BOURSE_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            assertThat(collectorWith(variable, "-XX:+UseSerialGC")).endsWith("Using Serial");
        }
    }

    @Test
    void aDeletedSourceBuildsAgain() throws Exception {
        run("my tree/bourse", "run");
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
            }
        }

        Files.delete(tree.resolve(SOURCE));

        assertThat(run("my tree/bourse", "run")).startsWith(building("tools/cli"));
    }

    @Test
    void aTestBuildsOnlyTheCommandsForDevelopersFirst() throws Exception {
        assertThat(run("my tree/bourse", "test", "OrderBookTest"))
                .startsWith(building("tools/cli/develop"))
                .endsWith(tree + "/tools/cli/develop/target/bourse-develop.jar", "test", "OrderBookTest");
    }

    @Test
    void theLockOfAKilledBuildIsTakenOver() throws Exception {
        Path lock = Files.createDirectories(tree.resolve("target")).resolve("build.lock");
        Files.createSymbolicLink(lock, Path.of(String.valueOf(Integer.MAX_VALUE)));

        assertThat(run("my tree/bourse", "run"))
                .startsWith(building("tools/cli"))
                .endsWith("run");
        assertThat(Files.isSymbolicLink(lock)).isFalse();
    }

    @Test
    void aFailedBuildStartsNothing() throws Exception {
        program(folder.resolve("bin/mvn"), "#!/bin/sh\nexit 1\n");

        assertThat(run("my tree/bourse", "run"))
                .containsExactly(building("tools/cli"), "bourse: the build failed, see the lines above");
    }

    @Test
    void aReleaseStartsThroughALinkAndNeedsNoCompiler() throws Exception {
        program(folder.resolve("a release/bin/bourse"), script);
        Files.createSymbolicLink(folder.resolve("link"), Path.of("a release/bin/bourse"));
        Files.delete(folder.resolve("jdk/bin/javac"));

        assertThat(run("link", "run")).endsWith(folder + "/a release/lib/bourse-cli.jar", "run");
    }

    @Test
    void aMissingJdkIsReported() throws Exception {
        program(tree.resolve("bourse"), script.replace("JAVA_VERSION=\"25", "JAVA_VERSION=\"none"));

        assertThat(run("my tree/bourse", "run"))
                .singleElement()
                .asString()
                .startsWith("bourse: needs Java 25 with the program javac, and found none in JAVA_HOME");
    }

    private static String building(String module) {
        return "bourse: building " + module + ", the first time takes a minute or more";
    }

    private String collectorWith(String variable, String flag) throws IOException {
        Map<String, String> variables = new HashMap<>(Map.of("BOURSE_JAVA_OPTIONS", "-Xlog:gc --version"));
        variables.merge(variable, " " + flag, String::concat);
        return run(variables, "my tree/bourse", "start", "gateway").stream()
                .filter(line -> line.contains("[gc] Using"))
                .collect(Collectors.joining());
    }

    private List<String> run(String program, String... arguments) throws IOException {
        return run(Map.of(), program, arguments);
    }

    private List<String> run(Map<String, String> variables, String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(folder.resolve(program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment().put("PATH", folder.resolve("bin").toString());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void program(Path file, String text) throws IOException {
        write(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
