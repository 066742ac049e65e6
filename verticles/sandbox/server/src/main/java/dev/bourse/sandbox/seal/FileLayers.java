package dev.bourse.sandbox.seal;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The storage of a program's private files.
 *
 * @param folder holds one root per layer, below which files have their absolute paths
 */
public record FileLayers(Path folder) {
    private static final int MAX_DEPTH = 100;

    /** Up to {@code max} readable files and folders, including the layers themselves. */
    public Map<Path, BasicFileAttributes> list(int max) throws IOException {
        Map<Path, BasicFileAttributes> found = new HashMap<>();
        Files.walkFileTree(folder, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path file, BasicFileAttributes attributes) {
                return visitFile(file, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                found.put(file, attributes);
                return found.size() < max ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException goneOrUnreadable) {
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** The real path that a file in a layer stands for. */
    public Path original(Path file) {
        int start = folder.getNameCount() + 1;
        Path root = folder.getRoot();
        return file.getNameCount() > start ? root.resolve(file.subpath(start, file.getNameCount())) : root;
    }
}
