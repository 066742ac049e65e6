package dev.bourse.exchange.archive;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** A destination for archived files. A new file replaces an older one with the same name. All methods block. */
interface Destination {
    /** Stores a file under a name. Returns after it is stored. */
    void store(String name, Content content) throws IOException;

    /** Writes the bytes of a file. */
    @FunctionalInterface
    interface Content {
        void writeTo(FileChannel file) throws IOException;
    }

    static Content text(String text) {
        return bytes(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }

    static Content bytes(ByteBuffer bytes) {
        return file -> {
            for (ByteBuffer left = bytes.duplicate(); left.hasRemaining(); ) {
                file.write(left);
            }
        };
    }

    /** Returns the bytes of some parts, one after the other. */
    static Content parts(List<NodeFiles.Segment> parts) {
        return file -> {
            for (NodeFiles.Segment part : parts) {
                try (FileChannel in = FileChannel.open(part.file(), StandardOpenOption.READ)) {
                    for (long at = part.first(); at < part.end(); ) {
                        long copied = in.transferTo(at - part.base(), part.end() - at, file);
                        if (copied == 0) {
                            throw part.tooShort();
                        }
                        at += copied;
                    }
                }
            }
        };
    }

    /** Opens an empty file that only its owner can read. */
    static FileChannel create(Path file) throws IOException {
        Files.deleteIfExists(file);
        return PrivateFiles.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** A folder with files that only their owner can read. */
    record Folder(Path path) implements Destination {
        @Override
        public void store(String name, Content content) throws IOException {
            Path target = file(name);
            Path part = target.resolveSibling(target.getFileName() + ".part");
            try (FileChannel file = create(part)) {
                content.writeTo(file);
            }
            AtomicFiles.renameDurably(part, target);
        }

        /** Returns the path of a name, whose folder then exists. */
        Path file(String name) throws IOException {
            Path target = path.resolve(name);
            Path parent = Objects.requireNonNull(target.toAbsolutePath().getParent());
            if (!Files.isDirectory(parent)) {
                PrivateFiles.folder(parent);
            }
            return target;
        }
    }

    /**
     * A shell command that runs for each file and must exit with code 0. In it, {@code %p} is the file's path and
     * {@code %f} the name under which to store it.
     *
     * @param file where each file is written for the command
     */
    record Command(String line, Path file) implements Destination {
        private static final long TIMEOUT_MINUTES = 10;

        @Override
        public void store(String name, Content content) throws IOException {
            try (FileChannel out = create(file)) {
                content.writeTo(out);
                run(line, file, name);
            } finally {
                Files.deleteIfExists(file);
            }
        }

        /** Runs a command that stores or fetches a file. */
        static void run(String line, Path file, String name) throws IOException {
            String command =
                    line.replace("%p", quoted(file.toAbsolutePath().toString())).replace("%f", quoted(name));
            Process process = ChildProcess.withoutLog(new ProcessBuilder("sh", "-c", command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD));
            if (!Processes.awaitOrKill(process, Duration.ofMinutes(TIMEOUT_MINUTES))) {
                String what = Thread.currentThread().isInterrupted()
                        ? "was interrupted"
                        : "took more than " + TIMEOUT_MINUTES + " minutes";
                throw new IOException("the archive command " + what + ": " + command);
            }
            if (process.exitValue() != 0) {
                throw new IOException("the archive command exited with code " + process.exitValue() + ": " + command);
            }
        }

        private static String quoted(String text) {
            return "'" + text.replace("'", "'\\''") + "'";
        }
    }
}
