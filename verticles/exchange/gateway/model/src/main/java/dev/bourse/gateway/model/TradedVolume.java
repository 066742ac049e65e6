package dev.bourse.gateway.model;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import java.util.List;

/** The traded lots of an instrument: their total, and what is usual in each quarter of an hour. Not thread-safe. */
public final class TradedVolume {
    /** The length of a part of the day. The first one starts at midnight UTC. */
    public static final long PART_MICROS = 15 * 60 * 1_000_000L;

    private static final int PARTS = 96;

    private final long[] usual = new long[PARTS];
    private long total;
    /** The quarter of an hour in which the newest trade took place, counted since 1970. */
    private long part;

    private long lotsOfPart;

    /** The lots since {@link ReadModel#since}. */
    public long total() {
        return total;
    }

    /** For each part of the day, a moving average over the days on which it had trades. */
    public List<Long> usual(long nowMicros) {
        long[] known = usual.clone();
        if (nowMicros / PART_MICROS > part) {
            endPart(known);
        }
        return Arrays.stream(known).boxed().toList();
    }

    void add(long timeMicros, long lots) {
        if (timeMicros / PART_MICROS != part) {
            endPart(usual);
            part = timeMicros / PART_MICROS;
            lotsOfPart = 0;
        }
        lotsOfPart += lots;
        total += lots;
    }

    /** The total stays, because running orders compare it with its earlier values. */
    void split(Adjustment split) {
        Arrays.setAll(usual, at -> split.quantity(usual[at]));
        lotsOfPart = split.quantity(lotsOfPart);
    }

    private void endPart(long[] averages) {
        int at = (int) (part % PARTS);
        averages[at] = averages[at] == 0 ? lotsOfPart : (3 * averages[at] + lotsOfPart) / 4;
    }

    void transfer(Snapshot snapshot) {
        total = snapshot.number("total", total);
        part = snapshot.number("part", part);
        lotsOfPart = snapshot.number("lots of part", lotsOfPart);
        snapshot.numbers("usual lots", usual, 0, PARTS);
    }
}
