package dev.bourse.state.bar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarketCalendarTest {
    private static final String NEW_YORK = "America/New_York";

    @ParameterizedTest(name = "{0} of {1} in {2} is {3} to {4}")
    @CsvSource({
        "1m, 2013-10-07T13:30:00Z, UTC, 2013-10-07T13:30:00Z, 2013-10-07T13:31:00Z",
        "1m, 2013-10-07T13:30:59.999Z, UTC, 2013-10-07T13:30:00Z, 2013-10-07T13:31:00Z",
        "5m, 2013-10-07T13:34:59.999Z, UTC, 2013-10-07T13:30:00Z, 2013-10-07T13:35:00Z",
        "1h, 2013-10-07T13:34:00Z, Asia/Kolkata, 2013-10-07T13:30:00Z, 2013-10-07T14:30:00Z",
        "1d, 2013-10-07T03:59:59Z, America/New_York, 2013-10-06T04:00:00Z, 2013-10-07T04:00:00Z",
        "1d, 2013-11-03T12:00:00Z, America/New_York, 2013-11-03T04:00:00Z, 2013-11-04T05:00:00Z",
        "1w, 2013-10-07T00:00:00Z, UTC, 2013-10-07T00:00:00Z, 2013-10-14T00:00:00Z",
        "1w, 2013-10-06T23:59:59.999Z, UTC, 2013-09-30T00:00:00Z, 2013-10-07T00:00:00Z",
        "250ms, 2013-10-07T13:30:00.600Z, UTC, 2013-10-07T13:30:00.500Z, 2013-10-07T13:30:00.750Z",
        "4h, 2013-12-02T14:30:00Z, America/New_York, 2013-12-02T13:00:00Z, 2013-12-02T17:00:00Z",
        "7h, 2013-10-07T22:00:00Z, UTC, 2013-10-07T21:00:00Z, 2013-10-08T00:00:00Z",
        "3mo, 2024-05-05T00:00:00Z, UTC, 2024-04-01T00:00:00Z, 2024-07-01T00:00:00Z",
        "1mo, 2024-02-29T23:59:59.999Z, UTC, 2024-02-01T00:00:00Z, 2024-03-01T00:00:00Z",
        "1h, 2024-04-06T14:45:00Z, Australia/Lord_Howe, 2024-04-06T14:00:00Z, 2024-04-06T15:00:00Z",
        "1h, 2024-04-06T15:10:00Z, Australia/Lord_Howe, 2024-04-06T15:00:00Z, 2024-04-06T15:30:00Z"
    })
    void anIntervalFollowsTheLocalClock(String wireName, Instant time, String zone, Instant start, Instant end) {
        MarketCalendar calendar = new MarketCalendar(aroundTheClock(zone, "24:00"));
        BarSize period = BarSize.parse(wireName);
        long found = calendar.of(period).start(time.toEpochMilli());
        assertThat(List.of(
                        Instant.ofEpochMilli(found),
                        Instant.ofEpochMilli(calendar.of(period).end())))
                .containsExactly(start, end);
    }

    @Test
    void aDayThatEndsInTheEveningStartsOnTheEveningBefore() {
        MarketCalendar calendar = new MarketCalendar(aroundTheClock(NEW_YORK, "18:00"));
        long start = calendar.of(BarSize.DAY)
                .start(Instant.parse("2013-10-07T13:30:00Z").toEpochMilli());
        assertThat(List.of(
                        Instant.ofEpochMilli(start),
                        Instant.ofEpochMilli(calendar.of(BarSize.DAY).end())))
                .containsExactly(Instant.parse("2013-10-06T22:00:00Z"), Instant.parse("2013-10-07T22:00:00Z"));
    }

    @Property(tries = 200)
    void theIntervalOfATimeDoesNotDependOnEarlierCalls(
            @ForAll @LongRange(min = 0, max = 4_000_000_000_000L) long before,
            @ForAll @LongRange(min = 0, max = 4_000_000_000_000L) long time) {
        MarketCalendar used = new MarketCalendar(TradingCalendar.of(TradingCalendar.US_EQUITIES));
        MarketCalendar fresh = new MarketCalendar(TradingCalendar.of(TradingCalendar.US_EQUITIES));
        for (BarSize period : Stream.of("7s", "1m", "45m", "1h", "4h", "36h", "1d", "3d", "2w", "3mo")
                .map(BarSize::parse)
                .toList()) {
            used.of(period).start(before);
            long start = used.of(period).start(time);
            assertThat(start)
                    .isLessThanOrEqualTo(time)
                    .isEqualTo(fresh.of(period).start(time));
            assertThat(used.of(period).end())
                    .isGreaterThan(time)
                    .isEqualTo(fresh.of(period).end());
            assertThat(fresh.of(period).start(used.of(period).end()))
                    .isEqualTo(used.of(period).end());
        }
    }

    private static TradingCalendar aroundTheClock(String zone, String dayEnd) {
        String session = dayEnd.equals("24:00") ? "00:00-24:00" : dayEnd + "-" + dayEnd;
        return TradingCalendar.parse(
                "test", "zone " + zone + "\ndays monday-sunday\nday-end " + dayEnd + "\nsession " + session);
    }
}
