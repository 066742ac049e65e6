package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.CheckedText;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the evidence on whether a jump of the machine's clock is true. It notices when the machine has slept, and
 * notes the exchange's time with the {@link Uptime} in the node's file {@code clock}, by which the next start checks
 * the clock. Methods block. Not thread-safe.
 */
final class ClockWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
    private static final String KIND = "bourse-clock";
    private static final Uptime UNKNOWN = new Uptime("unknown", 0);
    private static final long SLEEP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long NOTE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long NOTICED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path file;
    private final Clock clock;
    private final ExchangeClock exchange;
    private final Supplier<Optional<Uptime>> uptimes;
    private long checkedUptime;
    private long checkedAt;
    private long notedAt;
    private long notedSkew;
    private State state = State.AGREES;

    private enum State {
        AGREES,
        DIFFERS,
        REFUSED
    }

    private record Note(Uptime uptime, long nanos) {}

    ClockWatch(Path directory, Clock clock, ExchangeClock exchange, Supplier<Optional<Uptime>> uptimes) {
        file = directory.resolve("clock");
        this.clock = clock;
        this.exchange = exchange;
        this.uptimes = uptimes;
        checkedUptime = uptimes.get().orElse(UNKNOWN).nanos();
        checkedAt = clock.monotonicNanos();
        notedAt = checkedAt - NOTE_NANOS;
    }

    /**
     * Checks the clock before the node starts. A clock that is behind does no harm, since the time goes on from the
     * log.
     *
     * @throws StartFailure if the clock is further ahead than the time that can have passed
     */
    void checkStart(ClockOptions options) {
        long wall = clock.nanos();
        Optional<Note> noted = read();
        if (noted.isEmpty() || options.confirms(wall)) {
            return;
        }
        Note note = noted.get();
        Optional<Long> passed = uptimes.get()
                .filter(now -> now.boot().equals(note.uptime().boot()))
                .map(now -> now.nanos() - note.uptime().nanos())
                .filter(nanos -> nanos >= 0);
        long allowed = passed.map(nanos -> nanos + ExchangeClock.TOLERANCE_NANOS)
                .orElse(options.maxDowntime().toNanos());
        if (wall - note.nanos() > allowed) {
            throw new StartFailure("the clock shows " + instant(wall) + ", which is " + text(wall - note.nanos())
                    + " after the exchange's last recorded time, but "
                    + passed.map(nanos -> "only " + text(nanos) + " have passed on this machine")
                            .orElse("exchange.max-downtime is " + text(allowed))
                    + ". Correct the clock. If it is already correct, start with --" + confirmation(wall));
        }
    }

    /** Call this after a start or a repair. No checks run during those, so they would otherwise look like a sleep. */
    void resume() {
        long now = clock.monotonicNanos();
        checkedUptime += now - checkedAt;
        checkedAt = now;
    }

    /**
     * Call it about once a second.
     *
     * @param serving whether the node has applied its journal, so that it knows the exchange's time
     */
    void check(boolean serving) {
        Optional<Uptime> uptime = uptimes.get();
        long running = uptime.orElse(UNKNOWN).nanos();
        // Without an uptime, a sleep looks like any other jump forward.
        if (uptime.isEmpty() || running - checkedUptime >= SLEEP_NANOS) {
            exchange.onWake();
        }
        checkedUptime = running;
        checkedAt = clock.monotonicNanos();
        if (serving) {
            long skew = exchange.skewNanos();
            report(skew);
            if (clock.monotonicNanos() - notedAt >= NOTE_NANOS || Math.abs(skew - notedSkew) > NOTICED_NANOS) {
                notedAt = clock.monotonicNanos();
                notedSkew = skew;
                write(new Note(uptime.orElse(UNKNOWN), exchange.time() * 1_000));
            }
        }
    }

    private void report(long skew) {
        long noticed = state == State.AGREES ? NOTICED_NANOS : NOTICED_NANOS / 2;
        State next = exchange.isRefusing() ? State.REFUSED : Math.abs(skew) > noticed ? State.DIFFERS : State.AGREES;
        if (next == state) {
            return;
        }
        state = next;
        String difference = text(Math.abs(skew)) + (skew > 0 ? " ahead of" : " behind");
        switch (next) {
            case AGREES -> LOG.info("the clock is back in sync with the exchange's time");
            case DIFFERS -> LOG.warn("the clock is {} the exchange's time", difference);
            case REFUSED ->
                LOG.error(
                        "the clock is {} the exchange's time and is being ignored. Correct the clock."
                                + " If it is already correct, confirm it with {}",
                        difference,
                        confirmation(clock.nanos()));
        }
    }

    private void write(Note note) {
        List<String> lines = List.of(
                "boot " + note.uptime().boot(), "uptime " + note.uptime().nanos(), "time " + note.nanos());
        try {
            Path part = file.resolveSibling("clock.part");
            AtomicFiles.renameDurably(Files.writeString(part, CheckedText.of(KIND, lines)), file);
        } catch (IOException unwritable) {
            LOG.warn("cannot write {}: {}", file, unwritable.toString());
        }
    }

    private Optional<Note> read() {
        try {
            CheckedText text = CheckedText.read(file, KIND);
            return Optional.of(new Note(new Uptime(text.text("boot"), text.number("uptime")), text.number("time")));
        } catch (NoSuchFileException first) {
            return Optional.empty();
        } catch (IOException unreadable) {
            LOG.warn("skipping the startup clock check: {}", unreadable.getMessage());
            return Optional.empty();
        }
    }

    private static String confirmation(long wall) {
        return ClockOptions.CONFIRM + "=" + instant(wall);
    }

    private static Instant instant(long nanos) {
        return Instant.EPOCH.plusNanos(nanos).truncatedTo(ChronoUnit.SECONDS);
    }

    private static String text(long nanos) {
        Duration time = Duration.ofSeconds(Math.round(nanos / 1e9));
        if (time.toDays() > 0) {
            return time.toDays() + " d " + time.toHoursPart() + " h";
        }
        return time.toHours() > 0 ? time.toHours() + " h " + time.toMinutesPart() + " min" : time.toSeconds() + " s";
    }
}
