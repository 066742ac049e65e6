package dev.bourse.web.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.StateDecimals;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeedCadenceTest {
    private static final TradingCalendar CALENDAR = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    private final FeedCadence cadence = new FeedCadence();
    private long now = Instant.parse("2026-12-30T15:00:00Z").toEpochMilli();

    /** Returns for how many of these seconds the feed counted as delayed. */
    private int silence(int seconds) {
        int delayed = 0;
        for (int second = 0; second < seconds; second++) {
            now += 1_000;
            cadence.refresh(CALENDAR, now, now);
            delayed += cadence.isDelayed() ? 1 : 0;
        }
        return delayed;
    }

    private int updates(int count, int secondsApart) {
        int delayed = 0;
        for (int update = 0; update < count; update++) {
            cadence.ticked(now, now);
            delayed += silence(secondsApart);
        }
        return delayed;
    }

    @Test
    void aMinuteFeedIsLiveFromItsFirstUpdateAndAnOutageDoesNotChangeItsCadence() {
        assertThat(updates(200, 60)).isZero();
        assertThat(updates(3, 600)).isEqualTo(3 * (600 - 93));
    }

    @Test
    void aMinuteFeedThatArrivesInSeveralBatchesIsLive() {
        for (int minute = 0; minute < 30; minute++) {
            assertThat(updates(20, 1) + updates(1, 40)).isZero();
        }
    }

    @Test
    void aStreamingFeedIsDelayedAfterFiveSeconds() {
        updates(200, 1);
        assertThat(updates(1, 6)).isOne();
    }

    @Test
    void aSlowerCadenceIsLearned() {
        updates(3, 300);
        assertThat(updates(10, 300)).isZero();
    }

    @Test
    void theFeedIsNotDelayedOvernightButSoonAfterTheOpen() {
        updates(360, 60);
        assertThat(silence(17 * 3_600 + 1_800 + 90)).isZero();
        assertThat(silence(10)).isPositive();
    }

    @Test
    void afterARestartTheRestoredStatesTellTheLastUpdate() {
        cadence.ticked(FeedCadence.NEVER, now - 30_000);
        assertThat(silence(64)).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-30T13:00:00Z, 60, PRE_MARKET",
        "2026-12-30T14:30:00Z, 60, REGULAR",
        "2026-12-30T21:00:00Z, 60, AFTER_HOURS",
        "2026-12-30T21:00:00Z, 901, CLOSED",
        "2026-12-24T18:00:00Z, 60, AFTER_HOURS",
        "2026-12-25T15:00:00Z, 600, CLOSED"
    })
    void theSessionFollowsTheCalendar(Instant tick, int seconds, FeedCadence.Session session) {
        now = tick.toEpochMilli();
        assertThat(updates(1, seconds)).isZero();
        assertThat(cadence.session()).isEqualTo(session);
    }

    @Test
    void hourlyBarsAreDelayedAfterNinetyMinutesAndDailyBarsNever() {
        cadence.setBarMinutes(60);
        assertThat(updates(1, 5_401)).isOne();
        cadence.setBarMinutes(StateDecimals.DAILY);
        assertThat(updates(1, 86_400)).isZero();
    }
}
