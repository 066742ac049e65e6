package dev.bourse.adapter.data.trade;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.ExchangeListing;
import dev.bourse.market.instrument.Instrument;
import java.math.BigDecimal;
import java.util.Optional;

/**
 * Converts trades of a listed instrument to ticks. Prices in ticks are multiplied by {@code priceFactor}, quantities in
 * lots by {@code sizeFactor}.
 *
 * @param instrument id of the instrument in the analysis
 * @param extraDecimals decimals that prices have beyond those of that instrument, because the tick size was reduced
 * @param verdict {@link RecordVerdict#ACCEPTED}, or the reason to reject all trades
 */
record TradeScale(int instrument, long priceFactor, long sizeFactor, int extraDecimals, RecordVerdict verdict) {

    /**
     * The factors between the two instruments. Rejects all trades if there is no such instrument or it has too few
     * decimals.
     */
    static TradeScale of(ExchangeListing listed, Optional<Instrument> known, long output) {
        if (known.isEmpty()) {
            return rejecting(listed.draft().isPresent() ? RecordVerdict.UNKNOWN_SYMBOL : RecordVerdict.SYMBOL);
        }
        Instrument instrument = known.get();
        long size = factor(Optional.of(listed.lotSize()), instrument.sizeDecimals());
        Optional<BigDecimal> tick = listed.tickSize(output);
        boolean refined = listed.divisorAt(output) != listed.divisorAt(0);
        int extra = refined
                ? Math.clamp(tick.map(BigDecimal::scale).orElse(0), instrument.priceDecimals(), Decimals.MAX_DECIMALS)
                        - instrument.priceDecimals()
                : 0;
        long price = factor(tick, instrument.priceDecimals() + extra);
        if (price == 0 || size == 0) {
            return rejecting(price == 0 ? RecordVerdict.PRICE_SCALE : RecordVerdict.SIZE_SCALE);
        }
        return new TradeScale(instrument.id(), price, size, extra, RecordVerdict.ACCEPTED);
    }

    /** {@link RecordVerdict#ACCEPTED} if a trade can become a tick, otherwise the reason to reject it. */
    RecordVerdict check(long ticks, long lots) {
        if (verdict != RecordVerdict.ACCEPTED) {
            return verdict;
        }
        if (ticks < 1 || ticks > Instrument.MAX_PRICE / priceFactor) {
            return RecordVerdict.PRICE_RANGE;
        }
        return lots < 1 || lots > Instrument.MAX_SIZE / sizeFactor ? RecordVerdict.SIZE_RANGE : RecordVerdict.ACCEPTED;
    }

    private static TradeScale rejecting(RecordVerdict verdict) {
        return new TradeScale(-1, 1, 1, 0, verdict);
    }

    /** The step in units of this many decimals, 0 if it is not a whole number. */
    private static long factor(Optional<BigDecimal> step, int decimals) {
        try {
            return step.map(size -> size.movePointRight(decimals).longValueExact())
                    .orElse(0L);
        } catch (ArithmeticException notWhole) {
            return 0;
        }
    }
}
