package dev.bourse.gateway.model;

import dev.bourse.market.snapshot.Snapshot;

/**
 * The prices at which the positions in an instrument are valued. Each is the value of one lot in smallest units of the
 * quote asset times the tick divisor, and 0 before the first trade. Not thread-safe.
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

    void refine(long factor) {
        first *= factor;
        last *= factor;
        previousClose *= factor;
    }

    void endDay() {
        previousClose = last;
        day++;
    }

    void transfer(Snapshot snapshot) {
        first = snapshot.number("first", first);
        last = snapshot.number("last", last);
        previousClose = snapshot.number("previous close", previousClose);
        day = snapshot.number("day", day);
    }
}
