package dev.bourse.reporting.live;

import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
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

    void save(StateWriter out) {
        out.putLong(openOrders);
        save(owned, out);
        save(openBuyLots, out);
    }

    void load(StateReader in) {
        openOrders = in.getInt("open orders", 0, Integer.MAX_VALUE);
        load(owned, in);
        load(openBuyLots, in);
    }

    private static void save(Int2ObjectHashMap<long[]> table, StateWriter out) {
        out.putLong(table.size());
        table.forEachInt((key, cell) -> {
            out.putLong(key);
            out.putLong(cell[0]);
        });
    }

    private static void load(Int2ObjectHashMap<long[]> table, StateReader in) {
        for (int left = in.getInt("entries", 0, Integer.MAX_VALUE); left > 0; left--) {
            cell(table, in.getInt("key", 0, Integer.MAX_VALUE))[0] = in.getLong();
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
