package dev.bourse.sandbox.fault;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.crowd.DayShape;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Where a fault moves the clock. Times are microseconds since 1970.
 *
 * @param session the opening of the session in which it happens
 * @param event the time of what the fault is named for
 * @param during where the clock stands for the fault's duration
 * @param after where it goes then
 */
public record TimeJump(long session, long event, long during, long after) {
    private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);
    private static final long DAY = TimeUnit.DAYS.toMicros(1);
    private static final long OUTAGE = 10 * MINUTE;
    private static final long WEEKEND = 2 * DAY;
    private static final int DAYS_AHEAD = 21;
    private static final int SESSIONS_OF_A_YEAR = 260;

    /** Many programs place no new orders in the last minutes of a session. */
    private static final long BEFORE_CLOSE = 60 * MINUTE;

    /** The next jump of a kind that {@linkplain FaultKind#movesClock moves the clock}, if the calendar has one. */
    public static Optional<TimeJump> next(FaultKind kind, TradingCalendar calendar, long now) {
        if (kind == FaultKind.OUTAGE) {
            return Optional.of(new TimeJump(now, now, now + OUTAGE, now + OUTAGE));
        }
        if (kind == FaultKind.MIDNIGHT) {
            return LongStream.rangeClosed(1, DAYS_AHEAD)
                    .map(days -> (now / DAY + days) * DAY)
                    .filter(midnight -> DayShape.next(calendar, midnight).open() <= midnight)
                    .mapToObj(midnight ->
                            new TimeJump(DayShape.next(calendar, midnight - 1).open(), midnight, midnight, midnight))
                    .findFirst();
        }
        List<DayShape> days = Stream.iterate(DayShape.next(calendar, now), day -> DayShape.next(calendar, day.close()))
                .limit(kind == FaultKind.EARLY_CLOSE ? SESSIONS_OF_A_YEAR : DAYS_AHEAD)
                .toList();
        return IntStream.range(1, days.size())
                .mapToObj(next -> between(kind, days.get(next - 1), days.get(next)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<TimeJump> between(FaultKind kind, DayShape day, DayShape next) {
        long closed = next.open() - day.close();
        // A change of the clocks makes a session an hour shorter.
        boolean early = next.close() - next.open() - (day.close() - day.open()) > BEFORE_CLOSE;
        boolean suits = kind == FaultKind.EARLY_CLOSE ? early : (closed >= WEEKEND) == (kind == FaultKind.WEEKEND);
        // After an early close, a program that knows only the usual hours takes the market for open.
        long during = kind == FaultKind.EARLY_CLOSE ? day.close() + OUTAGE : next.open() - closed / 2;
        // An opening auction may end late.
        return Optional.of(new TimeJump(day.open(), day.close(), during, next.open() + MINUTE))
                .filter(_ -> closed > 0 && suits);
    }

    /** When a market begins in which this jump is to be short, and is not reached within a minute at this speed. */
    public long start(double speed) {
        long lead = after > during ? BEFORE_CLOSE : OUTAGE;
        return Math.min(event, Math.max(session + MINUTE, event - Math.max(lead, (long) (speed * MINUTE))));
    }
}
