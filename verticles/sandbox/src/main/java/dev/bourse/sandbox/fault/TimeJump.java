package dev.bourse.sandbox.fault;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.crowd.DayShape;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
        return Stream.iterate(DayShape.next(calendar, now), day -> DayShape.next(calendar, day.close()))
                .limit(DAYS_AHEAD)
                .flatMap(day -> {
                    long open = DayShape.next(calendar, day.close()).open();
                    long closed = open - day.close();
                    // An opening auction may end late.
                    return closed > 0 && (closed >= WEEKEND) == (kind == FaultKind.WEEKEND)
                            ? Stream.of(new TimeJump(day.open(), day.close(), open - closed / 2, open + MINUTE))
                            : Stream.empty();
                })
                .findFirst();
    }

    /** When a market begins in which this jump is to be short, and is not reached within a minute at this speed. */
    public long start(double speed) {
        return Math.min(event, Math.max(session + MINUTE, event - Math.max(OUTAGE, (long) (speed * MINUTE))));
    }
}
