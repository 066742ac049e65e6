package dev.bourse.exchange.archive;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A destination for archived files. A new file replaces an older one with the same name. All methods block. */
interface Destination {
    /** Stores a file under a name. Returns after it is stored. */
    void store(Path file, String name) throws IOException;

    /**
     * Returns a folder, or a shell command if the setting contains {@code %p}. The command runs once for each file.
     * {@code %p} is the file's path and {@code %f} the name under which to store it.
     */
    static Destination of(String setting) {
        return setting.contains("%p") ? new Command(setting) : new Folder(Path.of(setting));
    }

    /** A folder with files that only their owner can read. */
    record Folder(Path path) implements Destination {
        private static final Set<PosixFilePermission> OWNER_ALONE = PosixFilePermissions.fromString("rw-------");
        private static final Set<PosixFilePermission> OWNERS_FOLDER = PosixFilePermissions.fromString("rwx------");

        @Override
        public void store(Path file, String name) throws IOException {
            Path target = path.resolve(name);
            Path parent = target.getParent();
            if (parent != null && !Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(parent, PosixFilePermissions.asFileAttribute(OWNERS_FOLDER));
            }
            Path part = target.resolveSibling(target.getFileName() + ".part");
            Files.deleteIfExists(part);
            Files.createFile(part, PosixFilePermissions.asFileAttribute(OWNER_ALONE));
            SparseCopy.copy(file, part);
            AtomicFiles.renameDurably(part, target);
        }
    }

    /** A shell command that runs for each file and must exit with code 0. */
    record Command(String line) implements Destination {
        private static final long TIMEOUT_MINUTES = 10;

        @Override
        public void store(Path file, String name) throws IOException {
            String command =
                    line.replace("%p", quoted(file.toAbsolutePath().toString())).replace("%f", quoted(name));
            Process process = ChildProcess.withoutLog(new ProcessBuilder("sh", "-c", command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD));
            try {
                if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                    throw new IOException(
                            "the archive command took more than " + TIMEOUT_MINUTES + " minutes: " + command);
                }
                if (process.exitValue() != 0) {
                    throw new IOException(
                            "the archive command exited with code " + process.exitValue() + ": " + command);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("the archive command was interrupted: " + command, interrupted);
            } finally {
                process.destroyForcibly();
            }
        }

        private static String quoted(String text) {
            return "'" + text.replace("'", "'\\''") + "'";
        }
    }
}
