package dev.bourse.sandbox.seal;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The paths of {@code --write}, absolute and with symbolic links resolved.
 *
 * @param existing mounted into the program's view, and so written in place
 * @param missing copied out of the view on exit, since only the program knows whether they are files or folders
 */
public record WritablePaths(List<Path> existing, List<Path> missing) {
    /** A SQLite database loses transactions if it is separated from these files. */
    private static final List<String> JOURNAL_SUFFIXES = List.of("-journal", "-wal", "-shm");

    private static final int MAX_LINKS = 40;

    /**
     * Resolves the names, and creates a folder for each that ends with a slash.
     *
     * @throws IllegalArgumentException if a name is not a file or folder that this user can write or create
     */
    public static WritablePaths of(List<String> names) throws IOException {
        Set<Path> paths = new TreeSet<>();
        for (String name : names) {
            Path path = resolve(Path.of(name).toAbsolutePath(), MAX_LINKS);
            if (name.isEmpty() || path.toString().matches("(?s)/(proc|sys)(/.*)?|/dev|.*\\R.*") || !canWrite(path)) {
                throw new IllegalArgumentException(
                        "--write must be a file or directory that you can write or create, but is '" + name + "'");
            }
            paths.add(name.endsWith("/") ? Files.createDirectories(path) : path);
            if (!Files.isDirectory(path)) {
                JOURNAL_SUFFIXES.stream()
                        .map(suffix -> Path.of(path + suffix))
                        .filter(WritablePaths::canWrite)
                        .forEach(paths::add);
            }
        }
        List<Path> outermost = paths.stream()
                .filter(path -> paths.stream().filter(path::startsWith).count() == 1)
                .toList();
        return new WritablePaths(
                outermost.stream().filter(Files::exists).toList(),
                outermost.stream().filter(Files::notExists).toList());
    }

    /** Like {@link Path#toRealPath}, but the path and the target of a link need not exist. */
    private static Path resolve(Path path, int linksLeft) throws IOException {
        if (Files.exists(path)) {
            return path.toRealPath();
        }
        if (linksLeft > 0 && Files.isSymbolicLink(path)) {
            return resolve(path.resolveSibling(Files.readSymbolicLink(path)), linksLeft - 1);
        }
        return resolve(Objects.requireNonNull(path.getParent()), linksLeft)
                .resolve(path.getFileName())
                .normalize();
    }

    private static boolean canWrite(Path path) {
        if (path.getParent() == null) {
            return true;
        }
        Path nearest = Stream.iterate(path, Path::getParent)
                .filter(each -> Files.exists(each, NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
        return Files.isWritable(nearest)
                && (Files.isDirectory(nearest, NOFOLLOW_LINKS) || Files.isRegularFile(path, NOFOLLOW_LINKS));
    }

    /** Whether changes to a real path are kept. */
    public boolean contains(Path file) {
        return Stream.concat(existing.stream(), missing.stream()).anyMatch(file::startsWith);
    }
}
