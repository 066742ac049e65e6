package dev.bourse.checks;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Finds the files of the repository that is being built. */
public final class Repository {
    private static final Set<String> BUILT = Set.of("target", "node_modules", "dist", "data", "logs");

    private Repository() {}

    /** The root folder of the repository. */
    public static Path root() {
        Path root = Path.of(System.getProperty("bourse.root", "../.."))
                .toAbsolutePath()
                .normalize();
        if (!Files.isRegularFile(root.resolve("tools/checks/pom.xml"))) {
            throw new IllegalStateException("bourse.root must name the root of the repository, not " + root);
        }
        return root;
    }

    /** All source files in alphabetical order. Folders of build results, downloads and tools are left out. */
    public static List<Path> files() throws IOException {
        Path root = root();
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return isWritten(root, directory) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        Collections.sort(files);
        return List.copyOf(files);
    }

    private static boolean isWritten(Path root, Path directory) {
        String name = String.valueOf(directory.getFileName());
        boolean atTop = root.equals(directory.getParent());
        if (Set.of("target", "node_modules", "dist", ".temp", ".git", ".bourse", ".idea", ".vscode")
                .contains(name)) {
            return false;
        }
        return !(atTop && BUILT.contains(name));
    }
}
