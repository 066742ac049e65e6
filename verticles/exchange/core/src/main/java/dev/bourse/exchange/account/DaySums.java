package dev.bourse.exchange.account;

import dev.bourse.exchange.protocol.TransferType;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The amounts of transfers that were approved without an operator today, for each account or firm, asset and direction.
 * A day is a day in UTC by the time of the log, because transfers do not follow the calendar of a market, and no
 * command can end it early. Times are in microseconds. Not thread-safe.
 */
public final class DaySums {
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final int DAY = 1;
    private static final int DEPOSITS = 2;
    private static final int WITHDRAWALS = 3;

    private final KeyedRecords records = new KeyedRecords(WITHDRAWALS + 1);

    /** Returns the sum of the day that contains the time. */
    public long sum(int ownerId, int assetId, TransferType type, long time) {
        int record = records.find(key(ownerId, assetId));
        return record >= 0 && records.get(record, DAY) == time / DAY_MICROS ? records.get(record, field(type)) : 0;
    }

    /**
     * Adds an amount to the day that contains the time, or subtracts it if it is negative. Past days are not changed,
     * so that cancelling yesterday's transfer does not raise today's allowance.
     */
    public void add(int ownerId, int assetId, TransferType type, long time, long amount) {
        int record = records.findOrAdd(key(ownerId, assetId));
        long day = time / DAY_MICROS;
        if (day > records.get(record, DAY)) {
            records.set(record, DAY, day);
            records.set(record, DEPOSITS, 0);
            records.set(record, WITHDRAWALS, 0);
        }
        if (day == records.get(record, DAY)) {
            records.add(record, field(type), amount);
        }
    }

    /** Saves or loads all sums. */
    public void transfer(Snapshot snapshot) {
        records.transfer(snapshot);
    }

    private static long key(int ownerId, int assetId) {
        return ((long) ownerId << Integer.SIZE) | assetId;
    }

    private static int field(TransferType type) {
        return type == TransferType.DEPOSIT ? DEPOSITS : WITHDRAWALS;
    }
}
