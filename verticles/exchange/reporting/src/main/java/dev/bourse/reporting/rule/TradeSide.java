package dev.bourse.reporting.rule;

import dev.bourse.exchange.protocol.AllocatedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Side;

/**
 * What one side of an execution or an allocation does to the holdings of its account. The stored and the live reports
 * both settle with it, so that they agree.
 *
 * @param value in the smallest units of the quote asset, like the fee
 * @param baseFee the fee in the smallest units of the base asset
 */
public record TradeSide(int account, int instrument, boolean buy, long lots, long value, long fee, long baseFee) {
    /** Copies an output. */
    public static TradeSide of(ExecutedDecoder event) {
        boolean buy = event.side() == Side.BUY;
        return new TradeSide(
                event.accountId(),
                event.instrumentId(),
                buy,
                event.quantity(),
                event.value(),
                event.fee(),
                event.baseFee());
    }

    /** Copies an output. */
    public static TradeSide of(AllocatedDecoder event) {
        boolean buy = event.side() == Side.BUY;
        return new TradeSide(
                event.accountId(), event.instrumentId(), buy, event.quantity(), event.value(), event.fee(), 0);
    }

    /** The change of the base asset, in its smallest units and after the fee. */
    public long baseChange(long lotBaseUnits) {
        return Math.multiplyExact(buy ? lots : -lots, lotBaseUnits) - baseFee;
    }

    /** The change of the quote asset, after the fee. */
    public long quoteChange() {
        return (buy ? -value : value) - fee;
    }
}
