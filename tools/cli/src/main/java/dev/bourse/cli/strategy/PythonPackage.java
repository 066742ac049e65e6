package dev.bourse.cli.strategy;

import dev.bourse.platform.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.IoUtil;

/** The Python client of this build in a private folder, so that a strategy runs without an installation. */
public final class PythonPackage implements AutoCloseable {
    private static final String NAME = "bourse_client";
    private static final List<String> MODULES = List.of(
            "__init__", "__main__", "client", "live", "own_orders", "sandbox", "simulation", "strategy", "worker");

    private final String interpreter;
    private final Path folder = Files.createTempDirectory("bourse-strategy");
    private final Thread cleanup = new Thread(this::delete);

    /** @param interpreter the command of Python */
    public PythonPackage(String interpreter) throws IOException {
        this.interpreter = interpreter;
        Runtime.getRuntime().addShutdownHook(cleanup);
        Files.createDirectory(folder.resolve(NAME));
        for (String module : MODULES) {
            String file = NAME + "/" + module + ".py";
            try (InputStream source = Objects.requireNonNull(PythonPackage.class.getResourceAsStream("/" + file))) {
                Files.copy(source, folder.resolve(file));
            }
        }
    }

    /** A folder that only this user can enter. */
    Path folder() {
        return folder;
    }

    /** Starts a strategy. It shares the output streams of this process, and ends when this process does. */
    Process start(Path file, List<String> arguments) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is not a strategy file, check the path");
        }
        List<String> command = new ArrayList<>(List.of(interpreter, "-u", "-m", NAME, "--child"));
        command.addAll(arguments);
        command.addAll(List.of("--", file.toString()));
        ProcessBuilder python = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        python.environment().merge("PYTHONPATH", folder.toString(), (own, ours) -> ours + File.pathSeparator + own);
        // Otherwise, the order of sets differs from process to process.
        python.environment().put("PYTHONHASHSEED", "0");
        try {
            return ChildProcess.withoutLog(python);
        } catch (IOException missing) {
            throw new IOException(
                    "--python: '" + interpreter + "' cannot be started, specify Python 3.9 or newer", missing);
        }
    }

    @Override
    public void close() {
        delete();
        try {
            Runtime.getRuntime().removeShutdownHook(cleanup);
        } catch (IllegalStateException _) {
            // The process is already exiting.
        }
    }

    private void delete() {
        IoUtil.delete(folder.toFile(), true);
    }
}
