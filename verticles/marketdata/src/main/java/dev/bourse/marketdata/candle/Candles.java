package dev.bourse.marketdata.candle;

import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Map;

/** The candles of one instrument, in one ring for each period. One thread. */
public final class Candles {
    /** Default number of candles in memory for each period, which covers 16 minutes to 10 years. */
    public static final Map<Period, Integer> CAPACITIES = Map.of(
            Period.SECOND, 960,
            Period.MINUTE, 960,
            Period.FIVE_MINUTES, 576,
            Period.HOUR, 336,
            Period.DAY, 366,
            Period.WEEK, 156,
            Period.MONTH, 120);

    private static final Period[] PERIODS = Period.values();

    private final CandleRing[] rings = new CandleRing[PERIODS.length];
    private long nextEnd = Long.MAX_VALUE;

    public Candles(Map<Period, Integer> capacities, TradingCalendar calendar) {
        for (Period period : PERIODS) {
            int capacity = capacities.getOrDefault(period, 2);
            rings[period.ordinal()] = new CandleRing(period, capacity, calendar);
        }
    }

    public CandleRing ring(Period period) {
        return rings[period.ordinal()];
    }

    /** Adds a trade. Candles whose periods have ended by then are completed. */
    public void trade(long timeMicros, long price, long quantity) {
        advance(timeMicros);
        for (CandleRing ring : rings) {
            ring.add(timeMicros, price, quantity);
        }
        nextEnd = rings[0].end();
    }

    /** Saves or loads the candles of all periods. */
    public void transfer(Snapshot snapshot) {
        nextEnd = snapshot.number("next end", nextEnd);
        for (CandleRing ring : rings) {
            ring.transfer(snapshot);
        }
    }

    /** Completes the candles whose periods have ended by the given time. */
    public void advance(long timeMicros) {
        if (timeMicros < nextEnd) {
            return;
        }
        nextEnd = Long.MAX_VALUE;
        for (CandleRing ring : rings) {
            if (ring.isDue(timeMicros)) {
                ring.complete();
            } else if (ring.isInProgress()) {
                nextEnd = Math.min(nextEnd, ring.end());
            }
        }
    }
}
