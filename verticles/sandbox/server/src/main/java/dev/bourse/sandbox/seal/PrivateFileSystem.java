package dev.bourse.sandbox.seal;

import static dev.bourse.sandbox.seal.SmallFolder.below;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds a root that looks like the machine's, but keeps all changes in memory. Each folder is an overlay of the
 * original, where Linux allows that. The sockets of the machine do not answer through an overlay.
 */
final class PrivateFileSystem {
    private static final String LAYERS = "layers";
    private static final Path ROOT = Path.of("/");
    private static final Set<Path> OF_THE_KERNEL = Set.of(Path.of("/proc"), Path.of("/sys"), Path.of("/dev"));
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final Path MESSAGE_QUEUES = Path.of("/dev/mqueue");
    private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");
    private static final int MOUNT_POINT_FIELD = 4;
    private static final int MAX_COPIED_ENTRIES = 2_000;
    private static final long MAX_COPIED_BYTES = 32_000_000;

    /** Above the limits of a program, so that a flood is seen as such, and not as a program that fails to write. */
    private static final String CAPACITY = "mode=700,size=" + (ProgramNetwork.MAX_BYTES + 4 * MAX_COPIED_BYTES)
            + ",nr_inodes=" + 2 * ProgramNetwork.MAX_FILES;

    private final Path store;
    private final Path root;
    private final List<String> mountPoints;
    private int names;
    private int overlays;
    private long copiedBytes;

