package dev.bourse.reporting.live;

import dev.bourse.market.snapshot.Snapshot;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/** The holdings and open buy orders of an account. Changed only by {@link Replica}. Used by one thread. */
final class AccountPosition {
    private final Int2ObjectHashMap<long[]> owned = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<long[]> openBuyLots = new Int2ObjectHashMap<>();
    private int openOrders;

    /** The holdings of an asset, in its smallest units. */
    long owns(int asset) {
        long[] units = owned.get(asset);
        return units == null ? 0 : units[0];
    }

    void set(int asset, long units) {
        cell(owned, asset)[0] = units;
    }

    void add(int asset, long units) {
        cell(owned, asset)[0] += units;
    }

    /** The open lots of the account's buy orders for an instrument. */
    long openBuyLots(int instrument) {
        long[] lots = openBuyLots.get(instrument);
        return lots == null ? 0 : lots[0];
    }

    void addBuyLots(int instrument, long lots) {
        cell(openBuyLots, instrument)[0] += lots;
    }

    int openOrders() {
        return openOrders;
    }

    void addOrders(int count) {
        openOrders += count;
    }

    void transfer(Snapshot snapshot) {
        openOrders = snapshot.count("open orders", openOrders);
        for (Int2ObjectHashMap<long[]> table : List.of(owned, openBuyLots)) {
            snapshot.objects(
                    "amounts", table, int.class, key -> new long[1], cell -> snapshot.numbers("amount", cell, 0, 1));
        }
    }

    private static long[] cell(Int2ObjectHashMap<long[]> table, int key) {
        long[] known = table.get(key);
        if (known == null) {
            known = new long[1];
            table.put(key, known);
        }
        return known;
    }
}
