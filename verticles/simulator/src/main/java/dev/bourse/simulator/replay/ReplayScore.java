package dev.bourse.simulator.replay;

import java.util.Locale;

/**
 * How closely a replay has followed its recording.
 *
 * @param recorded the recorded trades so far
 * @param reproduced those of them that the order book has made with the same orders, price and size
 * @param other further trades between recorded orders
 * @param withOwn trades of a recorded order with one that is not of the recording
 * @param refused recorded orders that the exchange has refused
 */
public record ReplayScore(long recorded, long reproduced, long other, long withOwn, long refused) {
    /** The line for a report. */
    public String sentence() {
        return String.format(
                        Locale.ROOT,
                        "%,d of %,d recorded trades were reproduced by matching. Other trades: %,d.",
                        reproduced,
                        recorded,
                        other)
                + (withOwn == 0 ? "" : String.format(Locale.ROOT, " Trades with own orders: %,d.", withOwn))
                + (refused == 0 ? "" : String.format(Locale.ROOT, " Orders that the exchange refused: %,d.", refused));
    }
}