    /** @param store an empty folder. In the new root it has the changes, in layers with files at their own paths */
    PrivateFileSystem(Path store) throws IOException {
        this.store = store;
        root = store.resolve("root");
        mountPoints = new String(Files.readAllBytes(Path.of("/proc/thread-self/mountinfo")), StandardCharsets.UTF_8)
                .lines()
                .map(line -> OCTAL.matcher(line.split(" ", -1)[MOUNT_POINT_FIELD])
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))))
                .toList();
    }

    /**
     * Mounts it in the calling thread's namespace, where all else becomes read-only, and returns its root.
     *
     * @param places where the program is likely to write
     * @param inPlace real paths of existing files and folders whose changes go to the originals
     */
    Path mount(Path workingFolder, List<Path> places, List<Path> inPlace) throws IOException {
        List<SmallFolder> small = smallFolders(workingFolder, places);
        boolean writable = Files.isWritable(workingFolder);
        List<Path> writableMounts = writableMounts(inPlace);
        Namespaces.makeMountsReadOnly();
        Namespaces.mountNew("tmpfs", store, CAPACITY);
        Files.createDirectory(root);
        mirror(ROOT, newLayer());
        if (overlays == 0) {
            throw new IOException("no overlay can be mounted");
        }
        for (Path folder : needingOverlays(places)) {
            show(folder, newLayer());
        }
        for (SmallFolder folder : small) {
            bind(folder.copyBelow(newLayer()), folder.folder());
        }
        if (Files.isDirectory(MESSAGE_QUEUES)) {
            Namespaces.mountNew("mqueue", below(root, MESSAGE_QUEUES), "");
        }
        for (Path path : writableMounts) {
            bind(path, path);
            Namespaces.makeWritable(alias(below(root, path)));
        }
        if (writable && !Files.isWritable(below(root, workingFolder))) {
            throw new IOException("the file system of " + workingFolder + " does not support overlays");
        }
        bind(store.resolve(LAYERS), store);
        return root;
    }

    /** The paths and the writable mounts below them, parents first. */
    private List<Path> writableMounts(List<Path> paths) {
        Stream<Path> nested = mountPoints.stream()
                .filter(point -> paths.stream().anyMatch(path -> point.startsWith(path + "/")))
                .map(Path::of)
                .filter(Files::isWritable);
        return Stream.concat(paths.stream(), nested).distinct().sorted().toList();
    }

    /**
     * An overlay cannot rename a folder of the original. So the working folder and those of the program's own files are
     * copied, as long as they are small.
     */
    private static List<SmallFolder> smallFolders(Path workingFolder, List<Path> places) {
        Stream<Path> ofFiles = places.stream().filter(Files::isRegularFile).map(Path::getParent);
        List<SmallFolder> small = new ArrayList<>();
        for (Path folder :
                Stream.concat(Stream.of(workingFolder), ofFiles).distinct().toList()) {
            if (OF_THE_KERNEL.stream().noneMatch(folder::startsWith)
                    && small.stream().map(SmallFolder::folder).noneMatch(folder::startsWith)) {
                long copied = small.stream().mapToLong(SmallFolder::bytes).sum();
                SmallFolder.of(folder, MAX_COPIED_ENTRIES, MAX_COPIED_BYTES - copied)
                        .ifPresent(small::add);
            }
        }
        return small;
    }

    /** An overlay cannot change anything below a folder of another owner, unless that folder is its top. */
    private static List<Path> needingOverlays(List<Path> places) {
        Stream<Path> foreign = places.stream()
                .flatMap(place -> Stream.iterate(place, Objects::nonNull, Path::getParent))
                .filter(folder -> folder.getNameCount() > 1 && isForeign(folder))
                .filter(folder -> OF_THE_KERNEL.stream().noneMatch(folder::startsWith));
        return Stream.concat(Stream.of(SHARED_MEMORY), foreign)
                .filter(folder -> Files.isDirectory(folder, NOFOLLOW_LINKS))
                .distinct()
                .sorted()
                .toList();
    }

    /** In this user namespace, the user is root. */
    private static boolean isForeign(Path file) {
        try {
            return !Files.readAttributes(file, "unix:uid,gid").equals(Map.of("uid", 0, "gid", 0));
        } catch (IOException goneOrOutOfReach) {
            return false;
        }
    }

    /** What can be neither overlaid nor mirrored is shown as it is, read-only. */
    private void show(Path folder, Path layer) throws IOException {
        Path changes = Files.createDirectories(below(layer, folder));
        Files.setAttribute(changes, "unix:mode", Files.getAttribute(folder, "unix:mode"));
        if (OF_THE_KERNEL.contains(folder)) {
            bind(folder, folder);
        } else if (!overlay(folder, changes)) {
            if (Files.isReadable(folder) && mountPoints.stream().anyMatch(point -> point.startsWith(folder + "/"))) {
                mirror(folder, layer);
            } else {
                bind(folder, folder);
            }
        }
    }

    private boolean overlay(Path folder, Path changes) throws IOException {
        String options = "userxattr,lowerdir=" + alias(folder) + ",upperdir=" + alias(changes) + ",workdir="
                + Files.createDirectory(newName());
        try {
            Namespaces.mountNew("overlay", alias(below(root, folder)), options);
            overlays++;
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Linux refuses an overlay of a folder with mounts below it. So a new folder gets its entries one by one. */
    private void mirror(Path folder, Path layer) throws IOException {
        bind(Files.createDirectories(below(layer, folder)), folder);
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                try {
                    mirrorEntry(entry, layer);
                } catch (IOException failure) {
                    if (Files.isReadable(entry)) {
                        throw failure;
                    }
                }
            }
        }
    }

    private void mirrorEntry(Path entry, Path layer) throws IOException {
        BasicFileAttributes kind = Files.readAttributes(entry, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (kind.isDirectory()) {
            show(entry, layer);
        } else if (kind.isRegularFile() && kind.size() == 0) {
            // It may be a handle that cannot be read, such as a namespace's.
            Files.createFile(below(layer, entry));
        } else if (kind.isRegularFile() && copiedBytes + kind.size() > MAX_COPIED_BYTES) {
            Files.createFile(below(layer, entry));
            bind(entry, entry);
        } else if (!kind.isOther()) {
            copiedBytes += kind.size();
            Files.copy(entry, below(layer, entry), NOFOLLOW_LINKS, COPY_ATTRIBUTES);
        }
    }

    private void bind(Path source, Path place) throws IOException {
        Namespaces.bind(alias(source), alias(below(root, place)));
    }

    private Path newLayer() {
        return store.resolve(LAYERS).resolve(String.valueOf(names++));
    }

    /** A link with a plain name, since commas and colons have a meaning in the options of a mount. */
    private Path alias(Path file) throws IOException {
        return Files.createSymbolicLink(newName(), file);
    }

    private Path newName() {
        return store.resolve(String.valueOf(names++));
    }
}
