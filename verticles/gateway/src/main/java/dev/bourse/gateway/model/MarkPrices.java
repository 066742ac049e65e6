package dev.bourse.gateway.model;

import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;

/**
 * The prices at which the positions in an instrument are valued. Each is the value of one lot in smallest units of the
 * quote asset, and 0 before the first trade. Not thread-safe.
 */
final class MarkPrices {
    long first;
    long last;
    /** The last price of the day before, or the first price if there was none. */
    long previousClose;
    /** The number of trading days that have ended. */
    long day;

    void trade(long price) {
        if (first == 0) {
            first = price;
            previousClose = price;
        }
        last = price;
    }

    void endDay() {
        previousClose = last;
        day++;
    }

    void save(StateWriter out) {
        out.putLong(first);
        out.putLong(last);
        out.putLong(previousClose);
        out.putLong(day);
    }

    void load(StateReader in) {
        first = in.getLong();
        last = in.getLong();
        previousClose = in.getLong();
        day = in.getLong();
    }
}
