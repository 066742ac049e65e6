package dev.bourse.classification.evaluation;

import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import java.time.Duration;
import java.time.Instant;

/** The phase of the trading day at any time. Fast if the times are nearly in order. Used by one thread. */
final class MarketPhase {
    private final TradingCalendar calendar;
    private long from = Long.MAX_VALUE;
    private long until = Long.MIN_VALUE;
    private DayPhase phase = DayPhase.CLOSED;

    MarketPhase(TradingCalendar calendar) {
        this.calendar = calendar;
    }

    /** @param time milliseconds since 1970 */
    DayPhase at(long time) {
        if (time < from || time >= until) {
            Instant moment = Instant.ofEpochMilli(time);
            Transition last = calendar.at(moment);
            phase = last.phase();
            from = last.time().toEpochMilli();
            // Every date ends, so there is a transition within two days.
            until = calendar.between(moment, moment.plus(Duration.ofDays(2)))
                    .getFirst()
                    .time()
                    .toEpochMilli();
        }
        return phase;
    }
}
