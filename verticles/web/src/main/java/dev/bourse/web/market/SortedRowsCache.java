package dev.bourse.web.market;

import java.util.HashMap;
import java.util.Map;

/**
 * The sorted rows that clients display, shared by equal queries. Rows that are sorted by a changing value are sorted
 * again at most once in {@code sortMillis}, and only if a client needs them. Each sort starts with the last result,
 * which makes it fast. Used by one thread.
 */
public final class SortedRowsCache {
    private final MarketView market;
    private final long sortMillis;
    private final Map<RowQuery, SortedRows> rowsByQuery = new HashMap<>();
    private final SlotSorter sorter = new SlotSorter();

    /** @param sortMillis shortest time between two sorts by a changing value */
    public SortedRowsCache(MarketView market, long sortMillis) {
        this.market = market;
        this.sortMillis = sortMillis;
    }

    /** The sorted rows of a query, with one more user. Return them with {@link #release}. */
    public SortedRows acquire(RowQuery query, long nowMillis) {
        SortedRows sortedRows = rowsByQuery.computeIfAbsent(query, SortedRows::new);
        sortedRows.acquire();
        refresh(sortedRows, nowMillis);
        return sortedRows;
    }

    /** Whether the rows of this query are in use already. */
    public boolean has(RowQuery query) {
        return rowsByQuery.containsKey(query);
    }

    /** Removes one user. Rows without users are removed, and the result is true then. */
    public boolean release(SortedRows sortedRows) {
        return sortedRows.release() && rowsByQuery.remove(sortedRows.query(), sortedRows);
    }

    /** Sorts the rows again if necessary. */
    public void refresh(SortedRows sortedRows, long nowMillis) {
        sortedRows.refresh(market, sorter, nowMillis, sortMillis);
    }

    /** The number of distinct queries in use. */
    public int size() {
        return rowsByQuery.size();
    }
}
