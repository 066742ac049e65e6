package dev.bourse.cli.backtest;

import dev.bourse.files.FileOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The bars that a {@link BacktestWorker} has parsed last. They are identified by their content, so a changed file is
 * parsed again whatever its modification time. Used by one command at a time.
 */
final class BarCache {
    private static final long MAX_BYTES = 2_000_000;

    private Map.@Nullable Entry<Key, RecordedFiles.Parsed> latest;

    /** @param names can supply symbols and dates */
    record Key(FileOptions options, List<Path> names, List<ByteBuffer> contents) {
        /** Empty unless all paths are regular files, and small in total. */
        static Optional<Key> of(List<Path> paths, FileOptions options) throws IOException {
            List<ByteBuffer> contents = new ArrayList<>();
            long bytes = 0;
            for (Path path : paths) {
                bytes += path.toFile().length();
                if (bytes > MAX_BYTES || !Files.isRegularFile(path)) {
                    return Optional.empty();
                }
                contents.add(ByteBuffer.wrap(Files.readAllBytes(path)));
            }
            return Optional.of(
                    new Key(options, paths.stream().map(Path::getFileName).toList(), contents));
        }
    }

    /** Empties the cache, and returns its bars if they have this key. */
    synchronized Optional<RecordedFiles.Parsed> take(Key key) throws IOException {
        var entry = latest;
        latest = null;
        if (entry != null && !entry.getKey().equals(key)) {
            entry.getValue().recording().close();
            return Optional.empty();
        }
        return Optional.ofNullable(entry).map(Map.Entry::getValue);
    }

    /** Takes ownership of the recording. Call it after {@link #take}. */
    synchronized void put(Key key, RecordedFiles.Parsed parsed) {
        latest = Map.entry(key, parsed);
    }
}
