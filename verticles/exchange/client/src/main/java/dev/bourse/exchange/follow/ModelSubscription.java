package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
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
 * <p>Used by one thread. {@link #missed}, {@link #awaited}, {@link #timesSeeded} and {@link #state} are thread-safe.
 */
public final class ModelSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelSubscription.class);
    /** If a snapshot is ahead of all outputs for longer than this, it belongs to another exchange. */
    private static final long AHEAD_NANOS = TimeUnit.SECONDS.toNanos(15);
    /** Multiplies that time limit for a model that has already received outputs. */
    private static final int AHEAD_TIMES = 4;

    private static final long LONGEST_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** While the model is ahead of the exchange, the exchange is asked at this interval whether it was restored. */
    private static final long INQUIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The stage of the model's start-up. Each start begins with {@link Empty}. */
    private sealed interface Stage {}

    /** The follower has no model yet. */
    private record Empty() implements Stage {}

    /** The last output of a snapshot is read again and compared, before the model is loaded from it. */
    private record Verifying(SnapshotFile snapshot) implements Stage {}

    /** The snapshot has failed its check. Outputs are skipped until it is discarded, at the end of the poll. */
    private record Rejected(SnapshotFile snapshot, String why) implements Stage {}

    /** The model gets the outputs. */
    private record Following() implements Stage {}

    /** The model gets the outputs, but may have missed a restore: a connection began without an output to compare. */
    private record Unconfirmed() implements Stage {}

    /** The state of the connection to the exchange. */
    private enum Link {
        /** The next poll that is due opens it. */
        CLOSED,
        /** Closed. It reopens only after the exchange has reported its timelines. */
        DOUBTED,
        /** Open, but no node has reported its last output yet. */
        CONNECTING,
        /** A node delivers outputs. */
        CONNECTED,
        /** Outputs are skipped, because they may belong to another timeline. The link closes at the end of the poll. */
        WITHHOLDING
    }

    /** The first and the last time at which the exchange lacked outputs that the snapshot or the model has. */
    private record Shortfall(long since, long at) {}

    private final FollowedOutputs.Source source;
    private final ModelSnapshots snapshots;
    private final OutputFollower follower;
    private final long aheadNanos;
    private final ClientRuntime runtime;
    private final Backoff backoff;
    private final AtomicLong missed = new AtomicLong();
    private final AtomicLong timesSeeded = new AtomicLong();
    private final NumberedOutputConsumer taker = this::take;
    private Stage stage = new Empty();
    private Link link = Link.CLOSED;
    private @Nullable FollowedOutputs outputs;
    private @Nullable Shortfall shortfall;
    /** Why the outputs that the model needs are not available. */
    private @Nullable String purged;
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

    private long inquiredAt;
    private volatile long awaited;
    private volatile Optional<String> refusal = Optional.empty();
    private long next = 1;
    /** Number of the last output in the model or in a snapshot of it. */
    private long known;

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
            link = Link.CONNECTING;
        }
        if (link == Link.CONNECTING && stage instanceof Following && current.skipsComparison()) {
            stage = new Unconfirmed();
        }
        try {
            int read = current.poll(taker);
            if (link == Link.WITHHOLDING || !isOnHistory(current)) {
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
        return stage instanceof Following || stage instanceof Unconfirmed;
    }

    /** Returns whether the exchange is connected and has no outputs yet. An empty model is then up to date. */
    public boolean isAtBeginning() {
        FollowedOutputs current = outputs;
        return hasBegun() && next == 1 && current != null && current.end() == 1;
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
    public long timesSeeded() {
        return timesSeeded.get();
    }

    /** Returns the connected node or the reason for a lost connection, as a text for people. */
    public String state() {
        return state;
    }

    /** Clears the reason for waiting when the follower stops polling, for example because another process writes. */
    void suspend() {
        if (awaited != 0 || refusal.isPresent()) {
            awaited = 0;
            refusal = Optional.empty();
        }
    }

    /** Closes the connection. The next poll begins like the first one. */
    void restart() {
        stage = new Empty();
        purged = null;
        link = Link.CLOSED;
        contradiction = null;
        awaited = 0;
        known = 0;
        timelines = Timelines.NONE;
        snapshots.forget();
        next = 1;
        time = 0;
        retryAt = runtime.nanoTime();
        close();
    }

    @Override
    public void close() {
        FollowedOutputs current = outputs;
        outputs = null;
        if (link != Link.DOUBTED) {
            link = Link.CLOSED;
        }
        if (current != null) {
            current.close();
        }
    }

    private @Nullable FollowedOutputs open() {
        try {
            if (link == Link.DOUBTED) {
                resolveDoubt();
            }
            if (purged != null && !bridge(purged)) {
                retryAt = runtime.nanoTime() + backoff.nextNanos();
                return null;
            }
            if (!hasBegun()) {
                start();
            }
            shortfall = null;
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
            LOG.debug("cause of the startup failure", failure);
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
        if (snapshot == null) {
            stage = new Empty();
            ModelStart first = follower.first();
            begin(first, keepsRecords ? ofExchange : first.timelines());
        } else {
            stage = new Verifying(snapshot);
            next = snapshot.head().number();
        }
    }

    /** Returns the snapshot that is being checked. */
    private @Nullable SnapshotFile candidate() {
        return switch (stage) {
            case Verifying verifying -> verifying.snapshot();
            case Rejected rejected -> rejected.snapshot();
            case Empty _, Following _, Unconfirmed _ -> null;
        };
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
     * Returns false if the reader could not compare its last output on a new connection, and the exchange does not
     * confirm the model's history. A comparison is missed after each restart of a node, so the connection stays open
     * during the query: it also carries the commands of a gateway.
     */
    private boolean isOnHistory(FollowedOutputs current) {
        if (!current.takeMissedComparison() || furthestTimelines().all().isEmpty()) {
            return true;
        }
        try {
            Timelines now = current.askTimelines().orElseGet(source::timelines);
            return now.locate(furthestTimelines(), Math.max(known, recorded)) instanceof Timelines.OnHistory;
        } catch (RuntimeException unanswered) {
            LOG.debug("cannot fetch the exchange's timelines", unanswered);
            return false;
        }
    }

    /** Closes the connection, and resumes reading only after the exchange has reported its timelines. */
    private void doubt() {
        link = furthestTimelines().all().isEmpty() ? Link.CLOSED : Link.DOUBTED;
        close();
    }

    private void resolveDoubt() {
        Timelines now = source.timelines();
        link = Link.CLOSED;
        if (!restartIfAbandoned(now) && contradiction != null) {
            throw contradiction;
        }
    }

    /** Returns the timelines of the follower's records while these are ahead of the model, and else the model's. */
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
                    "the model belongs to " + own.describe() + ", but the nodes are running " + now.describe());
        }
        if (!(place instanceof Timelines.Abandoned branch)) {
            return false;
        }
        String what = "a restore discarded outputs " + (branch.fork() + 1) + " to " + last
                + ", and the nodes are running " + now.describe();
        follower.onAbandoned(what);
        LOG.warn("{}. Restarting model {}", what, snapshots.kind());
        restart();
        return true;
    }

    /** Lets the model skip outputs that are not available. Returns false if it must wait for them. */
    private boolean bridge(String why) {
        if (!follower.keepsRecords()) {
            ExchangeState newest = source.exchangeState();
            beginWithExchangeState(newest, known > 0 ? Math.max(0, newest.number() - known) : 0);
            return true;
        }
        Optional<ExchangeState> inRecords = stateInRecords();
        long missing = Math.max(known, recorded) + 1;
        if (inRecords.isPresent()) {
            beginWithExchangeState(inRecords.get(), 0);
        } else if (follower.acceptsGap(missing)) {
            ExchangeState later = source.stateAfter(missing);
            beginWithExchangeState(later, later.number() - missing + 1);
        } else {
            purged = null;
            awaited = missing;
            state = why;
            return false;
        }
        return true;
    }

    /**
     * Returns a later state of the exchange that the records already cover, so the model can skip to it without loss.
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

    private void beginWithExchangeState(ExchangeState exchangeState, long lost) {
        if (follower.keepsRecords() && restartIfAbandoned(exchangeState.timelines())) {
            return;
        }
        long number = exchangeState.number();
        begin(ModelStart.from(exchangeState, lost), exchangeState.timelines());
        purged = null;
        timesSeeded.incrementAndGet();
        missed.addAndGet(lost);
        time = Math.max(time, exchangeState.time());
        LOG.warn("the required outputs were purged, started from the exchange's state after output {}", number);
        if (lost > 0) {
            LOG.warn("outputs {} to {} were missed", number - lost + 1, number);
        }
        backoff.reset();
    }

    /** @param history the timelines up to the start. Later ones are ignored */
    private void begin(ModelStart start, Timelines history) {
        follow(history.upTo(start.number()));
        follower.begin(start);
        next = start.number() + 1;
        known = start.number();
        awaited = 0;
        if (!hasBegun()) {
            stage = new Following();
        }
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
                        + ", but the nodes are running " + ofExchange.describe() + ". Check their exchange.archive");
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
        if (link == Link.WITHHOLDING || (outputs != null && !isOnHistory(outputs))) {
            link = Link.WITHHOLDING;
        } else if (stage instanceof Verifying verifying) {
            verify(verifying.snapshot(), number, buffer, offset, length);
        } else if (!(stage instanceof Rejected)) {
            pass(number, buffer, offset, length);
        }
    }

    /** Loads the model from a snapshot if the received output is the snapshot's last one, and else rejects it. */
    private void verify(SnapshotFile snapshot, long number, DirectBuffer buffer, int offset, int length) {
        long last = snapshot.head().number();
        if (number != last) {
            stage = new Rejected(snapshot, "received output " + number + " instead of its last output " + last);
        } else if (!snapshot.follows(buffer, offset, length)) {
            stage = new Rejected(
                    snapshot, "output " + number + " does not match, so the snapshot belongs to another exchange");
        } else {
            try {
                begin(
                        new ModelStart(ModelStart.Kind.SNAPSHOT, number, 0, snapshot::load),
                        snapshot.head().timelines());
                snapshots.used(snapshot);
            } catch (RuntimeException damaged) {
                // The snapshot's reader can fail in many ways. The model then starts in another way.
                LOG.debug("invalid snapshot", damaged);
                stage = new Rejected(snapshot, damaged.toString());
            }
        }
    }

    /** Checks whether the tested snapshot, or the model, can still belong to the exchange. */
    private void check(FollowedOutputs current) {
        SnapshotFile snapshot = candidate();
        long had = snapshot == null ? known : snapshot.head().number();
        long timeout = snapshot == null ? AHEAD_TIMES * aheadNanos : aheadNanos;
        long now = runtime.nanoTime();
        long lackingNanos = trackShortfall(current.end(), had, now);
        boolean unconfirmed = stage instanceof Unconfirmed && current.end() > 0;
        if ((lackingNanos > INQUIRY_NANOS || unconfirmed) && inquire(current, now)) {
            return;
        }
        // A new connection is verified by comparing the last output, but there is none to compare yet.
        if (link == Link.CONNECTED
                && current.end() == 0
                && current.skipsComparison()
                && snapshot == null
                && !timelines.all().isEmpty()) {
            doubt();
            return;
        }
        link = current.end() > 0 ? Link.CONNECTED : Link.CONNECTING;
        if (lackingNanos > timeout) {
            String foreign = "has output " + had + ", but the last output of the exchange is " + (current.end() - 1)
                    + ". It belongs to another exchange";
            if (snapshot == null) {
                throw new ExchangeReplacedException("the model " + foreign);
            }
            discard(snapshot, "it " + foreign);
        } else if (stage instanceof Rejected rejected) {
            discard(rejected.snapshot(), rejected.why());
        }
    }

    /** Returns for how long the exchange has lacked the output {@code had}, or 0 if it is not seen to lack it now. */
    private long trackShortfall(long end, long had, long now) {
        if (end > had) {
            shortfall = null;
        } else if (end > 0) {
            // Observations of an earlier connection do not count if they are too old. Each connection first reports old
            // outputs.
            long since = shortfall != null && now - shortfall.at() < LONGEST_GAP_NANOS ? shortfall.since() : now;
            shortfall = new Shortfall(since, now);
        }
        return shortfall != null && shortfall.at() == now ? now - shortfall.since() : 0;
    }

    /** Asks the exchange whether a restore has abandoned outputs that were read. Returns true if so. */
    private boolean inquire(FollowedOutputs current, long now) {
        SnapshotFile snapshot = candidate();
        Timelines own = snapshot == null ? timelines : snapshot.head().timelines();
        if (own.all().isEmpty() || (inquiredAt != 0 && now - inquiredAt < INQUIRY_NANOS)) {
            return false;
        }
        Timelines answer;
        try {
            answer = current.askTimelines().orElseGet(source::timelines);
        } catch (RuntimeException unanswered) {
            LOG.debug("cannot fetch the exchange's timelines", unanswered);
            return false;
        } finally {
            inquiredAt = runtime.nanoTime();
        }
        if (stage instanceof Unconfirmed) {
            stage = new Following();
        }
        if (snapshot == null) {
            return restartIfAbandoned(answer);
        }
        Timelines.Place place = answer.locate(own, snapshot.head().number());
        if (place instanceof Timelines.Abandoned || place instanceof Timelines.Foreign) {
            discard(snapshot, "it belongs to " + own.describe() + ", but the nodes are running " + answer.describe());
            return true;
        }
        return false;
    }

    private void discard(SnapshotFile snapshot, String why) {
        snapshots.ignore(snapshot.path(), why);
        stage = new Empty();
        close();
    }

    private void onPurged(String why) {
        if (awaited == 0) {
            LOG.warn("{}", why);
        }
        state = why;
        SnapshotFile snapshot = candidate();
        if (follower.keepsRecords() && snapshot != null) {
            discard(snapshot, why);
            return;
        }
        if (snapshot != null) {
            known = snapshot.head().number();
            stage = new Empty();
        }
        // The missing output may be the last one read, which was only requested for a comparison.
        purged = follower.keepsRecords() && next > openedAt ? null : why;
        doubt();
    }
}
