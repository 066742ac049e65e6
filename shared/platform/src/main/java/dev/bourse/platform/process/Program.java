package dev.bourse.platform.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Runs programs of the operating system. */
public final class Program {
    /**
     * The result of a program.
     *
     * @param code the exit code
     * @param text the output and the errors
     */
    public record Result(int code, String text) {}

    private Program() {}

    /** Runs a program until it ends. If it cannot be started, the result has code 127. */
    public static Result run(String... command) {
        return run(new ProcessBuilder(command));
    }

    /** Runs a program that needs its own folder or environment. */
    public static Result run(ProcessBuilder command) {
        return run(command, "");
    }

    /** Runs a program with a short text as its standard input, which other users cannot see. */
    public static Result run(ProcessBuilder command, String input) {
        try {
            Process process = ChildProcess.withoutLog(command.redirectErrorStream(true));
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException ignored) {
                // The program has ended already, and its output says why.
            }
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), text.strip());
        } catch (IOException missing) {
            return new Result(127, String.valueOf(missing.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Result(130, "interrupted");
        }
    }

    /** Runs a program and returns its output. Throws an exception if it fails. */
    public static String runOrThrow(String... command) {
        Result result = run(command);
        if (result.code() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + result.text());
        }
        return result.text();
    }
}
