package dev.bourse.chaos.seed;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that outlives its processes, and that can fill, tear a write and lose power. Production code reaches
 * it through {@link #path} with {@link java.nio.file.Files} and {@link java.nio.channels.FileChannel}, as any other
 * file system.
 */
public final class SimulatedDisk {
    private final World world;
    private final String name;
    private final NavigableMap<String, Inode> files = new TreeMap<>();
    private final DiskFileSystem fileSystem = new DiskFileSystem(this);
    private long free = Long.MAX_VALUE;
    private int changesUntilDeath;

    /** An empty disk. The name is for the trace. */
    public SimulatedDisk(World world, String name) {
        this.world = world;
        this.name = name;
        files.put("/", new Inode(true));
    }

    /** A path on this disk, such as {@code /data/log}. */
    public Path path(String path) {
        return fileSystem.getPath(path);
    }

    /** Lets files grow by only this number of bytes. The write that exceeds it is carried out in part, and fails. */
    public void fill(long freeBytes) {
        world.note("disk " + name + " has only " + freeBytes + " bytes left");
        free = freeBytes;
    }

    /** Frees the disk space again, and cancels a kill that is scheduled for a later change. */
    public void repair() {
        world.note("disk " + name + " is in order");
        free = Long.MAX_VALUE;
        changesUntilDeath = 0;
    }

    /**
     * Kills the process that makes the n-th change from now, 1 for the next. A write is torn at any byte. The creation,
     * renaming or deletion of a file does not happen.
     */
    public void killAtChange(int n) {
        changesUntilDeath = n;
    }

    /**
     * Cuts a random part of the unforced end off each file. File names are kept. Kill the processes that use the disk
     * first.
     */
    public void losePower() {
        world.note("disk " + name + " loses power");
        for (Inode file : files.values()) {
            file.size = world.random().nextInt(file.forced, file.size + 1);
            file.forced = file.size;
        }
    }

    /** Another disk with the files as they are now, as a snapshot of the volume has them. */
    public SimulatedDisk copy() {
        SimulatedDisk copy = new SimulatedDisk(world, name);
        files.forEach((path, file) -> {
            Inode same = copy.new Inode(file.folder);
            same.permissions = file.permissions;
            same.bytes = Arrays.copyOf(file.bytes, file.size);
            same.size = file.size;
            same.forced = file.size;
            copy.files.put(path, same);
        });
        return copy;
    }

    NavigableMap<String, Inode> files() {
        return files;
    }

    /** The process that uses the disk now, or null for the simulation itself. */
    @Nullable
    SimulatedProcess user() {
        return world.current().orElse(null);
    }

    /** Call it before a file is created, renamed or deleted. */
    void change() {
        if (isFatal()) {
            die();
        }
    }

    private boolean isFatal() {
        SimulatedProcess user = user();
        if (user != null && !user.isAlive()) {
            throw new SimulatedProcess.Killed();
        }
        return user != null && changesUntilDeath > 0 && --changesUntilDeath == 0;
    }

    private void die() {
        world.count("death during a write");
        world.note("disk " + name + " tears a change");
        world.current().orElseThrow().kill();
        throw new SimulatedProcess.Killed();
    }

    /** A file or a folder. */
    final class Inode {
        final boolean folder;
        Set<PosixFilePermission> permissions = PosixFilePermissions.fromString("rwx------");
        FileTime modified = time();
        private byte[] bytes = new byte[0];
        private int size;
        private int forced;

        Inode(boolean folder) {
            this.folder = folder;
        }

        int size() {
            return size;
        }

        int read(ByteBuffer into, long position) {
            if (position >= size) {
                return -1;
            }
            int length = Math.min(into.remaining(), size - (int) position);
            into.put(bytes, (int) position, length);
            return length;
        }

        int write(ByteBuffer from, long position) throws IOException {
            int wanted = from.remaining();
            boolean fatal = isFatal();
            int length = fatal ? world.random().nextInt(wanted + 1) : wanted;
            length -= Math.clamp(Math.max(0, position + length - size) - free, 0, length);
            store(from, Math.toIntExact(position), length);
            if (fatal) {
                die();
            }
            if (length < wanted) {
                world.count("write to a full disk");
                throw new IOException("No space left on device");
            }
            return length;
        }

        void truncate(long to) {
            if (to < size) {
                change();
                size = (int) to;
                forced = Math.min(forced, size);
            }
        }

        void force() {
            change();
            forced = size;
        }

        private void store(ByteBuffer from, int position, int length) {
            int end = position + length;
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            if (position > size) {
                Arrays.fill(bytes, size, position, (byte) 0);
            }
            from.get(bytes, position, length);
            free = Math.max(0, free - Math.max(0, end - size));
            size = Math.max(size, end);
            modified = time();
        }

        private FileTime time() {
            return FileTime.from(World.START.plusNanos(world.now()));
        }
    }
}
