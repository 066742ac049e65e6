package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.snapshot.SnapshotWriter;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the blocks of a snapshot to the archive, which records them. Not thread-safe. */
final class SnapshotOutput implements SnapshotWriter.BlockOutput {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ExclusivePublication publication;
    private final IdleStrategy idle;
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);

    SnapshotOutput(ExclusivePublication publication, IdleStrategy idle) {
        this.publication = publication;
        this.idle = idle;
    }

    @Override
    public void write(byte[] block, int length) {
        buffer.wrap(block, 0, length);
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        long result = publication.offer(buffer, 0, length);
        while (result < 0) {
            boolean failed = result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION;
            if (failed || System.nanoTime() - deadline > 0) {
                throw new AgentTerminationException(
                        "cannot record a snapshot (" + Publication.errorString(result) + ")");
            }
            idle.idle();
            result = publication.offer(buffer, 0, length);
        }
    }
}
