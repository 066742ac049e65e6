package dev.bourse.simulator.crowd;

import dev.bourse.market.calendar.TradingCalendar;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Something that happens at a set time.
 *
 * @param day the trading day, from 1
 * @param at the time after that day's opening, or after the start if the market is already open then
 * @param length how long a crash, a squeeze or a halt lasts
 * @param percent the change of value: the fall of a crash, the rise of a squeeze, or the signed move after news
 * @param symbols the stocks that it hits, none for all
 * @param headline the text of the news, empty for a usual one
 */
public record ScenarioEvent(
        Kind kind, int day, Duration at, Duration length, double percent, List<String> symbols, String headline) {
    /** What happens. */
    public enum Kind {
        /** Values fall for good, while large traders sell and market makers quote less. */
        CRASH,
        /** Prices rise while large traders have to buy. Then they lose two thirds of the rise in the same time. */
        SQUEEZE,
        /** Trading stops, and begins again with an auction. */
        HALT,
        /** A headline moves values at once. */
        NEWS,
        /** Quarterly results move values at once. */
        EARNINGS
    }

    /** Copies the list. */
    public ScenarioEvent {
        symbols = List.copyOf(symbols);
    }

    /** The time of the event in a market that starts at {@code origin}. Both are microseconds since 1970. */
    public long begin(TradingCalendar calendar, long origin) {
        DayShape date = DayShape.next(calendar, origin);
        for (int number = 1; number < day; number++) {
            date = DayShape.next(calendar, date.end());
        }
        return Math.max(origin, date.open()) + TimeUnit.MICROSECONDS.convert(at);
    }
}
