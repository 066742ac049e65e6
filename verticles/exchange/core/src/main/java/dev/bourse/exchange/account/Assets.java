package dev.bourse.exchange.account;

import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The assets that accounts own and instruments trade. Each asset has a symbol of 16 ASCII characters in two longs, the
 * decimals of its smallest unit, a limit for approvals, and a total. The total is the sum of deposits minus
 * withdrawals, which equals the sum of all balances. Not thread-safe.
 */
public final class Assets {
    /** Maximum asset number. */
    public static final int MAX_ASSET_ID = 65_535;
    /** Maximum number of decimals of an asset. */
    public static final int MAX_DECIMALS = 18;

    private static final int DECIMALS = 1;
    private static final int TOTAL = 2;
    private static final int SYMBOL = 3;
    private static final int APPROVAL_LIMIT = 5;
    private static final int STRIDE = 6;

    private final KeyedRecords records = new KeyedRecords(STRIDE);

    /** Returns whether the asset exists. */
    public boolean exists(int assetId) {
        return records.find(assetId) >= 0;
    }

    /** Returns the lowest number from {@code first} on that no asset has. */
    public int freeId(int first) {
        int id = first;
        while (exists(id)) {
            id++;
        }
        return id;
    }

    /** Returns why an asset with this number and symbol cannot be added, or {@link RejectReason#NULL_VAL} if it can. */
    public RejectReason checkNew(int assetId, int decimals, long symbolFirst, long symbolLast) {
        if (assetId < 1 || assetId > MAX_ASSET_ID) {
            return RejectReason.ASSET_ID_OUT_OF_RANGE;
        }
        if (exists(assetId) || hasSymbol(symbolFirst, symbolLast)) {
            return RejectReason.ASSET_EXISTS;
        }
        return decimals < 0 || decimals > MAX_DECIMALS ? RejectReason.INVALID_DECIMALS : RejectReason.NULL_VAL;
    }

    /** Returns whether an asset has this symbol. */
    public boolean hasSymbol(long first, long last) {
        for (int index = 0; index < count(); index++) {
            if (records.get(index, SYMBOL) == first && records.get(index, SYMBOL + 1) == last) {
                return true;
            }
        }
        return false;
    }

    /** Adds an asset. */
    public void add(int assetId, int decimals, long symbolFirst, long symbolLast) {
        int record = records.findOrAdd(assetId);
        records.set(record, DECIMALS, decimals);
        records.set(record, SYMBOL, symbolFirst);
        records.set(record, SYMBOL + 1, symbolLast);
    }

    /** Renames an asset. */
    public void setSymbol(int assetId, long symbolFirst, long symbolLast) {
        records.set(records.find(assetId), SYMBOL, symbolFirst);
        records.set(records.find(assetId), SYMBOL + 1, symbolLast);
    }

    /** Returns the number of assets. Their indexes start at 0, in the order in which they were added. */
    public int count() {
        return records.count();
    }

    /** Returns the number of the asset with this index. */
    public int assetId(int index) {
        return (int) records.get(index, 0);
    }

    /** Returns the decimals of an asset. Its smallest unit is 10 to the minus decimals. */
    public int decimals(int assetId) {
        return (int) records.get(records.find(assetId), DECIMALS);
    }

    /** Returns the first 8 characters of the symbol, with the first character in the lowest byte. */
    public long symbolFirst(int assetId) {
        return records.get(records.find(assetId), SYMBOL);
    }

    /** Returns the last 8 characters of the symbol. */
    public long symbolLast(int assetId) {
        return records.get(records.find(assetId), SYMBOL + 1);
    }

    /** Returns the deposits minus the withdrawals of an asset that exists. */
    public long total(int assetId) {
        return records.get(records.find(assetId), TOTAL);
    }

    /** Adds a deposit to the total, or a withdrawal as a negative amount. */
    public void addToTotal(int assetId, long amount) {
        records.add(records.find(assetId), TOTAL, amount);
    }

    /** Returns the day's sum up to which transfers are approved without an operator. */
    public long approvalLimit(int assetId) {
        return records.get(records.find(assetId), APPROVAL_LIMIT);
    }

    /** Sets the day's sum up to which transfers are approved without an operator. */
    public void setApprovalLimit(int assetId, long amount) {
        records.set(records.find(assetId), APPROVAL_LIMIT, amount);
    }

    /** Saves or loads all assets. */
    public void transfer(Snapshot snapshot) {
        records.transfer(snapshot);
    }
}
