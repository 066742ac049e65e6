package dev.bourse.marketdata.stream;

import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.publish.TradeBatch;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/** Messages that are the same for many clients, written once for each tick. One thread. */
final class MessageCache {
    private record Change(long instrument, long previous, long number, int depth) {}

    private final Map<Change, String> changes = new HashMap<>();
    private final IdentityHashMap<TradeBatch, String> trades = new IdentityHashMap<>();

    void clear() {
        changes.clear();
        trades.clear();
    }

    String change(InstrumentSnapshot from, InstrumentSnapshot to, int depth) {
        Change key =
                new Change(to.definition().id(), from.book().number(), to.book().number(), depth);
        return changes.computeIfAbsent(key, absent -> MarketJson.change(from, to, depth));
    }

    String trades(TradeBatch batch) {
        return trades.computeIfAbsent(batch, absent -> MarketJson.trades(batch.definition(), batch.trades()));
    }
}
