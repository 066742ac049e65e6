package dev.bourse.admin.alerts;

import dev.bourse.market.bar.Split;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * An alert that waits. Its times are event times of its instrument in microseconds, because a feed can be delayed.
 *
 * @param id chosen by the user
 * @param symbol empty for a scan, whose times are those of the market's clock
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

    /**
     * Instruments enter a scan.
     *
     * @param name empty for none
     * @param inside the symbols that the user knows to be in it
     */
    record OnScan(String scan, String name, List<String> inside) implements Condition {

        OnScan with(List<String> next) {
            return new OnScan(scan, name, next);
        }
    }

    enum Direction {
        RISES,
        FALLS
    }

    Alert named(String next) {
        return new Alert(id, next, condition, startTime, splitTime, missing);
    }

    Alert on(Condition next) {
        return new Alert(id, symbol, next, startTime, splitTime, missing);
    }

    Alert without(String field) {
        return new Alert(id, symbol, condition, startTime, splitTime, field);
    }

    Alert startingAt(long time) {
        return new Alert(id, symbol, condition, time, splitTime, missing);
    }

    /** An alert on a scan after a check, and the symbols for which it fires. */
    record Scanned(Alert next, List<String> entered) {}

    /**
     * Takes the symbols that are in this alert's scan now, and is empty if nothing changes. After a firing, newcomers
     * wait for a minute. Those that have left are forgotten only after another one, so that an instrument at the edge
     * of a scan causes neither a firing nor a write each time it crosses it.
     *
     * @param present gives the present symbol for an earlier one
     */
    Optional<Scanned> scanned(List<String> symbols, long now, UnaryOperator<String> present) {
        if (!(condition instanceof OnScan scan) || now < startTime || symbols.equals(scan.inside())) {
            return Optional.empty();
        }
        Set<String> inside = scan.inside().stream().map(present).collect(Collectors.toSet());
        List<String> entered = symbols.stream()
                .filter(symbol -> !inside.contains(present.apply(symbol)))
                .toList();
        Alert next = on(scan.with(symbols));
        if (!entered.isEmpty()) {
            return Optional.of(new Scanned(next.startingAt(now + AlertBook.QUIET_MICROS), entered));
        }
        boolean forgets = symbols.size() < inside.size() && now >= startTime + AlertBook.QUIET_MICROS;
        return forgets ? Optional.of(new Scanned(next.startingAt(now), entered)) : Optional.empty();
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
