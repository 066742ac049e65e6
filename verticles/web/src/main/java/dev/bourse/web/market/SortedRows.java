package dev.bourse.web.market;

import java.util.Arrays;

/** The sorted rows of one query, shared by all clients with the same query. */
public final class SortedRows {
    private final RowQuery query;
    private int[] slots = new int[0];
    private int count;
    private long version;
    private int users;
    private long instrumentsVersion = -1;
    private long marketVersion = -1;
    private long sortedAtMillis;

    SortedRows(RowQuery query) {
        this.query = query;
    }

    public RowQuery query() {
        return query;
    }

    /** Increases when the rows or their order change. */
    public long version() {
        return version;
    }

    /** The number of matching rows. */
    public int count() {
        return count;
    }

    /** The slot of the row at a position from 0 to {@code count - 1}. */
    public int slot(int position) {
        return slots[position];
    }

    void acquire() {
        users++;
    }

    /**
     * Removes one user.
     *
     * @return whether there is none left
     */
    boolean release() {
        return --users == 0;
    }

    /** Sorts the rows again if values may have changed and the last sort is old enough. */
    void refresh(MarketView market, SlotSorter sorter, long nowMillis, long sortMillis) {
        boolean instrumentsChanged = instrumentsVersion != market.instrumentsVersion();
        boolean moved = query.sort() != Sort.SYMBOL
                && marketVersion != market.version()
                && Math.abs(nowMillis - sortedAtMillis) >= sortMillis;
        if (!instrumentsChanged && !moved) {
            return;
        }
        int[] next = instrumentsChanged ? matching(market) : Arrays.copyOf(slots, count);
        if (query.sort() == Sort.SYMBOL) {
            if (query.descending()) {
                reverse(next);
            }
        } else {
            sorter.sort(next, market, query.sort(), query.descending());
        }
        if (instrumentsChanged || !Arrays.equals(next, slots)) {
            slots = next;
            count = next.length;
            version++;
        }
        instrumentsVersion = market.instrumentsVersion();
        marketVersion = market.version();
        sortedAtMillis = nowMillis;
    }

    private int[] matching(MarketView market) {
        InstrumentTable instruments = market.instruments();
        int[] all = instruments.bySymbol();
        int[] matching = new int[all.length];
        int found = 0;
        for (int slot : all) {
            if ((query.search().isEmpty() || instruments.matches(slot, query.search()))
                    && (query.currency().isEmpty() || query.currency().equals(market.currency(slot)))) {
                matching[found++] = slot;
            }
        }
        return Arrays.copyOf(matching, found);
    }

    private static void reverse(int[] values) {
        for (int i = 0, j = values.length - 1; i < j; i++, j--) {
            int value = values[i];
            values[i] = values[j];
            values[j] = value;
        }
    }
}
