package dev.bourse.sandbox.seal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Hides the machine's Unix sockets, such as Docker's. A network namespace shuts out only the abstract ones, because the
 * others are files. Each of those is covered by {@code /dev/null}, so a program can still make sockets of its own.
 */
final class UnixSockets {
    /** The process's first thread is outside of the sealed network, so this lists the machine's sockets. */
    private static final Path BOUND = Path.of("/proc/self/net/unix");

    /** That list lacks what was mounted into a container, or bound by a relative path. With the depth of the search. */
    private static final Map<String, Integer> USUAL_FOLDERS = Map.of("/run", 5, "/var/run", 3, "/tmp", 2, ".", 2);

    private static final int TYPE_BITS = 0xF000;
    private static final int SOCKET_TYPE = 0xC000;

    private final Namespaces namespaces;

    UnixSockets(Namespaces namespaces) {
        this.namespaces = namespaces;
    }

    /** Call it only while no program runs, since it would hide the program's own sockets too. */
    void hideInUsualFolders() throws IOException {
        List<Path> special = new ArrayList<>();
        for (Map.Entry<String, Integer> folder : USUAL_FOLDERS.entrySet()) {
            Files.walkFileTree(Path.of(folder.getKey()), Set.of(), folder.getValue(), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isOther()) {
                        special.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        for (Path file : special) {
            hide(file);
        }
    }

    /** Hides the sockets that the machine's processes have bound, unless they are hidden already. */
    void hideBound() throws IOException {
        List<String> paths = new String(Files.readAllBytes(BOUND), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains(" /"))
                .map(line -> line.substring(line.indexOf(" /") + 1))
                .distinct()
                .toList();
        for (String path : paths) {
            try {
                hide(Path.of(path));
            } catch (InvalidPathException ignored) {
                // Java cannot name this file in the machine's locale.
            }
        }
    }

    private void hide(Path file) throws IOException {
        try {
            if (isSocket(file)) {
                namespaces.cover(file, Path.of("/dev/null"));
            }
        } catch (IOException failure) {
            if (isSocket(file)) {
                throw new IOException("cannot hide the socket " + file + ": " + failure.getMessage(), failure);
            }
        }
    }

    private static boolean isSocket(Path file) {
        try {
            return ((Integer) Files.getAttribute(file, "unix:mode") & TYPE_BITS) == SOCKET_TYPE;
        } catch (IOException goneOrOutOfReach) {
            return false;
        }
    }
}
