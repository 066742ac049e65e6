package dev.bourse.binance.protocol;

import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a history that a request asks for.
 *
 * @param from first microsecond
 * @param until microsecond after the last one
 * @param oldestFirst whether the request names a beginning. Otherwise it gets the newest items
 */
public record HistoryRange(long fromId, long from, long until, int limit, boolean oldestFirst) {
    /** Reads {@code startTime}, {@code endTime} and {@code limit}. */
    public static HistoryRange read(BinanceParameters parameters) {
        long from = parameters.has("startTime") ? parameters.millis("startTime") * 1_000 : 0;
        long until = parameters.has("endTime") ? (parameters.millis("endTime") + 1) * 1_000 : Long.MAX_VALUE;
        if (from >= until) {
            throw BinanceError.badCombination("startTime is after endTime");
        }
        return new HistoryRange(0, from, until, parameters.limit(500, 1_000), parameters.has("startTime"));
    }

    /** Also reads the parameter that has the lowest id. */
    public static HistoryRange read(BinanceParameters parameters, String idName) {
        HistoryRange times = read(parameters);
        return new HistoryRange(
                parameters.whole(idName, 0),
                times.from,
                times.until,
                times.limit,
                times.oldestFirst || parameters.has(idName));
    }

    public boolean includes(long id, long micros) {
        return id >= fromId && micros >= from && micros < until;
    }

    /** Applies the limit to the included items, which are in the order of their times. */
    public <T> List<T> page(Stream<T> included) {
        List<T> items = (oldestFirst ? included.limit(limit) : included).toList();
        return items.subList(Math.max(0, items.size() - limit), items.size());
    }
}
