package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that only one process uses a node's directory. The lock belongs to the operating system, so it is released
 * even if the process is killed.
 *
 * <p>Aeron's mark files show an active process for ten seconds after its end. The owner of the lock knows that this
 * process has ended, and deletes them.
 */
final class NodeLock implements AutoCloseable {
    private static final List<String> MARKS = List.of(
            "archive/archive-mark.dat",
            "cluster/cluster-mark.dat",
            "cluster/cluster-mark-service-0.dat",
            "cluster/cluster-mark-cm.dat");

    private final Path directory;
    private final FileChannel channel;
    private final FileLock lock;

    private NodeLock(Path directory, FileChannel channel, FileLock lock) {
        this.directory = directory;
        this.channel = channel;
        this.lock = lock;
    }

    /**
     * Acquires the lock and deletes the mark files of ended processes.
     *
     * @throws StartFailure if a running process has the lock, or the directory cannot be written
     */
    static NodeLock acquire(Path directory) {
        Path file = directory.resolve("node.lock");
        try {
            PrivateFiles.folder(directory);
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            FileLock lock = tryLock(channel);
            if (lock == null) {
                String owner = owner(channel);
                channel.close();
                throw new StartFailure("a node is at work in " + directory + " already, process " + owner
                        + ". End that process, or choose another --node or --exchange.directory");
            }
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(
                    String.valueOf(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)));
            NodeLock taken = new NodeLock(directory, channel, lock);
            taken.removeMarks();
            return taken;
        } catch (IOException unwritable) {
            throw new StartFailure(
                    "cannot write to " + directory + ": " + unwritable + ". Make it writable for this user, or choose"
                            + " another with --exchange.directory",
                    unwritable);
        }
    }

    private void removeMarks() {
        try {
            for (String mark : MARKS) {
                Files.deleteIfExists(directory.resolve(mark));
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @Override
    public void close() throws IOException {
        lock.release();
        channel.close();
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisProcess) {
            return null;
        }
    }

    private static String owner(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(32);
        channel.read(bytes, 0);
        String pid = new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII);
        return pid.isEmpty() ? "unknown" : pid;
    }
}
