package dev.bourse.exchange.output;

import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.flow.Backoff;
import java.time.Duration;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A subscription that reconnects after failures, and continues at the next output. The time between attempts increases
 * from 200 ms to 5 s. All readers use this class to reconnect.
 *
 * <p>If the consumer throws an exception, {@link #poll} throws it, and the next poll passes the same output again. Not
 * thread-safe.
 */
public final class ReconnectingOutputs implements FollowedOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(ReconnectingOutputs.class);
    private static final Duration MIN_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    private final Source source;
    private final ClientRuntime runtime;
    private final boolean usesArchive;
    private boolean inArchive;
    private long afterArchive;
    private @Nullable FollowedOutputs open;
    private @Nullable RuntimeException fault;
    private final LastOutput last = new LastOutput();
    private NumberedOutputConsumer target = (_, _, _, _) -> {};
    private final NumberedOutputConsumer taker =
            (number, buffer, offset, length) -> take(target, number, buffer, offset, length);
    private long next;
    private long time;
    private long end;
    private final Backoff backoff;
    private long retryAt;
    private String state = "not connected yet";

    /** @param from number of the first output, 1 or more */
    public ReconnectingOutputs(Source source, long from) {
        this(source, from, false);
    }

    /** @param usesArchive whether outputs that the nodes have purged are read from the archive */
    ReconnectingOutputs(Source source, long from, boolean usesArchive) {
        this.source = source;
        this.usesArchive = usesArchive;
        runtime = source.runtime();
        backoff = new Backoff(MIN_PAUSE, MAX_PAUSE, runtime.random());
        retryAt = runtime.nanoTime();
        next = from;
    }

    /** Returns the number of the next output. */
    public long next() {
        return next;
    }

    @Override
    public int poll(NumberedOutputConsumer consumer) {
        FollowedOutputs current = open;
        if (current == null && runtime.nanoTime() - retryAt < 0) {
            return 0;
        }
        int read = 0;
        try {
            if (current == null) {
                // Read the last output again, to check that the exchange is still the same.
                long from = skipsComparison() ? next : Math.max(1, next - 1);
                current = inArchive ? source.archived(from) : source.open(from);
                open = current;
            }
            target = consumer;
            read = current.poll(taker);
            state = current.state();
            time = Math.max(time, current.time());
            end = current.end();
            if (read > 0 && fault == null) {
                backoff.reset();
            }
            if (current.hasEnded()) {
                afterArchive = next;
                change(false);
            }
        } catch (OutputsPurgedException gone) {
            if (!usesArchive || inArchive) {
                change(false);
                throw gone;
            }
            LOG.info("{}. Continuing from the archive", gone.getMessage());
            change(true);
        } catch (ExchangeReplacedException other) {
            throw other;
        } catch (RuntimeException broken) {
            logFailure(current == null, broken);
            reconnect();
        }
        RuntimeException thrown = fault;
        if (thrown != null) {
            fault = null;
            reconnect();
            throw thrown;
        }
        return read;
    }

    /** Also true right after reading from the archive, because the nodes may no longer have the previous output. */
    @Override
    public boolean skipsComparison() {
        return last.number() != next - 1 || next == afterArchive;
    }

    @Override
    public boolean takeMissedComparison() {
        return open != null && open.takeMissedComparison();
    }

    @Override
    public boolean hasAll() {
        return open != null && open.hasAll();
    }

    @Override
    public long time() {
        return time;
    }

    @Override
    public Optional<Timelines> askTimelines() {
        return open == null ? Optional.empty() : open.askTimelines();
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public String state() {
        return state;
    }

    @Override
    public void close() {
        FollowedOutputs current = open;
        open = null;
        if (current != null) {
            current.close();
        }
    }

    private void take(NumberedOutputConsumer consumer, long number, DirectBuffer buffer, int offset, int length) {
        if (fault != null) {
            return;
        }
        try {
            if (number == next) {
                consumer.onOutput(number, buffer, offset, length);
                next = number + 1;
                last.take(number, buffer, offset, length);
            } else {
                last.require(number, buffer, offset, length);
            }
        } catch (RuntimeException thrown) {
            fault = thrown;
        }
    }

    /** Logs a failure. Before the first connection the same failure is logged once. */
    private void logFailure(boolean connecting, RuntimeException why) {
        String was = state;
        state = (connecting ? "no connection to the exchange yet: " : "connection to the exchange lost: ")
                + why.getMessage();
        if (!connecting) {
            LOG.warn("{}, reconnecting", state);
        } else if (!state.equals(was)) {
            LOG.info("{}", state);
        }
        LOG.debug("cause of the lost connection", why);
    }

    private void change(boolean toArchive) {
        inArchive = toArchive;
        close();
    }

    private void reconnect() {
        inArchive = false;
        retryAt = runtime.nanoTime() + backoff.nextNanos();
        try {
            close();
        } catch (RuntimeException gone) {
            LOG.debug("cannot close the lost connection", gone);
        }
    }
}
