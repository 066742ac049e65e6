package dev.bourse.chaos.seed;

import java.net.URI;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The paths of a {@link SimulatedDisk}. The rules for names are those of the machine's own file system. */
final class DiskFileSystem extends FileSystem {
    private final DiskProvider provider;

    DiskFileSystem(SimulatedDisk disk) {
        provider = new DiskProvider(disk);
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        return new DiskPath(this, Path.of(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        PathMatcher matcher = FileSystems.getDefault().getPathMatcher(pattern);
        return path -> matcher.matches(DiskPath.names(path));
    }

    @Override
    public void close() {
        // It holds nothing.
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic", "posix");
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw DiskChannel.unknown();
    }

    @Override
    public WatchService newWatchService() {
        throw DiskChannel.unknown();
    }

    private record DiskPath(DiskFileSystem system, Path names) implements Path {
        static Path names(Path path) {
            return path instanceof DiskPath own ? own.names : path;
        }

        private Path with(Path other) {
            return new DiskPath(system, other);
        }

        private @Nullable Path withOptional(@Nullable Path other) {
            return other == null ? null : with(other);
        }

        @Override
        public FileSystem getFileSystem() {
            return system;
        }

        @Override
        public boolean isAbsolute() {
            return names.isAbsolute();
        }

        @Override
        public @Nullable Path getRoot() {
            return withOptional(names.getRoot());
        }

        @Override
        public @Nullable Path getFileName() {
            return withOptional(names.getFileName());
        }

        @Override
        public @Nullable Path getParent() {
            return withOptional(names.getParent());
        }

        @Override
        public int getNameCount() {
            return names.getNameCount();
        }

        @Override
        public Path getName(int index) {
            return with(names.getName(index));
        }

        @Override
        public Path subpath(int begin, int end) {
            return with(names.subpath(begin, end));
        }

        @Override
        public boolean startsWith(Path other) {
            return names.startsWith(names(other));
        }

        @Override
        public boolean endsWith(Path other) {
            return names.endsWith(names(other));
        }

        @Override
        public Path normalize() {
            return with(names.normalize());
        }

        @Override
        public Path resolve(Path other) {
            return with(names.resolve(names(other)));
        }

        @Override
        public Path relativize(Path other) {
            return with(names.relativize(names(other)));
        }

        @Override
        public Path toAbsolutePath() {
            return with(Path.of("/").resolve(names));
        }

        @Override
        public Path toRealPath(LinkOption... options) {
            return toAbsolutePath().normalize();
        }

        @Override
        public URI toUri() {
            throw DiskChannel.unknown();
        }

        @Override
        public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
            throw DiskChannel.unknown();
        }

        @Override
        public int compareTo(Path other) {
            return names.compareTo(names(other));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof DiskPath that && system.equals(that.system) && names.equals(that.names);
        }

        @Override
        public int hashCode() {
            return names.hashCode();
        }

        @Override
        public String toString() {
            return names.toString();
        }
    }
}
