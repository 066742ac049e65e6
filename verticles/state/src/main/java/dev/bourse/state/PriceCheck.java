package dev.bourse.state;

import dev.bourse.market.bar.Split;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.instrument.PriceSearch;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Optional;

/** Answers a {@code MarketCondition} of the API on a price with its {@code ConditionResult}. */
final class PriceCheck {
    private static final long MICROS = 1_000;

    private PriceCheck() {}

    static JsonObject answer(InstrumentState state, JsonObject condition) {
        PriceSearch search = state.search();
        Optional<Split> split = state.lastSplit();
        long splitTime = split.map(Split::time).orElse(0L);
        JsonObject result = new JsonObject().put("status", "waiting").put("splitTime", splitTime);
        if (!condition.getString("type").equals("price")) {
            search.last().ifPresent(last -> result.put("price", last.price().toPlainString()));
            return result.put("nextTime", (search.newestTime() + 1) * MICROS);
        }
        long known = condition.getLong("splitTime", 0L);
        if (splitTime > known) {
            return result.put("status", "split")
                    .put("newShares", split.orElseThrow().newShares())
                    .put("oldShares", split.orElseThrow().oldShares());
        }
        if (splitTime < known && state.newestTime() * MICROS <= known) {
            // After a failover, the state has not come to the split again.
            return result;
        }
        long start = Math.ceilDiv(condition.getLong("startTime", 0L), MICROS);
        return search.first(
                        new BigDecimal(condition.getString("price")),
                        condition.getString("direction").equals("rises"),
                        start,
                        Math.max(start, condition.getLong("searchTime", 0L) / MICROS))
                .map(found -> result.put("status", "met")
                        .put("time", found.time() * MICROS)
                        .put("price", found.price().toPlainString()))
                .orElseGet(() -> result.put("searchTime", Math.max(0, search.newestTime()) * MICROS));
    }
}
