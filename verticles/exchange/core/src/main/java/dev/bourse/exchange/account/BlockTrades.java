package dev.bourse.exchange.account;

import dev.bourse.market.snapshot.Snapshot;
import java.util.function.LongUnaryOperator;

/**
 * The sums of the trades that block accounts have not allocated yet, by account, instrument and side. Not thread-safe.
 */
public final class BlockTrades {
    private static final int KEY = 0;
    private static final int LOTS = 1;
    private static final int VALUE = 2;
    private static final int FEE = 3;

    private final KeyedRecords records = new KeyedRecords(FEE + 1);

    /** Creates an empty table. */
    public BlockTrades() {}

    /** Returns the key of a sum, which the other methods take. */
    public static long key(int accountId, int instrumentId, boolean buy) {
        return ((long) accountId << Integer.SIZE) | ((long) instrumentId << 1) | (buy ? 1 : 0);
    }

    /**
     * Adds trades, or removes them if the numbers are negative. Trades that would raise a sum above {@link Money#MAX}
     * are left out, and stay with the account.
     */
    public void add(long key, long lots, long value, long fee) {
        int sum = records.findOrAdd(key);
        if (value <= Money.MAX - records.get(sum, VALUE) - records.get(sum, FEE) - fee) {
            records.add(sum, LOTS, lots);
            records.add(sum, VALUE, value);
            records.add(sum, FEE, fee);
        }
    }

    /**
     * Converts the lots of an instrument after a split. A sum of less than one lot is cleared and cannot be allocated.
     */
    public void split(int instrumentId, LongUnaryOperator newLots) {
        for (int sum = 0; sum < count(); sum++) {
            if ((int) records.get(sum, KEY) >>> 1 == instrumentId) {
                records.set(sum, LOTS, newLots.applyAsLong(records.get(sum, LOTS)));
                if (records.get(sum, LOTS) == 0) {
                    records.set(sum, VALUE, 0);
                    records.set(sum, FEE, 0);
                }
            }
        }
    }

    /** Returns the quantity in lots. */
    public long lots(long key) {
        return get(key, LOTS);
    }

    /** Returns the value in quote units, without fee. */
    public long value(long key) {
        return get(key, VALUE);
    }

    /** Returns the fee in quote units. */
    public long fee(long key) {
        return get(key, FEE);
    }

    /** Returns the number of sums, including empty ones. */
    public int count() {
        return records.count();
    }

    /** Adds all sums of another table. */
    public void addAll(BlockTrades other) {
        for (int sum = 0; sum < other.count(); sum++) {
            long key = other.records.get(sum, KEY);
            add(key, other.lots(key), other.value(key), other.fee(key));
        }
    }

    /** Saves or loads all sums. */
    public void transfer(Snapshot snapshot) {
        records.transfer(snapshot);
    }

    private long get(long key, int field) {
        int sum = records.find(key);
        return sum < 0 ? 0 : records.get(sum, field);
    }
}
