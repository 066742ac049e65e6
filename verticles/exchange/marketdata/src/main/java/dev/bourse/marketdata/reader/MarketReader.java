package dev.bourse.marketdata.reader;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Maintains the market on its own thread. It publishes snapshots of the instruments and runs the sender of market
 * events. It never waits for clients.
 */
public final class MarketReader extends ModelHost<MarketModel> {
    /** Queries that can wait for the thread. */
    public static final int MAX_QUERIES = 1_024;

    private static final long MAX_REST_NANOS = 10_000_000;

    private final LatestSnapshots latest;
    private final Sender sender;
    private final MarketLatency latency;
    private final long intervalNanos;
    private long publishedAt;
    private long publishedOutput;

    /** Sends market events to external receivers. The market's thread calls it. */
    public interface Sender extends AutoCloseable {
        /** Sends the events of this market from now on. */
        void follow(MarketModel market);

        /** Sets the timeline of the exchange to which the events from now on belong. */
        default void timeline(int number) {}

        /** Skips all events so far, because they were read from history. */
        void skipHistory();

        /**
         * Sends the messages that are due.
         *
         * @return amount of work done
         */
        int work(long nowNanos);

        /** Returns whether there can be work without a new event, such as the request of a receiver. */
        default boolean polls() {
            return true;
        }

        @Override
        void close();
    }

    /**
     * @param snapshots of the market, loaded at the start and written regularly
     * @param markets creates an empty market
     * @param intervalNanos shortest time between two publications of an instrument
     */
    public MarketReader(
            FollowedOutputs.Source outputs,
            ModelSnapshots snapshots,
            Supplier<MarketModel> markets,
            LatestSnapshots latest,
            Sender sender,
            Clock clock,
            MarketLatency latency,
            long intervalNanos) {
        super(outputs, snapshots, markets, clock, MAX_QUERIES);
        this.latest = latest;
        this.sender = sender;
        this.latency = latency;
        this.intervalNanos = intervalNanos;
        publishedAt = nanoTime() - intervalNanos;
        // Clients see nothing between two publications anyway. A sender that polls prevents the rest.
        restBetweenOutputs(Duration.ofNanos(Math.min(intervalNanos, MAX_REST_NANOS)));
    }

    @Override
    protected void begin(MarketModel fresh) {
        sender.follow(fresh);
        latest.skipTrades(fresh);
    }

    @Override
    protected void onAbandoned(String what) {
        latest.withdraw();
    }

    @Override
    protected void update(MarketModel market, boolean history) {
        sender.timeline(timelines().current().number());
        latency.applied(applied(), time(), history);
        if (history) {
            sender.skipHistory();
            latest.skipTrades(market);
        }
        long now = nanoTime();
        if (now - publishedAt >= intervalNanos) {
            publish(market);
        }
    }

    /** Publishes what has changed without waiting for the interval. Call it in a query. */
    public void publish(MarketModel market) {
        publishedAt = nanoTime();
        publishedOutput = applied();
        market.advanceCandles(market.time());
        latest.publish(market);
        latency.published();
    }

    @Override
    protected int work(long nowNanos) {
        return sender.work(nowNanos);
    }

    @Override
    protected long dueInNanos() {
        if (sender.polls()) {
            return 0;
        }
        return applied() == publishedOutput ? Long.MAX_VALUE : publishedAt + intervalNanos - nanoTime();
    }

    @Override
    protected void end() {
        sender.close();
    }
}
