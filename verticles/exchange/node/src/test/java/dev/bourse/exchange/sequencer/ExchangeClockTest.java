package dev.bourse.exchange.sequencer;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.Settings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExchangeClockTest {
    private final SettableClock clock = new SettableClock();
    private final ExchangeClock exchange = new ExchangeClock(clock, ClockOptions.DEFAULT);

    @BeforeEach
    void lead() {
        exchange.lead(true);
    }

    @Test
    void aSmallStepIsMadeUpSlowlySoThatNoTimerFiresEarly() {
        clock.step(ofSeconds(30));
        assertThat(after(ofSeconds(10))).isEqualTo(ofMillis(10_500));
        assertThat(after(ofMinutes(10))).isEqualTo(ofSeconds(640));
        assertThat(exchange.skewNanos()).isZero();
    }

    @Test
    void aSmallStepBackSlowsTheTimeAndDoesNotStopIt() {
        clock.step(ofSeconds(-30));
        assertThat(after(ofSeconds(10))).isEqualTo(ofMillis(9_500));
        assertThat(exchange.isRefusing()).isFalse();
    }

    @Test
    void aLargeStepIsIgnoredInBothDirections() {
        clock.step(ofDays(3));
        assertThat(after(ofSeconds(10))).isEqualTo(ofSeconds(10));
        assertThat(exchange.isRefusing()).isTrue();
        clock.step(ofDays(-6));
        assertThat(after(ofSeconds(10))).isEqualTo(ofSeconds(20));
        assertThat(exchange.skewNanos()).isEqualTo(ofDays(-3).toNanos());
        clock.step(ofDays(3));
        assertThat(exchange.isRefusing()).isFalse();
    }

    @Test
    void aConfirmationHoldsForItsOwnTimeOnly() {
        clock.step(ofDays(3));
        confirm(clock.instant().toString());
        assertThat(after(Duration.ZERO)).isEqualTo(ofDays(3));
        clock.step(ofDays(3));
        assertThat(after(Duration.ZERO)).isEqualTo(ofDays(3));
        confirm("always");
        assertThat(after(Duration.ZERO)).isEqualTo(ofDays(6));
    }

    @Test
    void aMachineThatWakesUpFollowsItsClockForAMinute() {
        clock.step(ofHours(8));
        exchange.onWake();
        assertThat(after(Duration.ZERO)).isEqualTo(ofHours(8));
        clock.step(ofDays(15));
        assertThat(exchange.isRefusing())
                .as("longer than exchange.max-downtime")
                .isTrue();
        clock.step(ofDays(-15));
        after(ofMinutes(1));
        clock.step(ofHours(8));
        assertThat(exchange.isRefusing()).isTrue();
    }

    @Test
    void theTimeGoesOnFromALogThatIsAheadAndWaitsForAConfirmedClock() {
        exchange.onLogged(micros(ofDays(3)), false);
        assertThat(after(ofSeconds(10))).isEqualTo(ofDays(3).plusSeconds(10));
        confirm(clock.instant().toString());
        assertThat(after(ofDays(20))).isEqualTo(ofDays(22).plusSeconds(10));
    }

    @Test
    void aFollowerWithAWrongClockGoesOnFromTheLeadersTime() {
        exchange.lead(false);
        exchange.onLogged(micros(ofDays(-3)), true);
        exchange.lead(true);
        assertThat(after(ofSeconds(1))).isEqualTo(ofDays(-3).plusSeconds(1));
    }

    @Test
    void aFollowerThatLagsAtTimesStillFindsItsSkew() {
        exchange.lead(false);
        for (int lag : new int[] {4, 3, 2, 5, 6}) {
            exchange.onLogged(micros(ofSeconds(-lag)), true);
        }
        assertThat(exchange.skewNanos()).isEqualTo(ofSeconds(2).toNanos());
    }

    @Test
    void theJournalOfLastWeekDoesNotSetTheTimeBack() {
        exchange.lead(false);
        exchange.onLogged(micros(ofDays(-3)), false);
        assertThat(after(Duration.ZERO)).isZero();
    }

    @Test
    void aConfirmationThatIsNoTimeIsRefused() {
        Settings settings = Settings.of(Map.of(ClockOptions.CONFIRM, "yes"));
        ClockOptions.from(settings);
        assertThat(settings.faults()).singleElement().asString().contains("must be", "but is 'yes'");
    }

    private void confirm(String time) {
        exchange.change(ClockOptions.from(Settings.of(Map.of(ClockOptions.CONFIRM, time))));
    }

    /** Lets time pass, and returns how far the exchange's time is from the beginning. */
    private Duration after(Duration time) {
        clock.pass(time);
        return Duration.between(SettableClock.BEGIN, Instant.EPOCH.plus(exchange.time(), ChronoUnit.MICROS));
    }

    private static long micros(Duration sinceBegin) {
        return SettableClock.BEGIN.plus(sinceBegin).toEpochMilli() * 1_000;
    }
}
