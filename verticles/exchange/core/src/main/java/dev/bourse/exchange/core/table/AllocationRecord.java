package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.protocol.AllocationState;

/** The terms and the state of one allocation. Reusable object. */
public final class AllocationRecord {
    /** Number of the first output, plus the offset of the timeline. */
    public long id;
    /** The block account. */
    public int accountId;
    /** The account or firm that the command named. */
    public int addresseeId;
    /** The receiver. It equals the addressee until a firm books a give-up to one of its accounts. */
    public int receiverId;

    public int instrumentId;
    public boolean buy;
    public long lots;
    public long value;
    public long fee;
    public AllocationState state = AllocationState.PENDING;

    /** Returns what the buyer pays or the seller gets, in quote units. */
    public long money() {
        return buy ? value + fee : value - fee;
    }

    /** Returns the key of an account's unallocated trades of this instrument and side. */
    public long tradesOf(int blockAccountId) {
        return BlockTrades.key(blockAccountId, instrumentId, buy);
    }
}
