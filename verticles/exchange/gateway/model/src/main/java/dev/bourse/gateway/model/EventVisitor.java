package dev.bourse.gateway.model;

import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Receives stored events without an object for each, for a protocol that must not allocate. The arguments are those of
 * {@link AccountEvent} and {@link BalanceEvent}. Orders and executions are valid only during the call.
 */
public interface EventVisitor {
    /** An order was accepted. */
    void onAccepted(long sequence, long timeMicros, Order order, boolean suspended);

    /** An order traded. */
    void onExecuted(long sequence, long timeMicros, Order order, Execution execution, Liquidity liquidity);

    /** The open quantity of an order, in lots, was cancelled. */
    void onCancelled(long sequence, long timeMicros, Order order, long quantity, CancelReason reason);

    /** Any other event of an order. */
    void onOther(AccountEvent event);

    /** Precedes the balances and the margin status that one output has changed. */
    void onBalances(long sequence, long timeMicros, int account, BalanceEvent.Cause cause);

    /**
     * A balance after the change, in the asset's smallest units.
     *
     * @param last whether nothing else follows for this sequence
     */
    void onBalance(Asset asset, long available, long held, boolean last);

    /** The margin status after the change. */
    void onMargin(MarginStatus margin);

    /** The numbers of an {@link AccountEvent.Executed}. */
    final class Execution {
        private final long[] numbers = new long[OrderEventRows.EXECUTION_NUMBERS];

        Execution load(Snapshot row) {
            row.numbers("execution", numbers, 0, numbers.length);
            return this;
        }

        /** The ID of the match. */
        public long match() {
            return numbers[1];
        }

        /** In ticks. */
        public long price() {
            return numbers[2];
        }

        /** In lots. */
        public long quantity() {
            return numbers[3];
        }

        /** In quote units, without the fee. */
        public long value() {
            return numbers[4];
        }

        /** In quote units. */
        public long fee() {
            return numbers[5];
        }

        /** In base units. */
        public long baseFee() {
            return numbers[6];
        }

        /** The lots that stay open. */
        public long remaining() {
            return numbers[7];
        }
    }
}
