package dev.bourse.exchange.repair;

import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what one repair replaces, in a numbered folder below {@code set-aside} in the node's directory. The newest
 * folder is always kept, and older ones while there are at most 8 with at most 1 GB. Not thread-safe.
 */
public final class SetAside {
    private static final String NAME = "set-aside";
    private static final int MAX_FOLDERS = 8;
    private static final long MAX_BYTES = 1L << 30;

    private final Path all;
    private @Nullable Path folder;

    SetAside(NodeFolder node) {
        all = folderOf(node.path());
    }

    static Path folderOf(Path directory) {
        return directory.resolve(NAME);
    }

    /** Deletes all that was set aside in a node's directory, to make room. Returns whether there was anything. */
    public static boolean discard(Path directory) throws IOException {
        boolean any = !NodeFolder.list(folderOf(directory)).isEmpty();
        NodeFolder.delete(folderOf(directory));
        return any;
    }

    /** Moves a file or folder aside, if it exists. */
    void move(Path path) throws IOException {
        if (Files.exists(path)) {
            Path target = target(path);
            NodeFolder.delete(target);
            AtomicFiles.rename(path, target);
            trim();
        }
    }

    /** Keeps a copy of a file that is about to be changed, if it exists and can be read. */
    void copy(Path file) throws IOException {
        Path target = target(file);
        try {
            if (!Files.exists(target)) {
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException unreadable) {
            // The repair matters more than the evidence.
            Files.deleteIfExists(target);
        }
        trim();
    }

    private Path target(Path path) throws IOException {
        Path own = folder;
        if (own == null) {
            List<Path> earlier = folders();
            long number = earlier.isEmpty()
                    ? 1
                    : Long.parseLong(String.valueOf(earlier.getLast().getFileName())) + 1;
            own = all.resolve(String.format(Locale.ROOT, "%06d", number));
            folder = own;
        }
        return Files.createDirectories(own).resolve(String.valueOf(path.getFileName()));
    }

    private void trim() throws IOException {
        List<Path> folders = folders().reversed();
        long bytes = 0;
        for (int i = 0; i < folders.size(); i++) {
            try (Stream<Path> files = Files.walk(folders.get(i))) {
                bytes += files.mapToLong(file -> file.toFile().length()).sum();
            }
            if (i >= MAX_FOLDERS || (i > 0 && bytes > MAX_BYTES)) {
                NodeFolder.delete(folders.get(i));
            }
        }
    }

    private List<Path> folders() throws IOException {
        return NodeFolder.list(all).stream()
                .filter(each -> String.valueOf(each.getFileName()).matches("\\d{6,9}"))
                .toList();
    }
}
