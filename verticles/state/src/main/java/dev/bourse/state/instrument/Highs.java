package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * Computes how long ago a price was last as high as a new one. It keeps only the highs of minutes that no later price
 * has exceeded, so they decrease from the oldest to the newest. Negated prices give the lows. Used by one thread.
 */
final class Highs {
    private static final int MAX_MINUTES = 64;

    /** Pairs of a minute since 1970 and its high. */
    private long[] pairs = {};

    private int length;
    /** All prices after this minute are known. */
    private long knownAfter;

    /** Forgets all prices. The next price belongs to this minute. */
    void begin(long minute) {
        length = 0;
        knownAfter = minute;
    }

    /**
     * Adds a price of the newest minute. Returns the number of whole minutes before it in which all prices were lower,
     * or 0 if the price does not exceed the most recent high.
     */
    long add(long minute, long price) {
        if (length > 0 && pairs[length - 2] == minute && pairs[length - 1] >= price) {
            return 0;
        }
        boolean passes = length > 0 && pairs[length - 1] < price;
        while (length > 0 && pairs[length - 1] < price) {
            length -= 2;
        }
        long asHigh = length == 0 ? knownAfter : pairs[length - 2];
        makeRoom();
        pairs[length++] = minute;
        pairs[length++] = price;
        return passes ? Math.max(0, minute - asHigh - 1) : 0;
    }

    private void makeRoom() {
        if (length == 2 * MAX_MINUTES) {
            knownAfter = pairs[0];
            length -= 2;
            System.arraycopy(pairs, 2, pairs, 0, length);
        } else if (length == pairs.length) {
            pairs = Arrays.copyOf(pairs, length + 8);
        }
    }

    /** Multiplies all prices. */
    void adjust(Ratio prices) {
        for (int at = 1; at < length; at += 2) {
            pairs[at] = prices.times(pairs[at]);
        }
    }

    void transfer(Snapshot snapshot) {
        knownAfter = snapshot.number("known after", knownAfter);
        length = snapshot.count("minutes and highs", length);
        if (snapshot.isLoading()) {
            pairs = new long[length];
        }
        for (int at = 0; at < length; at++) {
            pairs[at] = snapshot.number("minute or high", pairs[at]);
        }
    }
}
