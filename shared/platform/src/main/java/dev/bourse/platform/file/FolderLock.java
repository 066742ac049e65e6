package dev.bourse.platform.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/**
 * Ensures that only one owner uses a folder. The lock belongs to the operating system, which releases it even if the
 * process is killed. The lock file contains the process id, so that an error message can name the owner. Methods block.
 * Safe for all threads.
 */
public final class FolderLock implements Closeable {
    /** The name of the file in the folder. */
    public static final String FILE = "lock";

    /**
     * The locks of this process by their files. A second owner in it must not even open such a file, because POSIX
     * releases a lock when its process closes any descriptor of the file.
     */
    private static final Map<Path, FolderLock> HELD = new HashMap<>();

    private final Path file;
    private final FileChannel channel;

    /** Thrown if a folder has an owner already. */
    public static final class InUse extends IOException {
        private static final long serialVersionUID = 1L;

        private InUse(Path folder, String process) {
            super(folder + " is in use by " + (process.isEmpty() ? "another process" : "process " + process));
        }
    }

    private FolderLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Locks a folder that exists, without waiting.
     *
     * @throws InUse if this process or another one has the lock. The message names the folder and the process
     */
    public static FolderLock acquire(Path folder) throws IOException {
        Path file = folder.toRealPath().resolve(FILE);
        String process = String.valueOf(ProcessHandle.current().pid());
        synchronized (HELD) {
            if (HELD.containsKey(file)) {
                throw new InUse(folder, process);
            }
            FileChannel channel = PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() == null) {
                    throw new InUse(folder, Files.readString(file, StandardCharsets.ISO_8859_1));
                }
                channel.truncate(0).write(ByteBuffer.wrap(process.getBytes(StandardCharsets.ISO_8859_1)));
            } catch (IOException | RuntimeException failure) {
                channel.close();
                throw failure;
            }
            FolderLock lock = new FolderLock(file, channel);
            HELD.put(file, lock);
            return lock;
        }
    }

    /**
     * Waits until other processes have released a folder, and locks it. The caller must exclude this process's other
     * threads.
     */
    public static Closeable await(Path folder) throws IOException {
        FileChannel channel =
                PrivateFiles.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            channel.lock();
            return channel;
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** Returns whether a process has the lock of a folder. It needs no right to write. */
    public static boolean isHeld(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(FILE))) {
            return false;
        }
        Path file = folder.toRealPath().resolve(FILE);
        synchronized (HELD) {
            if (HELD.containsKey(file)) {
                return true;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                return channel.tryLock(0, Long.MAX_VALUE, true) == null;
            }
        }
    }

    /** Releases the lock. A second call has no effect. */
    @Override
    public void close() throws IOException {
        synchronized (HELD) {
            HELD.remove(file, this);
            channel.close();
        }
    }
}
