package dev.bourse.state.instrument;

import dev.bourse.market.bar.Split;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickFlags;
import java.time.Duration;

/**
 * Applies history that was imported after an instrument's live ticks began. The seeds build a separate state, from
 * which the live state takes the bars, the previous close and the usual volume that it lacks.
 */
public final class Backfill {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private Backfill() {}

    /**
     * Applies one instrument's seeds, which are the ticks {@code [from, to)}. Dates after its latest live tick simply
     * continue its state.
     *
     * @return whether the state still ends with a live tick
     */
    public static boolean apply(InstrumentState live, TickBatch seeds, int from, int to) {
        long latest = live.newestTime();
        long dateEnd = live.sessionEnd();
        InstrumentState past = live.emptyCopy();
        Split split = live.lastSplit().orElse(null);
        int next = from;
        for (; next < to && seeds.time(next) <= latest; next++) {
            if (split != null && seeds.time(next) >= split.time() / 1_000 && TickFlags.isTrade(seeds.flags(next))) {
                int decimals = live.instrument().priceDecimals() + TickFlags.extraPriceDecimals(seeds.flags(next));
                applyIfMissing(split, past, seeds.price(next) / StrictMath.pow(10, decimals));
                split = null;
            }
            past.applyUnsequenced(seeds.time(next), seeds.price(next), seeds.size(next), seeds.flags(next));
        }
        if (split != null) {
            applyIfMissing(split, past, live.approximatePrice());
        }
        if (past.hasTicks()) {
            live.adopt(past);
        }
        for (; next < to; next++) {
            if (seeds.time(next) >= dateEnd) {
                live.applyUnsequenced(seeds.time(next), seeds.price(next), seeds.size(next), seeds.flags(next));
            }
        }
        return live.hasTicks() && live.newestTime() == latest;
    }

    /**
     * Applies a split of the live feed, unless the history has it, or the prices around it show that it is adjusted.
     */
    private static void applyIfMissing(Split split, InstrumentState past, double priceAfter) {
        long time = split.time() / 1_000;
        double move = StrictMath.log(past.approximatePrice() / priceAfter);
        double expected = StrictMath.log((double) split.newShares() / (double) split.oldShares());
        if (!past.hasSplitSince(time - DAY) && Math.abs(move - expected) < Math.abs(move)) {
            past.applyUnsequenced(time, split.newShares(), split.oldShares(), TickFlags.SPLIT | TickFlags.SEED);
        }
    }
}
