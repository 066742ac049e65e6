package dev.bourse.crashtest;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.sandbox.seal.ProgramNetwork;
import dev.bourse.sandbox.seal.SmallFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The place of one run's files. That is the private file system of its network, or else a copy of the working folder.
 * Both are gone when this is closed, or when this JVM is killed.
 */
sealed interface RunFolder extends AutoCloseable {
    /** Fails with an IllegalArgumentException if the working folder has to be copied, and cannot be. */
    static RunFolder open(ProgramNetwork network, List<String> command) throws IOException {
        Optional<Path> layers = network.openPrivateFiles(command);
        return layers.isPresent() ? new InMemory(network, layers.get()) : Copied.of(network);
    }

    /** Each folder in this one is a root, below which the run's files have their absolute paths. */
    Path layers();

    /** What the files take, if that is known without a look at each. */
    OptionalLong usedBytes();

    /** Call it once, since a second start must find the files as the first has left them. */
    ProcessBuilder program(List<String> command) throws IOException;

    @Override
    void close() throws IOException;

    /** The private file system of a sealed network. */
    record InMemory(ProgramNetwork network, Path layers) implements RunFolder {
        @Override
        public OptionalLong usedBytes() {
            File memory = layers.toFile();
            return OptionalLong.of(memory.getTotalSpace() - memory.getFreeSpace());
        }

        @Override
        public ProcessBuilder program(List<String> command) throws IOException {
            return network.program(command);
        }

        @Override
        public void close() throws IOException {
            network.closePrivateFiles();
        }
    }

    /** A copy, with the shell that deletes it at the end of its input. */
    record Copied(ProgramNetwork network, Path layers, Process cleaner) implements RunFolder {
        private static final Path ORIGINAL = Path.of("").toAbsolutePath();
        private static final int MAX_ENTRIES = 20_000;

        /** If this JVM is killed, the program may still write for a moment. */
        private static final String CLEAN = """
                trap '' HUP INT TERM
                read -r _
                for _ in 1 2 3 4 5; do chmod -R u+rwx "$1"; rm -rf "$1" && exit; sleep 1; done >/dev/null 2>&1
                """;

        static Copied of(ProgramNetwork network) throws IOException {
            SmallFolder source = SmallFolder.of(ORIGINAL, MAX_ENTRIES, ProgramNetwork.MAX_BYTES)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "the working directory is copied for each run, so it must be readable and have at most "
                                    + MAX_ENTRIES + " files and " + ProgramNetwork.MAX_BYTES / 1_000_000
                                    + " MB, but is " + ORIGINAL
                                    + ". Start the crash test in a directory that contains only the bot"));
            Path layers = Files.createTempDirectory("bourse-run-");
            Process cleaner = ChildProcess.withoutLog(
                    new ProcessBuilder(TestedProcess.inOwnSession(CLEAN, List.of(layers.toString()))));
            Copied copied = new Copied(network, layers, cleaner);
            try {
                source.copyBelow(copied.root());
                return copied;
            } catch (IOException failure) {
                copied.close();
                throw failure;
            }
        }

        private Path root() {
            return layers.resolve("copy");
        }

        @Override
        public OptionalLong usedBytes() {
            return OptionalLong.empty();
        }

        @Override
        public ProcessBuilder program(List<String> command) throws IOException {
            Path copy = SmallFolder.below(root(), ORIGINAL);
            ProcessBuilder builder = network.program(command.stream()
                    .map(word -> word.startsWith(ORIGINAL + "/") ? root() + word : word)
                    .map(word -> word.startsWith("../") ? ORIGINAL + "/" + word : word)
                    .toList());
            builder.environment().put("PWD", copy.toString());
            return builder.directory(copy.toFile());
        }

        @Override
        public void close() throws IOException {
            cleaner.getOutputStream().close();
            cleaner.onExit().join();
        }
    }
}
