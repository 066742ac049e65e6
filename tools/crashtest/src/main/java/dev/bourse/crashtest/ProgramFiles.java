package dev.bourse.crashtest;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.bourse.sandbox.seal.FileLayers;
import dev.bourse.sandbox.seal.ProgramNetwork;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Watches what a program writes in one run: whether it keeps state, what it logs, and whether it floods the disk. */
final class ProgramFiles {
    private static final int MAX_LOGS = 100;

    private static final Path WORKING_FOLDER = Path.of("").toAbsolutePath();

    /** Logs, caches, locks and unpacked libraries. */
    private static final Pattern NO_STATE = Pattern.compile("(^|/)(_?logs?|__pycache__|\\.cache|\\.npm|hsperfdata_[^/]*"
            + "|(node|v8)-compile-cache[^/]*)/|\\.log([.-][^/]*)?$|\\.(pyc|pid|lock|so)$|^/dev/shm/(sem\\.|faketime)");

    private final RunFolder folder;
    private final FileLayers layers;
    private final OutputCollector output;
    private final Map<Path, BasicFileAttributes> atFirst;
    private final Map<Object, LogFile> logs = new LinkedHashMap<>();
    private final long bytesAtFirst;
    private Map<Path, BasicFileAttributes> present;
    private boolean keepsState;

    /** A log, which is known by its inode because rotation renames it. */
    private static final class LogFile {
        final OutputCollector.Source lines;
        Path path;
        long position;

        LogFile(OutputCollector.Source lines, Path path, long position) {
            this.lines = lines;
            this.path = path;
            this.position = position;
        }
    }

    /** Call it before the program starts. */
    ProgramFiles(RunFolder folder, OutputCollector output) throws IOException {
        this.folder = folder;
        this.output = output;
        layers = new FileLayers(folder.layers());
        atFirst = layers.list(Integer.MAX_VALUE);
        present = atFirst;
        bytesAtFirst = bytes();
    }

    /** Looks for new and changed files, which costs more than the other methods. */
    void scan() throws IOException {
        present = layers.list(atFirst.size() + ProgramNetwork.MAX_FILES + 1);
        keepsState = keepsState || hasStateFile();
        present.forEach((file, attributes) -> {
            Object inode = attributes.fileKey();
            if (logs.containsKey(inode)) {
                logs.get(inode).path = file;
            } else if (logs.size() < MAX_LOGS && file.toString().endsWith(".log") && isWritten(file, attributes)) {
                logs.put(inode, new LogFile(output.new Source(/* isLog= */ true), file, oldBytes(file)));
            }
        });
    }

    private boolean isWritten(Path file, BasicFileAttributes now) {
        BasicFileAttributes before = atFirst.get(file);
        return now.isRegularFile()
                && now.size() > 0
                && (before == null || !before.lastModifiedTime().equals(now.lastModifiedTime()));
    }

    /** How much of a log was there before the run. */
    private long oldBytes(Path log) {
        try {
            Path original = layers.original(log);
            long size = Files.isRegularFile(original) ? Files.size(original) : 0;
            long differsAt = size == 0 ? 0 : Files.mismatch(original, log);
            return differsAt < 0 || differsAt >= size ? size : 0;
        } catch (IOException gone) {
            return 0;
        }
    }

    /** Passes on what the known logs have gained. */
    void readLogs() {
        logs.forEach((inode, log) -> {
            try {
                if (inode.equals(Files.readAttributes(log.path, BasicFileAttributes.class, NOFOLLOW_LINKS)
                        .fileKey())) {
                    read(log);
                }
            } catch (IOException ignored) {
                // If it was renamed, the next scan finds it.
            }
        });
    }

    private static void read(LogFile log) throws IOException {
        try (SeekableByteChannel file = Files.newByteChannel(log.path)) {
            file.position(file.size() < log.position ? 0 : log.position);
            log.lines.read(Channels.newInputStream(file));
            log.position = file.position();
        }
    }

    /** Whether any scan has found a file in which the program may remember its state. */
    boolean keepsState() {
        return keepsState;
    }

    private boolean hasStateFile() {
        return present.entrySet().stream()
                .filter(entry -> isWritten(entry.getKey(), entry.getValue()))
                .map(entry -> layers.original(entry.getKey()))
                .map(file -> file.startsWith(WORKING_FOLDER) ? WORKING_FOLDER.relativize(file) : file)
                .anyMatch(file -> !NO_STATE.matcher(file.toString()).find());
    }

    /** The limit that the program has exceeded, as the end of a sentence. */
    Optional<String> flood() {
        if (present.size() - atFirst.size() > ProgramNetwork.MAX_FILES) {
            return Optional.of("flooded the disk with more than " + ProgramNetwork.MAX_FILES + " files");
        }
        return bytes() - bytesAtFirst > ProgramNetwork.MAX_BYTES
                ? Optional.of("flooded the disk with more than " + ProgramNetwork.MAX_BYTES / 1_000_000
                        + " MB of new and changed files")
                : Optional.empty();
    }

    private long bytes() {
        return folder.usedBytes()
                .orElseGet(() -> present.values().stream()
                        .mapToLong(BasicFileAttributes::size)
                        .sum());
    }
}
