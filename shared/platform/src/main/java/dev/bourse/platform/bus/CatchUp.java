package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.flow.InboundSequence;
import dev.bourse.platform.flow.InboundSequence.Verdict;
import dev.bourse.platform.log.LostLog;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the batches after the last applied one from a log, until its end. It reads the next slice only after the last
 * one was processed, so memory use does not depend on the lag. Used on the receiver's context.
 */
final class CatchUp<B extends Batch> {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    private final Backoff pauses = new Backoff(Duration.ofMillis(200), Duration.ofMillis(500), Jitter.random());
    private final Vertx vertx;
    private final Stage stage;
    private final int partition;
    private final BatchSource<B> log;
    private final InboundSequence sequence;
    private final FlowCounters counters;
    private final Consumer<B> handler;
    private volatile boolean done;
    private volatile long newest;
    private volatile long lost;
    private Runnable finished = () -> {};
    private boolean reading;
    private boolean readAgain;
    private boolean fromOldest;
    private long requiredUpTo;
    private boolean closed;
    private long processed;

    CatchUp(
            Vertx vertx,
            Stage stage,
            int partition,
            BatchSource<B> log,
            InboundSequence sequence,
            FlowCounters counters,
            Consumer<B> handler) {
        this.vertx = vertx;
        this.stage = stage;
        this.partition = partition;
        this.log = log;
        this.sequence = sequence;
        this.counters = counters;
        this.handler = handler;
        this.processed = sequence.applied();
    }

    /** Whether the log was read to its end and no gap was found since. Safe for all threads. */
    boolean done() {
        return done;
    }

    /** Sets the handler that runs each time all missing batches were processed. */
    void handler(Runnable handler) {
        finished = handler;
    }

    /** The newest known batch in the log. Safe for all threads. */
    long newest() {
        return newest;
    }

    /** Number of batches that the log dropped before they were read. Safe for all threads. */
    long lost() {
        return lost;
    }

    /** Notes that the next batch was received live, so there is no gap before it. */
    void receivedLive() {
        fromOldest = false;
        if (!reading && !done && requiredUpTo <= sequence.applied() && processed >= sequence.applied() - 1) {
            finish();
        }
    }

    /** Lets the first reading begin with the oldest batch in the log. Earlier batches do not count as lost. */
    void startFromOldest() {
        fromOldest = true;
    }

    /** Reads the log to its end, and expects it to reach at least this batch. */
    void readUpTo(long upTo) {
        requiredUpTo = Math.max(requiredUpTo, upTo);
        readToEnd();
    }

    /** Reads the log to its end, because batches may be missing. */
    void readToEnd() {
        done = false;
        if (reading) {
            readAgain = true;
        } else {
            read();
        }
    }

    /** Notes that all batches up to this one were processed. */
    void processed(long upTo) {
        processed = upTo;
        if (!done && !reading) {
            read();
        }
    }

    void close() {
        closed = true;
    }

    private void read() {
        if (closed || processed < sequence.applied()) {
            return;
        }
        reading = true;
        readAgain = false;
        log.read(sequence.applied()).onComplete(this::onSlice, this::failed);
    }

    private void onSlice(BatchSource.Slice<B> slice) {
        if (closed) {
            return;
        }
        if (log.canLag() && slice.last() < requiredUpTo && slice.last() <= sequence.applied() && !readAgain) {
            retryLater();
            return;
        }
        pauses.reset();
        skipTo(slice.first());
        newest = slice.last();
        for (B batch : slice.batches()) {
            if (sequence.receiveLogged(batch.header().sequence()) == Verdict.APPLY) {
                handler.accept(batch);
            }
        }
        reading = false;
        long end = log.canLag() ? Math.max(slice.last(), requiredUpTo) : slice.last();
        if (!readAgain && end <= sequence.applied() && processed >= sequence.applied()) {
            // All sent batches are in the log, unless the log itself was lost.
            skipTo(Math.max(slice.first(), requiredUpTo + 1));
            finish();
        } else {
            read();
        }
    }

    private void skipTo(long first) {
        long missing = sequence.skipTo(first);
        if (missing > 0) {
            processed = Math.max(processed, sequence.applied());
            if (!fromOldest && LostLog.isAcceptedGap(first - 1 - missing, first)) {
                LOG.warn("{} continues after an accepted loss", stage.address(partition));
            } else if (!fromOldest) {
                long all = lost + missing;
                lost = all;
                counters.lost(stage, missing);
                LOG.error("lost {} batches before batch {} of {}", missing, first, stage.address(partition));
            }
        }
        fromOldest = false;
    }

    private void finish() {
        done = true;
        finished.run();
    }

    private void failed(Throwable failure) {
        // The store logs what it is waiting for.
        if (!(failure instanceof StoreUnavailableException)) {
            LOG.warn("cannot read the log of {}, retrying", stage.address(partition), failure);
        }
        retryLater();
    }

    private void retryLater() {
        vertx.setTimer(pauses.nextMillis(), timer -> {
            reading = false;
            read();
        });
    }
}
