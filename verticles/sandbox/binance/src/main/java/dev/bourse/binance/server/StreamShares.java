package dev.bourse.binance.server;

import dev.bourse.platform.http.limit.Party;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the market streams of each party over all its connections. They are limited because they need no API key, and
 * the thread that writes them also handles all orders. Not thread-safe.
 */
final class StreamShares {
    static final int MAX_STREAMS = 2_048;

    private final Map<Party, Integer> counts = new HashMap<>();

    /** Counts further streams, unless the party would then have too many. */
    boolean take(Party party, int streams) {
        boolean fits = counts.getOrDefault(party, 0) + streams <= MAX_STREAMS;
        if (fits && streams > 0) {
            counts.merge(party, streams, Integer::sum);
        }
        return fits;
    }

    void release(Party party, int streams) {
        counts.computeIfPresent(party, (_, count) -> count == streams ? null : count - streams);
    }
}
