package dev.bourse.simulator.replay;

import java.util.Locale;

/**
 * How closely a replay has followed its recording.
 *
 * @param ofVenue the trades that the venue has reported, or 0 if the recording cannot test the matching
 * @param reproduced those of them that the order book has made by itself, with the same orders, price and size
 * @param unscored trades that are as recorded but prove nothing, because the book was changed to fit them, or because
 *     the venue has not reported them
 * @param other further trades between recorded orders
 * @param withOwn trades of a recorded order with one that is not of the recording
 * @param refused recorded orders that the exchange has refused
 */
public record ReplayScore(long ofVenue, long reproduced, long unscored, long other, long withOwn, long refused) {
    /** The line for a report. */
    public String sentence() {
        String score = ofVenue == 0
                ? "No score, because the files contain no venue trades to compare the matching against."
                : String.format(Locale.ROOT, "Matching reproduced %,d of the venue's %,d trades.", reproduced, ofVenue);
        return score
                + (unscored == 0 ? "" : String.format(Locale.ROOT, " Replayed but not scored: %,d.", unscored))
                + (other == 0 ? "" : String.format(Locale.ROOT, " Other trades: %,d.", other))
                + (withOwn == 0 ? "" : String.format(Locale.ROOT, " Trades against your orders: %,d.", withOwn))
                + (refused == 0 ? "" : String.format(Locale.ROOT, " Orders rejected by the exchange: %,d.", refused));
    }
}
