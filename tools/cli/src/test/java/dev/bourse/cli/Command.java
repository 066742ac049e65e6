package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Runs programs and returns their output. */
final class Command {
    /** The root of the repository. */
    static final Path ROOT = Path.of(System.getProperty("bourse.root", "../.."));

    private static final long TIMEOUT_SECONDS = 120;

    private Command() {}

    /**
     * The result of a program.
     *
     * @param code the exit code
     * @param out lines of the standard output
     * @param err lines of the standard error
     */
    record Result(int code, List<String> out, List<String> err) {}

    /** Runs a program until it ends, with additional environment variables. */
    static Result run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        Process process = start(environment, command);
        CompletableFuture<List<String>> err = CompletableFuture.supplyAsync(() -> lines(process.getErrorStream()));
        List<String> out = lines(process.getInputStream());
        if (!Processes.awaitOrKill(process, Duration.ofSeconds(TIMEOUT_SECONDS))) {
            throw new IllegalStateException(List.of(command) + " did not end within " + TIMEOUT_SECONDS + " s");
        }
        return new Result(process.exitValue(), out, err.join());
    }

    /** Starts a program with additional environment variables. */
    static Process start(Map<String, String> environment, String... command) throws IOException {
        return ChildProcess.withoutLog(prepare(environment, command));
    }

    /** Prepares a program. It does not get the variables of Bourse in the test's environment. */
    static ProcessBuilder prepare(Map<String, String> environment, String... command) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(List.of(command)));
        builder.environment().keySet().removeIf(name -> name.startsWith("BOURSE_") || name.startsWith("JAVA_TOOL"));
        builder.environment().putAll(environment);
        return builder;
    }

    /** Returns the path of the launcher script. */
    static String script() {
        return ROOT.resolve("bourse").toAbsolutePath().toString();
    }

    /** Runs a command of Bourse in this JVM, and returns what it has printed. It must not fail. */
    static String bourse(String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(Bourse.commandLine(arguments).setOut(out).setErr(out).execute(arguments))
                .as(text::toString)
                .isZero();
        return text.toString();
    }

    /** Writes a script {@code bourse} into a folder. It runs the classes of this JVM, so it has nothing to build. */
    static void writeScript(Path folder) throws IOException {
        String java = String.join("' '", JavaCommand.of(Bourse.class, JavaCommand.quick()));
        Path script = Files.writeString(folder.resolve("bourse"), "#!/bin/sh\nexec '" + java + "' \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs commands of bash in a folder, and returns their standard output. None of them may fail. */
    static String shell(Map<String, String> environment, Path folder, String commands)
            throws IOException, InterruptedException {
        Result result = run(environment, "bash", "-ec", "cd \"$0\"\n" + commands, folder.toString());
        assertThat(result.code()).as("%s", result).isZero();
        return String.join("\n", result.out());
    }

    /** Returns the fat jar of a group, as used in production. */
    static Path fatJar(String group) throws IOException {
        try (var files = Files.newDirectoryStream(ROOT.resolve("verticles/" + group + "/target"), "*-fat.jar")) {
            var jars = files.iterator();
            assertThat(jars.hasNext())
                    .withFailMessage("there is no fat jar of %s: './bourse test --all' builds it", group)
                    .isTrue();
            return jars.next();
        }
    }

    /** Returns the command that runs a group's fat jar. */
    static String[] jar(String group, List<String> arguments) throws IOException {
        List<String> command = JavaCommand.of(
                fatJar(group).toAbsolutePath(),
                JavaCommand.quick("-Xmx512m", "-XX:+UseCompactObjectHeaders", "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(arguments);
        return command.toArray(String[]::new);
    }

    private static List<String> lines(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
