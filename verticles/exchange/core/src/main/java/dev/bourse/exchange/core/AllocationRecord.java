package dev.bourse.exchange.core;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.protocol.AllocationState;

/** The terms and the state of one allocation. Reusable object. */
final class AllocationRecord {
    /** Number of the first output, plus the offset of the timeline. */
    long id;
    /** The block account. */
    int accountId;
    /** The account or firm that the command named. */
    int addresseeId;
    /** The addressee, until a firm books a give-up to one of its accounts. */
    int receiverId;

    int instrumentId;
    boolean buy;
    long lots;
    long value;
    long fee;
    AllocationState state = AllocationState.PENDING;

    /** Returns what the buyer pays or the seller gets, in quote units. */
    long money() {
        return buy ? value + fee : value - fee;
    }

    /** Returns the key of an account's unallocated trades of this instrument and side. */
    long tradesOf(int blockAccountId) {
        return BlockTrades.key(blockAccountId, instrumentId, buy);
    }
}
