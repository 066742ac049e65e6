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
import java.util.stream.Stream;

/**
 * Hides the machine's Unix sockets, such as Docker's. A network namespace shuts out only the abstract ones, because the
 * others are files. Each of those is covered by {@code /dev/null}, so a program can still make sockets of its own.
 */
final class UnixSockets {
    /** The process's first thread is outside of the sealed network, so this lists the machine's sockets. */
    private static final Path BOUND = Path.of("/proc/self/net/unix");

    /** That list lacks what was mounted into a container, or renamed. With the depth of the search. */
    private static final Map<String, Integer> USUAL_FOLDERS = Map.of("/run", 5, "/var/run", 3, "/tmp", 2, ".", 2);

    private static final int PATH_FIELD = 7;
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
            Path top = Path.of(folder.getKey()).toAbsolutePath();
            Files.walkFileTree(top, Set.of(), folder.getValue(), new SimpleFileVisitor<>() {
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
        for (Path file : bound().filter(Path::isAbsolute).toList()) {
            hide(file);
        }
    }

    /**
     * Where the sockets may be that were bound by a relative path. Call it outside of the relay, whose user namespace
     * keeps it from seeing the working folders of other processes.
     */
    static Stream<Path> boundInWorkingFolders() throws IOException {
        List<Path> names = bound().filter(name -> !name.isAbsolute()).toList();
        return ProcessHandle.allProcesses()
                .flatMap(UnixSockets::workingFolder)
                .distinct()
                .flatMap(folder -> names.stream().map(folder::resolve))
                .filter(UnixSockets::isSocket);
    }

    private static Stream<Path> workingFolder(ProcessHandle process) {
        try {
            return Stream.of(Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd")));
        } catch (IOException endedOrForeign) {
            return Stream.empty();
        }
    }

    private static Stream<Path> bound() throws IOException {
        return new String(Files.readAllBytes(BOUND), StandardCharsets.UTF_8)
                .lines()
                .skip(1)
                .map(line -> line.split(" +", PATH_FIELD + 1))
                .filter(fields -> fields.length > PATH_FIELD && !fields[PATH_FIELD].startsWith("@"))
                .map(fields -> fields[PATH_FIELD])
                .distinct()
                .flatMap(UnixSockets::path);
    }

    private static Stream<Path> path(String name) {
        try {
            return Stream.of(Path.of(name));
        } catch (InvalidPathException notInThisLocale) {
            return Stream.empty();
        }
    }

    /** Does nothing unless the file is a socket. */
    void hide(Path file) throws IOException {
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
