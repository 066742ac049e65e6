package dev.bourse.gateway.backoffice.alerts;

import dev.bourse.market.bar.Split;
import java.math.BigDecimal;

/**
 * An alert that waits. Its times are event times of its instrument in microseconds, because a feed can be delayed.
 *
 * @param id chosen by the user
 * @param startTime earlier trades and signals do not count
 * @param splitTime of the last split that its price includes, 0 for none
 * @param missing the field whose value no longer exists, so that the alert cannot fire. Empty for none
 */
record Alert(String id, String symbol, Condition condition, long startTime, long splitTime, String missing) {
    Alert(String id, String symbol, Condition condition, long startTime, long splitTime) {
        this(id, symbol, condition, startTime, splitTime, "");
    }

    /** What an alert waits for. */
    sealed interface Condition {}

    /** The last price is at a level, or beyond it. */
    record OnPrice(Direction direction, BigDecimal price) implements Condition {}

    /**
     * An engine gives a signal.
     *
     * @param engine empty for any
     * @param signalClass empty for any
     * @param repeats whether the alert stays after it has fired
     */
    record OnSignal(String engine, String signalClass, boolean repeats) implements Condition {}

    enum Direction {
        RISES,
        FALLS
    }

    Alert named(String next) {
        return new Alert(id, next, condition, startTime, splitTime, missing);
    }

    Alert without(String field) {
        return new Alert(id, symbol, condition, startTime, splitTime, field);
    }

    Alert startingAt(long time) {
        return new Alert(id, symbol, condition, time, splitTime, missing);
    }

    /** This alert with its price in new shares. */
    Alert after(Split split) {
        if (!(condition instanceof OnPrice(Direction direction, BigDecimal price))) {
            return this;
        }
        BigDecimal exact = split.price(price).stripTrailingZeros();
        BigDecimal converted = exact.setScale(Math.max(exact.scale(), price.scale()));
        return new Alert(id, symbol, new OnPrice(direction, converted), startTime, split.time(), missing);
    }
}
