package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.NodeFiles;
import dev.bourse.exchange.client.RunningTime;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A temporary second exchange that computes the state for a snapshot from the node's files: it loads the previous
 * snapshot, replays the committed journal, checks the invariants and saves its state. Methods block.
 *
 * <p>It runs in a child process, so that it can neither exhaust the node's heap nor cause GC pauses there.
 *
 * @param directory the node's directory
 */
record ShadowReplica(Path directory, SnapshotPoint point) {
    /** With less input than this, a replica needs so little heap that it is not worth the start of a JVM. */
    static final long MIN_BYTES_FOR_PROCESS = 8 << 20;

    private static final long TIMEOUT_MINUTES = 30;
    private static final long POLL_MILLIS = 50;
    private static final int MAX_BLOCK_BYTES = 1 << 17;

    /**
     * Writes the blocks of the state to the standard output, each after its length, and then a length of 0. Arguments:
     * directory, position, command, output, and the node's build.
     */
    public static void main(String[] arguments) throws IOException {
        Thread.ofPlatform().daemon().start(ShadowReplica::exitWithParent);
        if (Long.parseLong(arguments[4]) != Build.ID) {
            throw new IOException("the jars were replaced after the node had started");
        }
        SnapshotPoint point = new SnapshotPoint(
                Long.parseLong(arguments[1]), Long.parseLong(arguments[2]), Long.parseLong(arguments[3]));
        ShadowReplica replica = new ShadowReplica(Path.of(arguments[0]), point);
        try (DataOutputStream out = new DataOutputStream(new FileOutputStream(FileDescriptor.out))) {
            replica.saveFrom(replica.input(), (block, length) -> write(out, block, length));
            out.writeInt(0);
        }
    }

    /** Computes the state and passes it on. After a failure, the output may have received a part of it. */
    void save(SnapshotWriter.BlockOutput output) throws IOException, InterruptedException {
        ArchiveContents input = input();
        long bytes = input.files().stream()
                .mapToLong(part -> part.end() - part.first())
                .sum();
        if (bytes < MIN_BYTES_FOR_PROCESS) {
            saveFrom(input, output);
        } else {
            saveInChildProcess(output);
        }
    }

    private ArchiveContents input() throws IOException {
        return NodeFiles.neededFor(directory, point.position());
    }

    private void saveFrom(ArchiveContents input, SnapshotWriter.BlockOutput output) throws IOException {
        SequencedExchange exchange = ArchiveReplay.stateAtHead(input);
        SnapshotPoint reached = new SnapshotPoint(point.position(), exchange.commandNumber(), exchange.outputNumber());
        if (!reached.equals(point)) {
            throw new IOException("the replica must be at " + point + ", but is at " + reached);
        }
        Optional<String> violation = exchange.view().violation();
        if (violation.isPresent()) {
            throw new IOException("an invariant is violated: " + violation.get());
        }
        SnapshotWriter writer = new SnapshotWriter(output);
        exchange.transfer(writer);
        writer.finish();
    }

    private static void write(DataOutputStream out, byte[] block, int length) {
        try {
            out.writeInt(length);
            out.write(block, 0, length);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    private void saveInChildProcess(SnapshotWriter.BlockOutput output) throws IOException, InterruptedException {
        long heap = Heap.maxBytesOfChild();
        Process child = ChildProcess.withoutLog(command(heap));
        try (DataInputStream in = new DataInputStream(child.getInputStream())) {
            awaitOutput(child);
            copy(in, output);
        } catch (EOFException truncated) {
            String reason = new String(child.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            throw new IOException(
                    "the replica, with a heap of " + (heap >> 20) + " MB, exited with code " + child.waitFor() + ": "
                            + reason,
                    truncated);
        } finally {
            child.destroyForcibly();
        }
    }

    /** A read from a pipe has no timeout and cannot be interrupted, so this polls while the child replays. */
    private static void awaitOutput(Process child) throws IOException, InterruptedException {
        long deadline = RunningTime.PROCESS.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
        while (child.getInputStream().available() == 0 && !child.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (RunningTime.PROCESS.nanoTime() - deadline > 0) {
                throw new IOException(
                        "the replica has not replayed the journal within " + TIMEOUT_MINUTES + " minutes");
            }
        }
    }

    private static void copy(DataInputStream in, SnapshotWriter.BlockOutput output) throws IOException {
        byte[] block = new byte[MAX_BLOCK_BYTES];
        for (int length = in.readInt(); length != 0; length = in.readInt()) {
            if (length < 0 || length > block.length) {
                throw new IOException(
                        "a block of the replica must have up to " + block.length + " bytes, but has " + length);
            }
            in.readFully(block, 0, length);
            output.write(block, length);
        }
    }

    /** The serial collector leaves the other cores to the node, and a small young generation the heap to the tables. */
    private ProcessBuilder command(long heap) {
        List<String> command = JavaCommand.of(
                ShadowReplica.class,
                "-Xmx" + (heap >> 20) + "m",
                "-XX:+UseSerialGC",
                "-Xmn32m",
                // Cut the CPU time for a million open orders from 43 to 32 s.
                "-XX:+UseTransparentHugePages",
                "-XX:+UseCompactObjectHeaders",
                "-Xlog:disable",
                "-XX:+DisplayVMOutputToStderr",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        Stream.of(directory, point.position(), point.command(), point.output(), Build.ID)
                .forEach(argument -> command.add(argument.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        // The node's options may name another collector, or an agent that binds a port.
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        return builder;
    }

    /** The node sends no input, so the read returns only when the node has exited. */
    private static void exitWithParent() {
        try {
            var _ = System.in.read();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
