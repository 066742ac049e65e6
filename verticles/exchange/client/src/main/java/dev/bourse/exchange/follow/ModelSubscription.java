package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.platform.flow.Backoff;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the exchange's outputs to a model, and reconnects after failures.
 *
 * <p>The model starts from its newest snapshot that is valid and belongs to this exchange. Without one it begins with
 * {@link OutputFollower#first}, usually at output 1. If the outputs it needs were purged, it starts from the newest
 * state of the exchange itself. It fails if the exchange was replaced by another one.
 *
 * <p>Used by one thread. {@link #missed}, {@link #worlds} and {@link #state} are thread-safe.
 */
public final class ModelSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelSubscription.class);
    /** If a snapshot is ahead of all outputs for longer than this, it belongs to another exchange. */
    private static final long AHEAD_NANOS = TimeUnit.SECONDS.toNanos(15);
    /** Factor of the same time for a model that has already received outputs. */
    private static final int AHEAD_TIMES = 4;

    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final FollowedOutputs.Source source;
    private final ModelSnapshots snapshots;
    private final OutputFollower follower;
    private final long aheadNanos;
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10), ThreadLocalRandom.current());
    private final AtomicLong missed = new AtomicLong();
    private final AtomicLong worlds = new AtomicLong();
    private @Nullable FollowedOutputs outputs;
    /** A snapshot that is not verified yet. Its last output is read again and compared. */
    private @Nullable SnapshotFile snapshotToVerify;

    private @Nullable String rejection;
    private boolean needsWorld;
    private boolean begun;
    private long next = 1;
    /** Number of the last output in the model or in a snapshot of it. */
    private long known;

    /** First and last time at which the exchange lacked outputs that the snapshot or the model has. */
    private long behindSince;

    private long behindAt;
    private boolean behind;

    private long retryAt = System.nanoTime();
    private long time;
    private volatile String state = "not connected yet";

    /** Creates a reader for a follower. */
    public ModelSubscription(FollowedOutputs.Source source, ModelSnapshots snapshots, OutputFollower follower) {
        this(source, snapshots, follower, AHEAD_NANOS);
    }

    ModelSubscription(
            FollowedOutputs.Source source, ModelSnapshots snapshots, OutputFollower follower, long aheadNanos) {
        this.source = source;
        this.snapshots = snapshots;
        this.follower = follower;
        this.aheadNanos = aheadNanos;
    }

    /**
     * Passes new outputs to the follower. Blocks for some seconds if a node does not respond, and during a start. If
     * the follower throws an exception, this method throws it, and the next poll passes the same output again.
     *
     * @return how many outputs were passed
     * @throws dev.bourse.exchange.output.ExchangeReplacedException if the exchange was replaced by another one. The
     *     follower's model is then invalid. After a restart, invalid snapshots are ignored
     */
    public int poll() {
        FollowedOutputs current = outputs;
        if (current == null) {
            if (System.nanoTime() - retryAt < 0) {
                return 0;
            }
            current = open();
            if (current == null) {
                return 0;
            }
            outputs = current;
        }
        try {
            int read = current.poll(this::take);
            time = Math.max(time, current.time());
            state = current.state();
            check(current);
            return read;
        } catch (OutputsPurgedException gone) {
            needsWorld(String.valueOf(gone.getMessage()));
            return 0;
        }
    }

    /** Returns the log's time of the last outputs, in microseconds, or 0 before the first. */
    public long time() {
        return time;
    }

    /** Returns the number of the next output. */
    public long next() {
        return next;
    }

    /** Returns whether the model was started. */
    public boolean hasBegun() {
        return begun;
    }

    /** Returns whether the exchange is connected and has no outputs yet. An empty model is then up to date. */
    public boolean isAtBeginning() {
        FollowedOutputs current = outputs;
        return begun && next == 1 && current != null && current.end() == 1;
    }

    /** Returns how many outputs were purged before the follower received them. */
    public long missed() {
        return missed.get();
    }

    /** Returns how often the model was started from the state of the exchange, because outputs were purged. */
    public long worlds() {
        return worlds.get();
    }

    /** Returns the connected node or the reason for a lost connection, as a text for people. */
    public String state() {
        return state;
    }

    /** Closes the connection. The next poll begins like the first one. */
    void restart() {
        begun = false;
        needsWorld = false;
        snapshotToVerify = null;
        rejection = null;
        next = 1;
        time = 0;
        retryAt = System.nanoTime();
        close();
    }

    @Override
    public void close() {
        FollowedOutputs current = outputs;
        outputs = null;
        if (current != null) {
            current.close();
        }
    }

    private @Nullable FollowedOutputs open() {
        try {
            if (needsWorld) {
                beginWithWorld(source.exchangeState());
            } else if (!begun) {
                snapshotToVerify = snapshots.newest().orElse(null);
                if (snapshotToVerify == null) {
                    begin(follower.first());
                } else {
                    next = snapshotToVerify.head().number();
                }
            }
            behind = false;
            return source.lasting(next);
        } catch (RuntimeException failure) {
            state = (needsWorld ? "cannot start from the exchange's state: " : "cannot start: ") + failure.getMessage();
            LOG.warn("{}", state, failure);
            retryAt = System.nanoTime() + backoff.nextNanos();
            return null;
        }
    }

    private void beginWithWorld(ExchangeState exchangeState) {
        long number = exchangeState.number();
        long lost = known > 0 ? Math.max(0, number - known) : 0;
        begin(new ModelStart(ModelStart.Kind.WORLD, number, lost, model -> model.seed(exchangeState)));
        needsWorld = false;
        worlds.incrementAndGet();
        missed.addAndGet(lost);
        time = Math.max(time, exchangeState.time());
        LOG.warn("needed outputs were purged, started from the state of the exchange after output {}", number);
        if (lost > 0) {
            LOG.warn("outputs {} to {} were missed", number - lost + 1, number);
        }
        backoff.reset();
    }

    private void begin(ModelStart start) {
        follower.begin(start);
        next = start.number() + 1;
        known = start.number();
        begun = true;
    }

    private void take(long number, DirectBuffer buffer, int offset, int length) {
        SnapshotFile snapshot = snapshotToVerify;
        if (rejection != null) {
            return;
        }
        if (snapshot == null) {
            follower.onOutput(number, buffer, offset, length);
            next = number + 1;
            known = number;
        } else if (number != snapshot.head().number()) {
            rejection = "received output " + number + " instead of its last output "
                    + snapshot.head().number();
        } else if (!snapshot.follows(buffer, offset, length)) {
            rejection = "output " + number + " of this exchange is different, the snapshot belongs to another exchange";
        } else {
            try {
                begin(new ModelStart(ModelStart.Kind.SNAPSHOT, number, 0, snapshot::load));
                snapshots.used(snapshot);
                snapshotToVerify = null;
            } catch (RuntimeException damaged) {
                // The snapshot's reader can fail in many ways. The model then starts in another way.
                LOG.debug("invalid snapshot", damaged);
                rejection = damaged.toString();
            }
        }
    }

    /** Checks whether the tested snapshot, or the model, can still belong to the exchange. */
    private void check(FollowedOutputs current) {
        SnapshotFile snapshot = snapshotToVerify;
        long had = snapshot == null ? known : snapshot.head().number();
        long timeout = snapshot == null ? AHEAD_TIMES * aheadNanos : aheadNanos;
        long now = System.nanoTime();
        if (current.end() > had) {
            behind = false;
        } else if (current.end() > 0) {
            // Observations of an earlier connection do not count if they are too old. Each connection first reports old
            // outputs.
            behindSince = behind && now - behindAt < LONGEST_GAP_NANOS ? behindSince : now;
            behindAt = now;
            behind = true;
        }
        if (behind && behindAt == now && now - behindSince > timeout) {
            String foreign = "has output " + had + ", but the last output of the exchange is " + (current.end() - 1)
                    + ". It belongs to another exchange";
            if (snapshot == null) {
                throw new ExchangeReplacedException("the model " + foreign);
            }
            rejection = "it " + foreign;
        }
        if (snapshot != null && rejection != null) {
            snapshots.ignore(snapshot.path(), rejection);
            snapshotToVerify = null;
            rejection = null;
            close();
        }
    }

    private void needsWorld(String why) {
        LOG.warn("{}", why);
        state = why;
        if (snapshotToVerify != null) {
            known = snapshotToVerify.head().number();
            snapshotToVerify = null;
        }
        needsWorld = true;
        close();
    }
}
