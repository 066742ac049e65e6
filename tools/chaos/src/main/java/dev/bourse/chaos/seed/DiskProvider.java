package dev.bourse.chaos.seed;

import dev.bourse.chaos.seed.SimulatedDisk.Inode;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The operations of {@link Files} on the names of a {@link SimulatedDisk}. A renaming is always atomic. */
final class DiskProvider extends FileSystemProvider {
    private final SimulatedDisk disk;

    DiskProvider(SimulatedDisk disk) {
        this.disk = disk;
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || (options.contains(StandardOpenOption.CREATE) && !exists(path))) {
            create(path, disk.new Inode(false));
        }
        Inode file = find(path);
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            file.truncate(0);
        }
        return new DiskChannel(file, options.contains(StandardOpenOption.APPEND));
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path folder, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        find(folder);
        List<Path> found = new ArrayList<>();
        int length = prefix(folder).length();
        for (String name : below(folder).keySet()) {
            if (name.indexOf('/', length) < 0 && filter.accept(folder.resolve(name.substring(length)))) {
                found.add(folder.resolve(name.substring(length)));
            }
        }
        return new Listing(found);
    }

    @Override
    public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
        create(folder, disk.new Inode(true));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        create(link, find(existing));
    }

    @Override
    public void delete(Path path) throws IOException {
        find(path);
        if (!below(path).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        disk.change();
        disk.files().remove(key(path));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        Set<OpenOption> replace = Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
        try (FileChannel out = newFileChannel(target, replace)) {
            out.write(ByteBuffer.wrap(Files.readAllBytes(source)));
        }
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        Inode moved = find(source);
        find(Objects.requireNonNull(target.toAbsolutePath().getParent()));
        if (!below(target).isEmpty()) {
            throw new DirectoryNotEmptyException(target.toString());
        }
        disk.change();
        Map<String, Inode> content = new TreeMap<>(below(source));
        below(source).clear();
        disk.files().remove(key(source));
        disk.files().put(key(target), moved);
        content.forEach((name, file) ->
                disk.files().put(key(target) + name.substring(key(source).length()), file));
    }

    @Override
    public boolean exists(Path path, LinkOption... options) {
        return disk.files().containsKey(key(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        find(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        return type.cast(PartialStub.<PosixFileAttributes>of(PosixFileAttributes.class, new Attributes(find(path))));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw DiskChannel.unknown();
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        Inode file = Objects.requireNonNull(disk.files().get(key(path)), path::toString);
        return type.cast(PartialStub.<PosixFileAttributeView>of(PosixFileAttributeView.class, new Attributes(file)));
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw DiskChannel.unknown();
    }

    @Override
    public boolean isSameFile(Path one, Path other) {
        return key(one).equals(key(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) {
        throw DiskChannel.unknown();
    }

    @Override
    public String getScheme() {
        return "simulated";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw DiskChannel.unknown();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw DiskChannel.unknown();
    }

    @Override
    public Path getPath(URI uri) {
        throw DiskChannel.unknown();
    }

    private void create(Path path, Inode file) throws IOException {
        if (exists(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        find(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        disk.change();
        disk.files().put(key(path), file);
    }

    private Inode find(Path path) throws NoSuchFileException {
        Inode file = disk.files().get(key(path));
        if (file == null) {
            throw new NoSuchFileException(path.toString());
        }
        return file;
    }

    private SortedMap<String, Inode> below(Path folder) {
        return disk.files().subMap(prefix(folder), false, prefix(folder) + Character.MAX_VALUE, false);
    }

    private static String prefix(Path folder) {
        String key = key(folder);
        return key.endsWith("/") ? key : key + "/";
    }

    private static String key(Path path) {
        return path.toAbsolutePath().normalize().toString();
    }

    private record Listing(List<Path> paths) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return paths.iterator();
        }

        @Override
        public void close() {
            // It holds nothing.
        }
    }

    /** The attributes of a file and their view. The methods are called through {@link PartialStub}. */
    record Attributes(Inode file) {
        boolean isDirectory() {
            return file.folder;
        }

        boolean isRegularFile() {
            return !file.folder;
        }

        boolean isSymbolicLink() {
            return false;
        }

        long size() {
            return file.size();
        }

        Object fileKey() {
            return file;
        }

        FileTime lastModifiedTime() {
            return file.modified;
        }

        Set<PosixFilePermission> permissions() {
            return file.permissions;
        }

        void setPermissions(Set<PosixFilePermission> permissions) {
            file.permissions = Set.copyOf(permissions);
        }

        void setTimes(FileTime modified, @Nullable FileTime accessed, @Nullable FileTime created) {
            file.modified = modified;
        }
    }
}
