package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.AllocationChangedDecoder;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.Side;

/**
 * Trades that a block account passes on.
 *
 * @param id number of the first output, plus the offset of the timeline
 * @param reference the reference that the block account chose
 * @param account the block account
 * @param receiver the receiving account, or the firm of a give-up that is not booked
 * @param portion the trades
 * @param state the current state
 */
public record Allocation(long id, String reference, int account, int receiver, Portion portion, AllocationState state) {
    /** A part of the trades of an instrument and side. Value and fee are in quote units. */
    public record Portion(int instrument, boolean buy, long lots, long value, long fee) {}

    /** Copies an output. */
    public static Allocation of(AllocationChangedDecoder event) {
        return new Allocation(
                event.allocationId(),
                event.reference(),
                event.accountId(),
                event.receiverId(),
                new Portion(
                        event.instrumentId(), event.side() == Side.BUY, event.quantity(), event.value(), event.fee()),
                event.state());
    }
}
