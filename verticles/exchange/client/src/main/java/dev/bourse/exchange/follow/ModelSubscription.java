package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.flow.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Delivers the exchange's outputs to a model, and reconnects after failures.
 *
 * <p>The model starts from its newest snapshot that is valid and belongs to this exchange. Without one it begins with
 * {@link OutputFollower#first}, usually at output 1. If the outputs it needs were purged, it starts from the newest
 * state of the exchange itself. A follower that keeps records gets them from the archive instead.
 *
 * <p>If a restore has abandoned outputs that the model or its records have, it starts again. It fails if the exchange
 * was replaced in any other way.
 *
 * <p>Used by one thread. {@link #missed}, {@link #awaited}, {@link #worlds} and {@link #state} are thread-safe.
 */
public final class ModelSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelSubscription.class);
    /** If a snapshot is ahead of all outputs for longer than this, it belongs to another exchange. */
    private static final long AHEAD_NANOS = TimeUnit.SECONDS.toNanos(15);
    /** Factor of the same time for a model that has already received outputs. */
    private static final int AHEAD_TIMES = 4;

    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** While the exchange lacks outputs of the model, it is asked this often whether it was restored. */
    private static final long INQUIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final FollowedOutputs.Source source;
    private final ModelSnapshots snapshots;
    private final OutputFollower follower;
    private final long aheadNanos;
    private final ClientRuntime runtime;
    private final Backoff backoff;
    private final AtomicLong missed = new AtomicLong();
    private final AtomicLong worlds = new AtomicLong();
    private @Nullable FollowedOutputs outputs;
    /** A snapshot that is not verified yet. Its last output is read again and compared. */
    private @Nullable SnapshotFile snapshotToVerify;

    private @Nullable String rejection;
    /** Why the outputs that the model needs are not available. */
    private @Nullable String purged;
    /** Whether the exchange must be asked for its timelines before more outputs are read. */
    private boolean doubted;
    /** The failure that stops the model, unless a restore explains it. */
    private @Nullable ExchangeReplacedException contradiction;
    /** The timelines up to the model's last output. */
    private Timelines timelines = Timelines.NONE;
    /** The timelines of the exchange when the follower's records were compared with them. */
    private Timelines ofExchange = Timelines.NONE;
    /** The last output in the follower's records at the start. */
    private long recorded;

    private final TimelineBeganDecoder timelineBegan = new TimelineBeganDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** The first output of the current subscription. */
    private long openedAt;

    private boolean connected;
    /** Whether a connection began without an output to compare, so that it may have missed a restore. */
    private boolean unconfirmed;
    /** Whether outputs of this subscription were left out, because they may belong to another timeline. */
    private boolean withheld;

    private long inquiredAt;
    private volatile long awaited;
    private volatile Optional<String> refusal = Optional.empty();
    private boolean begun;
    private long next = 1;
    /** Number of the last output in the model or in a snapshot of it. */
    private long known;

    /** First and last time at which the exchange lacked outputs that the snapshot or the model has. */
    private long behindSince;

    private long behindAt;
    private boolean behind;

    private long retryAt;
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
        runtime = source.runtime();
        backoff = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(10), runtime.random());
        retryAt = runtime.nanoTime();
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
            if (runtime.nanoTime() - retryAt < 0) {
                return 0;
            }
            current = open();
            if (current == null) {
                return 0;
            }
            outputs = current;
        }
        unconfirmed |= !connected && snapshotToVerify == null && current.skipsComparison();
        try {
            int read = current.poll(this::take);
            withheld = withheld || !isOnHistory(current);
            if (withheld) {
                doubt();
                return 0;
            }
            time = Math.max(time, current.time());
            state = awaited == 0 ? current.state() : state;
            check(current);
            return read;
        } catch (OutputsPurgedException gone) {
            onPurged(String.valueOf(gone.getMessage()));
            return 0;
        } catch (ExchangeReplacedException other) {
            if (timelines.all().isEmpty()) {
                throw other;
            }
            contradiction = other;
            doubt();
            return 0;
        }
    }

    /** Returns the timelines up to the last output that the follower has received. */
    public Timelines timelines() {
        return timelines;
    }

    /** Returns why the follower's records cannot be continued yet. Thread-safe. */
    public Optional<String> refusal() {
        return refusal;
    }

    /** Returns the output that the follower waits for because no node and no archive has it, or 0. */
    public long awaited() {
        return awaited;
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

    /** See {@link FollowedOutputs#hasAll}. */
    boolean hasAll() {
        return outputs != null && outputs.hasAll();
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

    /** Forgets why the follower waits, because it has stopped to poll, for example since another process writes. */
    void suspend() {
        if (awaited != 0 || refusal.isPresent()) {
            awaited = 0;
            refusal = Optional.empty();
        }
    }

    /** Closes the connection. The next poll begins like the first one. */
    void restart() {
        begun = false;
        purged = null;
        doubted = false;
        unconfirmed = false;
        contradiction = null;
        awaited = 0;
        known = 0;
        timelines = Timelines.NONE;
        snapshots.forget();
        snapshotToVerify = null;
        rejection = null;
        next = 1;
        time = 0;
        retryAt = runtime.nanoTime();
        close();
    }

    @Override
    public void close() {
        FollowedOutputs current = outputs;
        outputs = null;
        withheld = false;
        if (current != null) {
            current.close();
        }
    }

    private @Nullable FollowedOutputs open() {
        try {
            if (doubted) {
                resolveDoubt();
            }
            if (purged != null && !bridge(purged)) {
                retryAt = runtime.nanoTime() + backoff.nextNanos();
                return null;
            }
            if (!begun) {
                start();
            }
            behind = false;
            connected = false;
            openedAt = next;
            return follower.keepsRecords() ? source.complete(next) : source.lasting(next);
        } catch (ExchangeReplacedException other) {
            throw other;
        } catch (RuntimeException failure) {
            String was = state;
            state = (purged != null ? "cannot start from the exchange's state: " : "cannot start: ")
                    + failure.getMessage();
            LOG.atLevel(state.equals(was) || failure instanceof IllegalStateException ? Level.INFO : Level.WARN)
                    .log("model {} {}", snapshots.kind(), state);
            LOG.debug("cause of the failed start", failure);
            retryAt = runtime.nanoTime() + backoff.nextNanos();
            return null;
        }
    }

    private void start() {
        boolean keepsRecords = follower.keepsRecords();
        ofExchange = keepsRecords ? source.timelines() : Timelines.NONE;
        recorded = keepsRecords ? resume() : 0;
        SnapshotFile snapshot = snapshots.newest().orElse(null);
        while (snapshot != null && keepsRecords && snapshot.head().number() > recorded) {
            snapshots.ignore(snapshot.path(), "it is ahead of the records, which end at output " + recorded);
            snapshot = snapshots.newest().orElse(null);
        }
        snapshotToVerify = snapshot;
        if (snapshot == null) {
            begin(follower.first(), ofExchange);
        } else {
            next = snapshot.head().number();
        }
    }

    private long resume() {
        try {
            long last = follower.resume(ofExchange);
            refusal = Optional.empty();
            return last;
        } catch (RuntimeException refused) {
            refusal = Optional.of(String.valueOf(refused.getMessage()));
            throw refused;
        }
    }

    /**
     * Returns false if the reader has missed a comparison, and the exchange does not confirm the model's history. That
     * happens after each restart of a node, so the connection stays open for the question: it also carries the commands
     * of a gateway.
     */
    private boolean isOnHistory(FollowedOutputs current) {
        if (!current.takeMissedComparison() || furthestTimelines().all().isEmpty()) {
            return true;
        }
        try {
            Timelines now = current.askTimelines().orElseGet(source::timelines);
            return now.locate(furthestTimelines(), Math.max(known, recorded)) instanceof Timelines.OnHistory;
        } catch (RuntimeException unanswered) {
            LOG.debug("the exchange does not tell its timelines", unanswered);
            return false;
        }
    }

    /** Closes the connection, and resumes reading only after the exchange has reported its timelines. */
    private void doubt() {
        doubted = !furthestTimelines().all().isEmpty();
        close();
    }

    private void resolveDoubt() {
        Timelines now = source.timelines();
        doubted = false;
        if (!restartIfAbandoned(now) && contradiction != null) {
            throw contradiction;
        }
    }

    /** The records are ahead of the model until it has read their outputs again. */
    private Timelines furthestTimelines() {
        return recorded > known ? ofExchange : timelines;
    }

    /** @throws ExchangeReplacedException if these are the timelines of another exchange */
    private boolean restartIfAbandoned(Timelines now) {
        Timelines own = furthestTimelines();
        long last = Math.max(known, recorded);
        Timelines.Place place = now.locate(own, last);
        if (place instanceof Timelines.Foreign) {
            throw new ExchangeReplacedException(
                    "the model belongs to " + own.describe() + ", and the nodes have " + now.describe());
        }
        if (!(place instanceof Timelines.Abandoned branch)) {
            return false;
        }
        String what = "a restore has abandoned outputs " + (branch.fork() + 1) + " to " + last + ", and the nodes have "
                + now.describe();
        follower.onAbandoned(what);
        LOG.warn("{}. Model {} starts again", what, snapshots.kind());
        restart();
        return true;
    }

    /** Lets the model skip outputs that are not available. Returns false if it must wait for them. */
    private boolean bridge(String why) {
        if (!follower.keepsRecords()) {
            ExchangeState newest = source.exchangeState();
            beginWithWorld(newest, known > 0 ? Math.max(0, newest.number() - known) : 0);
            return true;
        }
        Optional<ExchangeState> inRecords = stateInRecords();
        long missing = Math.max(known, recorded) + 1;
        if (inRecords.isPresent()) {
            beginWithWorld(inRecords.get(), 0);
        } else if (follower.acceptsGap(missing)) {
            ExchangeState later = source.stateAfter(missing);
            beginWithWorld(later, later.number() - missing + 1);
        } else {
            purged = null;
            awaited = missing;
            state = why;
            return false;
        }
        return true;
    }

    /**
     * Returns a later state whose outputs the records have already, so that nothing is lost if the model skips them.
     */
    private Optional<ExchangeState> stateInRecords() {
        try {
            return recorded < next
                    ? Optional.empty()
                    : Optional.of(source.stateBefore(recorded)).filter(found -> found.number() >= next);
        } catch (OutputsPurgedException none) {
            return Optional.empty();
        }
    }

    private void beginWithWorld(ExchangeState exchangeState, long lost) {
        if (follower.keepsRecords() && restartIfAbandoned(exchangeState.timelines())) {
            return;
        }
        long number = exchangeState.number();
        begin(ModelStart.from(exchangeState, lost), exchangeState.timelines());
        purged = null;
        worlds.incrementAndGet();
        missed.addAndGet(lost);
        time = Math.max(time, exchangeState.time());
        LOG.warn("needed outputs were purged, started from the state of the exchange after output {}", number);
        if (lost > 0) {
            LOG.warn("outputs {} to {} were missed", number - lost + 1, number);
        }
        backoff.reset();
    }

    /** @param history has the timelines up to the start, and may have later ones */
    private void begin(ModelStart start, Timelines history) {
        follow(history.upTo(start.number()));
        follower.begin(start);
        next = start.number() + 1;
        known = start.number();
        awaited = 0;
        begun = true;
    }

    private void follow(Timelines history) {
        timelines = history;
        snapshots.follow(history);
    }

    private void pass(long number, DirectBuffer buffer, int offset, int length) {
        if (length >= MessageHeaderDecoder.ENCODED_LENGTH
                && Messages.templateId(buffer, offset) == TimelineBeganDecoder.TEMPLATE_ID) {
            Timelines longer = timelines
                    .upTo(number - 1)
                    .with(Timeline.of(timelineBegan.wrapAndApplyHeader(buffer, offset, header)));
            if (ofExchange.locate(longer, number) instanceof Timelines.Foreign
                    || longer.locate(ofExchange, recorded) instanceof Timelines.Abandoned) {
                throw new ExchangeReplacedException("output " + number + " belongs to " + longer.describe()
                        + ", and the nodes have " + ofExchange.describe() + ". Check their exchange.archive");
            }
            follow(longer);
        }
        follower.onOutput(number, buffer, offset, length);
        next = number + 1;
        known = number;
        if (awaited != 0 && number >= awaited) {
            awaited = 0;
        }
    }

    private void take(long number, DirectBuffer buffer, int offset, int length) {
        SnapshotFile snapshot = snapshotToVerify;
        withheld = withheld || (outputs != null && !isOnHistory(outputs));
        if (rejection != null || withheld) {
            return;
        }
        if (snapshot == null) {
            pass(number, buffer, offset, length);
        } else if (number != snapshot.head().number()) {
            rejection = "received output " + number + " instead of its last output "
                    + snapshot.head().number();
        } else if (!snapshot.follows(buffer, offset, length)) {
            rejection = "output " + number + " of this exchange is different, the snapshot belongs to another exchange";
        } else {
            try {
                begin(
                        new ModelStart(ModelStart.Kind.SNAPSHOT, number, 0, snapshot::load),
                        snapshot.head().timelines());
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
        long now = runtime.nanoTime();
        if (current.end() > had) {
            behind = false;
        } else if (current.end() > 0) {
            // Observations of an earlier connection do not count if they are too old. Each connection first reports old
            // outputs.
            behindSince = behind && now - behindAt < LONGEST_GAP_NANOS ? behindSince : now;
            behindAt = now;
            behind = true;
        }
        boolean lacking = behind && behindAt == now && now - behindSince > INQUIRY_NANOS;
        if ((lacking || (unconfirmed && current.end() > 0)) && inquire(current, now)) {
            return;
        }
        // A new connection is compared by the last output, but there is none yet.
        if (connected
                && current.end() == 0
                && current.skipsComparison()
                && snapshot == null
                && !timelines.all().isEmpty()) {
            doubt();
            return;
        }
        connected = current.end() > 0;
        if (behind && behindAt == now && now - behindSince > timeout) {
            String foreign = "has output " + had + ", but the last output of the exchange is " + (current.end() - 1)
                    + ". It belongs to another exchange";
            if (snapshot == null) {
                throw new ExchangeReplacedException("the model " + foreign);
            }
            rejection = "it " + foreign;
        }
        if (snapshot != null && rejection != null) {
            reject(snapshot, rejection);
        }
    }

    /** Asks the exchange whether a restore has abandoned outputs that were read. Returns true if so. */
    private boolean inquire(FollowedOutputs current, long now) {
        SnapshotFile snapshot = snapshotToVerify;
        Timelines own = snapshot == null ? timelines : snapshot.head().timelines();
        if (own.all().isEmpty() || (inquiredAt != 0 && now - inquiredAt < INQUIRY_NANOS)) {
            return false;
        }
        Timelines answer;
        try {
            answer = current.askTimelines().orElseGet(source::timelines);
        } catch (RuntimeException unanswered) {
            LOG.debug("the exchange does not tell its timelines", unanswered);
            return false;
        } finally {
            inquiredAt = runtime.nanoTime();
        }
        unconfirmed = false;
        if (snapshot == null) {
            return restartIfAbandoned(answer);
        }
        Timelines.Place place = answer.locate(own, snapshot.head().number());
        if (place instanceof Timelines.Abandoned || place instanceof Timelines.Foreign) {
            reject(snapshot, "it belongs to " + own.describe() + ", and the nodes have " + answer.describe());
        }
        return snapshotToVerify == null;
    }

    private void reject(SnapshotFile snapshot, String why) {
        snapshots.ignore(snapshot.path(), why);
        snapshotToVerify = null;
        rejection = null;
        close();
    }

    private void onPurged(String why) {
        if (awaited == 0) {
            LOG.warn("{}", why);
        }
        state = why;
        SnapshotFile snapshot = snapshotToVerify;
        if (follower.keepsRecords() && snapshot != null) {
            reject(snapshot, why);
            return;
        }
        if (snapshot != null) {
            known = snapshot.head().number();
            snapshotToVerify = null;
        }
        // The missing output may be the last one read, which was only requested for a comparison.
        purged = follower.keepsRecords() && next > openedAt ? null : why;
        doubt();
    }
}
