package dev.bourse.simulator.crowd;

import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.OrderFlow;
import java.util.ArrayList;
import java.util.List;

/**
 * Frequent small orders in the stocks that a client watches, so that their tape is as busy as that of a liquid stock.
 * The orders carry no information and little volume, so prices and volumes still match the invented history.
 */
final class RetailFlow extends ActorQueue.Actor {
    private static final double ORDERS_PER_SECOND = 4;

    /** More stocks than this share their orders, which bounds the CPU time. */
    private static final int MAX_AT_FULL_RATE = 10;

    /** The largest order, as a fraction of the stock's most common order size. */
    private static final double MAX_SIZE = 0.03;

    private final List<StockCrowd> watched = new ArrayList<>();
    private final SeededRandom random;
    private long until;

    RetailFlow(SeededRandom random) {
        this.random = random;
    }

    void watch(StockCrowd stock) {
        if (!watched.contains(stock)) {
            watched.add(stock);
        }
    }

    /** Sets when the flow stops, and returns the time of its next order. Times are in microseconds. */
    long runUntil(long now, long end) {
        until = end;
        return next(now);
    }

    @Override
    long act(long now, FlowCommands commands) {
        watched.get(random.below(watched.size())).tradeAtTouch(commands, random.sign(0), random.uniform() * MAX_SIZE);
        return next(now);
    }

    private long next(long now) {
        return watched.isEmpty() || now >= until
                ? OrderFlow.NEVER
                : now + random.delay(ORDERS_PER_SECOND * Math.min(watched.size(), MAX_AT_FULL_RATE));
    }
}
