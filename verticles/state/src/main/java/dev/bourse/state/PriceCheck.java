package dev.bourse.state;

import dev.bourse.market.bar.Split;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.PriceSearch;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Optional;

/** Answers the {@code MarketCondition}s of one query, as the API describes them, each with its result. */
final class PriceCheck {
    private static final long MICROS = 1_000;
    /** A search that goes further back reads many bars, while the ticks of the partition wait. */
    private static final long RECENT_MILLIS = 60_000;

    private static final int MAX_LONG_SEARCHES = 5;

    private int longSearches;

    /** Long searches beyond the maximum are left to the next query. */
    JsonObject answer(InstrumentState state, JsonObject condition) {
        PriceSearch search = state.search();
        Optional<Split> split = state.lastSplit();
        long splitTime = split.map(Split::time).orElse(0L);
        JsonObject result = new JsonObject().put("status", "waiting").put("splitTime", splitTime);
        if (!condition.getString("type").equals("price")) {
            search.last().ifPresent(last -> result.put("price", last.price().toPlainString()));
            return result.put("nextTime", (search.newestTime() + 1) * MICROS);
        }
        long known = Math.max(0, condition.getLong("splitTime", 0L));
        if (splitTime > known) {
            return result.put("status", "split")
                    .put("newShares", split.orElseThrow().newShares())
                    .put("oldShares", split.orElseThrow().oldShares());
        }
        if (splitTime < known && state.newestTime() * MICROS <= known) {
            // After a failover, the replay has not reached the split yet.
            return result;
        }
        long start = Math.ceilDiv(condition.getLong("startTime", 0L), MICROS);
        long from = Math.max(start, condition.getLong("searchTime", 0L) / MICROS);
        if (from < search.newestTime() - RECENT_MILLIS && ++longSearches > MAX_LONG_SEARCHES) {
            return result.put("status", "unavailable");
        }
        result.put("searchTime", Math.max(0, search.newestTime()) * MICROS);
        return search.first(
                        new BigDecimal(condition.getString("price")),
                        condition.getString("direction").equals("rises"),
                        start,
                        from)
                .map(found -> result.put("status", "met")
                        .put("time", found.time() * MICROS)
                        .put("price", found.price().toPlainString()))
                .orElse(result);
    }
}
