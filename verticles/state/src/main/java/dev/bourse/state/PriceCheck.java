package dev.bourse.state;

import dev.bourse.market.bar.Split;
import dev.bourse.platform.api.Api;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.PriceSearch;
import java.math.BigDecimal;
import java.util.Optional;

/** Answers the conditions of one query, each with its result. */
final class PriceCheck {
    private static final long MICROS = 1_000;
    /** A search that goes further back reads many bars, while the ticks of the partition wait. */
    private static final long RECENT_MILLIS = 60_000;

    private static final int MAX_LONG_SEARCHES = 5;

    private int longSearches;

    /** Long searches beyond the maximum are left to the next query. */
    Api.ConditionResult answer(InstrumentState state, Api.MarketCondition condition) {
        PriceSearch search = state.search();
        Optional<Split> split = state.lastSplit();
        long splitTime = split.map(Split::time).orElse(0L);
        Api.ConditionResult result = new Api.ConditionResult().status("waiting").splitTime(splitTime);
        if (!condition.type().equals("price")) {
            search.last().ifPresent(last -> result.price(last.price()));
            return result.nextTime((search.newestTime() + 1) * MICROS);
        }
        long known = Math.max(0, condition.splitTime().orElse(0L));
        if (splitTime > known) {
            return result.status("split")
                    .newShares(split.orElseThrow().newShares())
                    .oldShares(split.orElseThrow().oldShares());
        }
        if (splitTime < known && state.newestTime() * MICROS <= known) {
            // After a failover, the replay has not reached the split yet.
            return result;
        }
        long start = Math.ceilDiv(condition.startTime().orElse(0L), MICROS);
        long from = Math.max(start, condition.searchTime().orElse(0L) / MICROS);
        if (from < search.newestTime() - RECENT_MILLIS && ++longSearches > MAX_LONG_SEARCHES) {
            return result.status("unavailable");
        }
        result.searchTime(Math.max(0, search.newestTime()) * MICROS);
        return search.first(
                        new BigDecimal(condition.price().orElseThrow()),
                        condition.direction().orElseThrow().equals("rises"),
                        start,
                        from)
                .map(found -> result.status("met").time(found.time() * MICROS).price(found.price()))
                .orElse(result);
    }
}
