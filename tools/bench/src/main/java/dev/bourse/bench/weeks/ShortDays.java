package dev.bourse.bench.weeks;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.time.Clock;
import dev.bourse.standalone.StandaloneApplication;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A clock that runs through the minutes around each midnight UTC, and skips the rest of the day. Its monotonic time is
 * the machine's, so timeouts and rates stay as they are.
 */
final class ShortDays implements Clock {
    private static final long DAY_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Clock real;
    private final long dayNanos;
    private final long began;
    private final long firstMidnight;

    ShortDays(Clock real, Duration day) {
        this.real = real;
        dayNanos = day.toNanos();
        began = real.monotonicNanos();
        // A monotonic clock starts at the time of day.
        firstMidnight = Math.ceilDiv(began + dayNanos, DAY_NANOS) * DAY_NANOS;
    }

    /** Runs all groups on this clock. The arguments are the seconds of a day, and settings. */
    public static void main(String[] arguments) {
        Clock clock = new ShortDays(Clock.SYSTEM, Duration.ofSeconds(Long.parseLong(arguments[0])));
        int code = Application.start(
                List.of(arguments).subList(1, arguments.length), clock, StandaloneApplication.groups());
        if (code != Application.RUNNING) {
            System.exit(code);
        }
    }

    @Override
    public long nanos() {
        long passed = real.monotonicNanos() - began;
        return firstMidnight + passed / dayNanos * DAY_NANOS + passed % dayNanos - dayNanos / 2;
    }

    @Override
    public long monotonicNanos() {
        return real.monotonicNanos();
    }

    /** The skipped time counts, so that old records are deleted. */
    @Override
    public long retentionMillis() {
        return millis();
    }
}
