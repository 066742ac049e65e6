package dev.bourse.exchange.sequencer;

import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** A clock that stands still until a test lets time pass or sets it. */
final class SettableClock implements Clock {
    static final Instant BEGIN = Instant.parse("2026-12-25T17:00:00Z");

    private long monotonic;
    private long offset = BEGIN.toEpochMilli() * 1_000_000;

    void pass(Duration time) {
        monotonic += time.toNanos();
    }

    void step(Duration by) {
        offset += by.toNanos();
    }

    Instant instant() {
        return Instant.EPOCH.plusNanos(nanos());
    }

    @Override
    public long nanos() {
        return monotonic + offset;
    }

    @Override
    public long monotonicNanos() {
        return monotonic;
    }
}
