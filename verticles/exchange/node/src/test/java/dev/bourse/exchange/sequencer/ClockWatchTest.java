package dev.bourse.exchange.sequencer;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockWatchTest {
    @TempDir
    Path directory;

    private final SettableClock clock = new SettableClock();
    private final ExchangeClock exchange = new ExchangeClock(clock, ClockOptions.DEFAULT);
    private String boot = "first";
    private Duration asleep = Duration.ZERO;
    private ClockWatch watch;

    @BeforeEach
    void serve() {
        exchange.lead(true);
        watch = new ClockWatch(
                directory,
                clock,
                exchange,
                () -> Optional.of(new Uptime(boot, clock.monotonicNanos() + asleep.toNanos())));
        watch.checkStart(ClockOptions.DEFAULT);
        watch.check(true);
    }

    @Test
    void aStartWithAClockThatIsAheadOfTheUptimeIsRefusedUntilItIsConfirmed() {
        clock.pass(ofSeconds(40));
        clock.step(ofDays(3));
        assertThatThrownBy(() -> watch.checkStart(ClockOptions.DEFAULT))
                .isInstanceOf(StartFailure.class)
                .hasMessage("the clock shows 2026-12-28T17:00:40Z, which is 3 d 0 h after the exchange's last"
                        + " recorded time, but only 40 s have passed on this machine. Correct the clock."
                        + " If it is already correct, start with --exchange.confirm-clock=2026-12-28T17:00:40Z");
        watch.checkStart(ClockOptions.from(Settings.of(Map.of(ClockOptions.CONFIRM, "2026-12-28T17:00Z"))));
    }

    @Test
    void aMachineThatKeptRunningProvesAnyDowntime() {
        clock.pass(ofDays(100));
        watch.checkStart(ClockOptions.DEFAULT);
    }

    @Test
    void aMachineThatWasSwitchedOffIsBelievedAWeekendButNotAYear() {
        boot = "second";
        clock.step(ofDays(3));
        watch.checkStart(ClockOptions.DEFAULT);
        clock.step(ofDays(362));
        assertThatThrownBy(() -> watch.checkStart(ClockOptions.DEFAULT))
                .hasMessageContaining("exchange.max-downtime is 14 d");
    }

    @Test
    void aRestartDoesNotLetInAStepThatWasRefused() {
        clock.step(ofDays(3));
        watch.check(true);
        assertThat(exchange.isRefusing()).isTrue();
        assertThatThrownBy(() -> watch.checkStart(ClockOptions.DEFAULT)).isInstanceOf(StartFailure.class);
    }

    @Test
    void theUptimeShowsASleepInWhichTheMonotonicClockStoodStill() {
        asleep = ofHours(8);
        clock.step(asleep);
        watch.check(true);
        assertThat(exchange.skewNanos()).isZero();
    }

    @Test
    void aLongRepairIsNoSleepAndLetsNoStepIn() {
        clock.pass(ofSeconds(40));
        clock.step(ofDays(3));
        watch.resume();
        watch.check(true);
        assertThat(exchange.isRefusing()).isTrue();
    }

    @Test
    void aDamagedNoteStopsNoStart() throws IOException {
        Path note = directory.resolve("clock");
        Files.writeString(note, Files.readString(note).replace("time 17", "time 16"));
        watch.checkStart(ClockOptions.DEFAULT);
    }
}
