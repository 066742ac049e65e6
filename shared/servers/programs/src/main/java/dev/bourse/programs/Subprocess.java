package dev.bourse.programs;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the clients of package registries, and asks programs for their versions. Blocks. */
final class Subprocess {
    private static final int REPORTED_LINES = 3;

    private Subprocess() {}

    /** The output of a program, or nothing if it fails. */
    static Optional<String> answer(Path program, String... arguments) {
        try {
            return Optional.of(run(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                    .toList()));
        } catch (IOException failed) {
            return Optional.empty();
        }
    }

    /**
     * Runs a command and returns its output. All users can read the files that it writes, because root runs PostgreSQL
     * as another user.
     *
     * @throws IOException with the last lines of the output, if the command fails
     */
    static String run(List<String> command) throws IOException {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", "umask 022 && exec \"$@\"", "sh"));
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                List<String> lines = output.lines().toList();
                throw new IOException(String.join(
                        " ", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size())));
            }
            return output;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            process.destroy();
            throw new InterruptedIOException(command.getFirst() + " was interrupted");
        }
    }

    static String run(String... command) throws IOException {
        return run(List.of(command));
    }
}
