package dev.bourse.sandbox.market;

import dev.bourse.platform.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The clock of a sandbox's APIs, which is the one that their clients have. Usually that is the wall clock. A crash test
 * can share another one with its program and the market, which runs faster or jumps ahead. Timeouts stay on the wall
 * clock even then, because the machine is no faster. Thread-safe.
 */
public final class SandboxClock implements Clock {
    private final Clock wall;
    private volatile @Nullable Course course;
    private volatile LongConsumer signatures = _ -> {};
    private volatile Runnable jumped = () -> {};

    /** A shared clock showed {@code micros} at {@code wallMicros}, and at the monotonic time {@code wallNanos}. */
    private record Course(long micros, long wallMicros, long wallNanos, double speed, List<Jump> jumps) {}

    private record Jump(long from, long to) {}

    public SandboxClock(Clock wall) {
        this.wall = wall;
    }

    /** Leaves the wall clock, and runs on from a time. */
    public void share(long micros, double speed) {
        course = new Course(micros, wall.micros(), wall.monotonicNanos(), speed, new CopyOnWriteArrayList<>());
    }

    /** Returns to the wall clock, and forgets the listeners. */
    public void reset() {
        course = null;
        signatures = _ -> {};
        jumped = () -> {};
    }

    public boolean isShared() {
        return course != null;
    }

    /** Its seconds in one of the wall clock. */
    public double speed() {
        Course present = course;
        return present == null ? 1 : present.speed();
    }

    /** Sets who is told of each jump, on the market's thread. */
    public void onJump(Runnable listener) {
        jumped = listener;
    }

    /** Sets who gets the timestamp of each signed request, in milliseconds and on an event loop. */
    public void onSigned(LongConsumer listener) {
        signatures = listener;
    }

    /** Notes that a request with this timestamp has arrived. */
    public void signed(long millis) {
        signatures.accept(millis);
    }

    /** Sets a shared clock ahead. A time that has passed changes nothing. */
    public void jumpTo(long micros) {
        Course present = course;
        long now = micros();
        if (present != null && micros > now) {
            present.jumps().add(new Jump(now, micros));
            jumped.run();
        }
    }

    /** The time that belongs to one of the wall clock, with all jumps so far. */
    public long microsAt(long wallMicros) {
        Course present = course;
        if (present == null) {
            return wallMicros;
        }
        long skipped = present.jumps().stream()
                .mapToLong(jump -> jump.to() - jump.from())
                .sum();
        return present.micros() + (long) ((wallMicros - present.wallMicros()) * present.speed()) + skipped;
    }

    @Override
    public long nanos() {
        return microsAt(wall.micros()) * 1_000;
    }

    @Override
    public long monotonicNanos() {
        return wall.monotonicNanos();
    }

    @Override
    public long pacedNanos() {
        Course present = course;
        long now = wall.monotonicNanos();
        return present == null ? now : present.wallNanos() + (long) ((now - present.wallNanos()) * present.speed());
    }

    /** A jump does not age a request. Its middle divides, since clients that adjust to the server are a little off. */
    @Override
    public long ageMillis(long timestampMillis, long nowMillis) {
        Course present = course;
        if (present == null) {
            return nowMillis - timestampMillis;
        }
        long skipped = present.jumps().stream()
                .filter(jump -> timestampMillis < (jump.from() + jump.to()) / 2_000)
                .filter(jump -> nowMillis >= jump.to() / 1_000)
                .mapToLong(jump -> jump.to() - jump.from())
                .sum();
        return (long) ((nowMillis - timestampMillis - skipped / 1_000) / present.speed());
    }
}
