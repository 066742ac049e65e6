package dev.bourse.data.silence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SilenceTest {
    private static final long MINUTE = 60_000;
    private static final TradingCalendar NYSE = TradingCalendar.of(TradingCalendar.US_EQUITIES);

    @Test
    void aVendorThatNeverSendsIsSilentFromTheOpenButNotAtNightOnAHolidayOrAtTheWeekend() {
        Silence silence = new Silence(NYSE, at("2026-12-31T17:00"));

        assertThat(Stream.of(
                                "2026-12-31T23:00",
                                "2027-01-01T12:00",
                                "2027-01-02T12:00",
                                "2027-01-04T09:30",
                                "2027-01-04T09:34")
                        .map(time -> silence.count(at(time))))
                .containsExactly(0L, 0L, 0L, 0L, 4 * MINUTE);
    }

    @Test
    void theIntervalOfDailyBarsIsOneSession() {
        Silence silence = new Silence(NYSE, at("2027-01-04T16:00"));
        silence.heard(24 * 60 * MINUTE);
        silence.count(at("2027-01-04T16:05"));
        silence.count(at("2027-01-05T20:00"));

        assertThat(silence.interval()).isEqualTo(390 * MINUTE);
        assertThat(silence.count(at("2027-01-08T09:31"))).isEqualTo(3 * silence.interval() + MINUTE);
    }

    @Test
    void theSilenceIsTheTimeSinceTheLastRecordOrTheOpenWhicheverIsLater() {
        Random random = new Random(Long.getLong("bourse.seed", 1));
        long last = at("2027-01-07T00:00");
        Silence silence = new Silence(NYSE, last);
        silence.heard(0);
        for (long now = last; now < at("2027-01-13T00:00"); now += random.nextInt(1, 20) * MINUTE) {
            if (random.nextInt(10) == 0) {
                silence.heard(random.nextInt(3) * MINUTE);
                last = now;
            }
            LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(now), NYSE.zone());
            long open = at(date + "T09:30");
            boolean trading = date.getDayOfWeek().getValue() <= 5 && now >= open && now < at(date + "T16:00");

            assertThat(silence.count(now)).isEqualTo(trading ? now - Math.max(last, open) : 0);
        }
    }

    private static long at(String time) {
        return LocalDateTime.parse(time).atZone(NYSE.zone()).toInstant().toEpochMilli();
    }
}
