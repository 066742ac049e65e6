package dev.bourse.exchange.follow;

import static org.awaitility.Awaitility.await;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.LastOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** A model with its snapshots in a folder and its outputs. Used by one thread, the test's. */
public final class FollowedDigest implements OutputFollower, AutoCloseable {
    private static final Duration SNAPSHOT_POLL = Duration.ofMillis(1);
    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    public final List<String> starts = new ArrayList<>();
    public final ModelSnapshots snapshots;
    public final ModelSubscription subscription;
    public Digest model = new Digest();
    private LastOutput last = new LastOutput();

    public FollowedDigest(FollowedOutputs.Source source, Path folder) {
        snapshots = new ModelSnapshots("digest", new SnapshotOptions(folder, Duration.ofNanos(1), 1));
        subscription = new ModelSubscription(source, snapshots, this);
    }

    /** Creates a reader that waits this long for missing outputs. */
    public FollowedDigest(FollowedOutputs.Source source, Path folder, Duration patience) {
        snapshots = new ModelSnapshots("digest", new SnapshotOptions(folder, Duration.ofNanos(1), 1));
        subscription = new ModelSubscription(source, snapshots, this, patience.toNanos());
    }

    @Override
    public void begin(ModelStart start) {
        Digest fresh = new Digest();
        start.fill(fresh);
        model = fresh;
        last = new LastOutput();
        starts.add(start.kind() + " " + start.number() + " missed " + start.missed());
    }

    @Override
    public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
        model.onOutput(buffer, offset, length);
        last.take(number, buffer, offset, length);
    }

    /** Reads up to an output. */
    public FollowedDigest readTo(long number) {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (model.number < number) {
            if (subscription.poll() == 0) {
                Thread.onSpinWait();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("no output " + number + ", " + subscription.state());
            }
        }
        return this;
    }

    /** Takes a snapshot and waits until it is written. */
    public void snapshot() {
        // The previous snapshot is counted shortly before its thread ends.
        await("a snapshot is due").pollInterval(SNAPSHOT_POLL).until(() -> snapshots.isDue(last));
        long before = snapshots.taken();
        snapshots.take(model, last, () -> {});
        await("the snapshot is taken").pollInterval(SNAPSHOT_POLL).until(() -> snapshots.taken() > before);
    }

    @Override
    public void close() {
        subscription.close();
    }
}
