package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.record.LocalInstruments;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bar of a file counts in its last millisecond. */
final class BarRowsTest {
    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        dates around a weekend  | 2025-03-07;2025-03-10 | | 03-07T23:59 03-10T23:59
        midnight in Tokyo       | 2025-03-03 00:00+09:00;2025-03-04 00:00+09:00 | | 03-03T23:59 03-04T23:59
        a single day in Sydney  | 2025-03-03 00:00+11:00 | | 03-03T23:59
        the same in UTC         | 2025-03-02T15:00Z;2025-03-03T15:00Z | | 03-03T23:59 03-04T23:59
        the same as numbers     | 1741014000;1741100400 | --zone Asia/Tokyo | 03-04T23:59 03-05T23:59
        dates with a zone       | 2025-03-03;2025-03-04 | --zone Asia/Tokyo | 03-03T23:59 03-04T23:59
        a change of the clock   | 2025-03-09 00:00-05:00;2025-03-10 00:00-04:00 | | 03-09T23:59 03-10T23:59
        days at their close     | 2025-03-06 16:00;2025-03-07 16:00 | | 03-06T23:59 03-07T23:59
        weeks from Monday       | 2025-03-03;2025-03-10 | | 03-09T23:59 03-16T23:59
        weeks until Friday      | 2025-03-07;2025-03-14 | | 03-07T23:59 03-14T23:59
        months from the first   | 2025-01-01;2025-02-01;2025-03-01 | | 01-31T23:59 02-28T23:59 03-31T23:59
        months until the last   | 2025-01-31;2025-02-28;2025-03-31 | | 01-31T23:59 02-28T23:59 03-31T23:59
        minutes with a gap      | 202503031000;202503031001;202503031006 | | 03-03T10:00 03-03T10:01 03-03T10:06
        a stated length         | 2025-03-03 10:00;2025-03-03 10:30 | --bar-length 5m | 03-03T10:04 03-03T10:34
        one that is too long    | 2025-03-03 10:00;2025-03-03 10:30 | --bar-length 1h | 03-03T10:29 03-03T11:29
        times that are the end  | 2025-03-03 10:05;2025-03-03 10:10 | --bar-time end | 03-03T10:04 03-03T10:09
        """)
    void aBarEndsWhereItsTimeAndItsSpacingSay(String name, String times, @Nullable String option, String ends)
            throws IOException {
        String rows =
                Arrays.stream(times.split(";")).map(time -> time + ",10\n").collect(Collectors.joining());

        Reading reading = Reading.of(option == null ? "" : option, file("A.csv", "time,close\n" + rows));

        assertThat(reading.ticks)
                .as("%s", reading.notes)
                .isEqualTo(Arrays.stream(ends.split(" "))
                        .map(end -> "2025-" + end + ":59.999Z A 10 0")
                        .toList());
    }

    @Test
    void barsOfOneTimeAreInTheOrderOfTheirSymbolsAndCountOnce() throws IOException {
        Reading reading = Reading.of("", file("all.csv", """
            date,symbol,open,close
            2025-03-03,Z,1,2
            2025-03-03,A,3,4
            2025-03-03,Z,1.0,2.0
            2025-03-03,A,3,5
            """));

        assertThat(reading.records).map(bar -> bar.open() + " " + bar.close()).containsExactly("3 4", "1 2");
        assertThat(reading.rejects).singleElement().asString().contains("the same symbol and time");
    }

    @Test
    void aSplitAtAMidnightInTokyoComesBetweenTheDays() throws IOException {
        Path days = file("days.csv", """
            Date,Symbol,Close
            2025-03-03 00:00:00+09:00,A,100
            2025-03-04 00:00:00+09:00,A,50
            """);
        Path splits = file("splits.csv", "Date,Symbol,Split\n2025-03-04 00:00:00+09:00,A,2\n");

        assertThat(Reading.of("", days, splits).ticks)
                .containsExactly(
                        "2025-03-03T23:59:59.999Z A 100 0",
                        "2025-03-04T00:00:00Z A 2:1 split",
                        "2025-03-04T23:59:59.999Z A 50 0");
    }

    @Test
    void aDailyBarIsNotKnownDuringItsDayBesideMinutesOfTheSameFile() throws IOException {
        List<String> ticks = Reading.of("", file("mixed.csv", """
            time,symbol,close
            2025-03-03,DAY,1
            2025-03-03 10:00,MIN,2
            2025-03-03 10:01,MIN,3
            2025-03-04,DAY,4
            """)).ticks;

        assertThat(ticks)
                .containsExactly(
                        "2025-03-03T10:00:59.999Z MIN 2 0",
                        "2025-03-03T10:01:59.999Z MIN 3 0",
                        "2025-03-03T23:59:59.999Z DAY 1 0",
                        "2025-03-04T23:59:59.999Z DAY 4 0");
    }

    @Test
    void shuffledRowsGiveTheRecordsOfAFeed() throws IOException {
        Random random = new Random(89);
        List<BarRecord> expected = new ArrayList<>();
        List<String> rows = new ArrayList<>();
        // More bars than the sorter keeps in memory.
        for (int minute = 0; minute < TickSorter.RUN_TICKS / 4 + 100; minute++) {
            long start = 1_741_000_020_000L + 60_000L * minute;
            List<BigDecimal> rising = Stream.generate(
                            () -> BigDecimal.valueOf(random.nextInt(1, 10_000), random.nextInt(4)))
                    .limit(5)
                    .sorted()
                    .toList();
            Bar.Prices prices = new Bar.Prices(rising.get(1), rising.get(4), rising.get(0), rising.get(3));
            BigDecimal volume = BigDecimal.valueOf(random.nextInt(1, 1_000), random.nextInt(2));
            boolean hasVwap = random.nextBoolean();
            Bar.Totals totals = new Bar.Totals(
                    volume, BigDecimal.ZERO, BigDecimal.ZERO, volume.multiply(rising.get(2)), random.nextInt(9));
            expected.add(BarRecord.of(
                    BarRecord.Kind.INTRADAY,
                    start,
                    start + 60_000,
                    prices,
                    totals,
                    hasVwap ? BarRecord.HAS_TURNOVER : 0));
            rows.add("%d,%s,%s,%s,%s,%s,%s,%d"
                    .formatted(
                            start,
                            prices.open(),
                            prices.high(),
                            prices.low(),
                            prices.close(),
                            volume,
                            hasVwap ? rising.get(2) : "",
                            totals.trades()));
        }
        Collections.shuffle(rows, random);

        assertThat(Reading.of("", file("A.csv", "t,o,h,l,c,v,vw,n\n" + String.join("\n", rows))).records)
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        date,high,low,close,volume,vwap             | 70 | a VWAP far outside its bar is not used
        date,adj_high,adj_low,adj_close,volume,vwap | 10 | not used: vwap
        """)
    void anUnadjustedVwapIsNotUsed(String header, int vwap, String note) throws IOException {
        Reading reading = Reading.of("", file("A.csv", header + "\n2025-03-03,11,9,10,5," + vwap));

        assertThat(reading.records).map(BarRecord::flags).containsExactly(0);
        assertThat(reading.notes).anyMatch(each -> each.contains(note));
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'', false", "T05:00Z, true", "T05:00Z, false", "T00:00Z, false", "T16:00-05:00, false"})
    void aDailyBarFollowsTheMinutesOfItsDate(String stamp, boolean oneFile) throws IOException {
        StringBuilder days = new StringBuilder();
        StringBuilder minutes = new StringBuilder();
        List<String> expected = new ArrayList<>();
        for (int day = 3; day <= 7; day++) {
            String date = "2025-03-0" + day;
            days.append(date + stamp + ",A,1,2\n");
            for (int minute = 0; minute < 2; minute++) {
                minutes.append(date + "T21:0" + minute + "Z,A,1,2\n");
                expected.add("INTRADAY " + date + "T21:0" + minute + ":00Z 1");
            }
            expected.add("DAILY " + date + "T05:00:00Z 1440");
        }
        String header = "time,symbol,open,close\n";
        Path[] files = oneFile
                ? new Path[] {file("all.csv", header + days + minutes)}
                : new Path[] {file("days.csv", header + days), file("minutes.csv", header + minutes)};

        Reading reading = Reading.of(
                Settings.of(Map.of("calendar", "us-equities")), new LocalInstruments(Universe.EMPTY, true), files);

        assertThat(reading.records)
                .map(bar ->
                        bar.kind() + " " + Instant.ofEpochMilli(bar.start()) + " " + (bar.end() - bar.start()) / 60_000)
                .isEqualTo(expected);
    }

    @Test
    void aMidnightThatASpreadsheetWroteAsADateIsNoDailyBar() throws IOException {
        Path hours =
                file("A.csv", "time,close\n2025-03-03 22:00,1\n2025-03-03 23:00,1\n2025-03-04,1\n2025-03-04 01:00,1");

        assertThat(Reading.of("", hours).records)
                .map(bar -> bar.end() - bar.start())
                .hasSize(4)
                .containsOnly(3_600_000L);
    }

    @Test
    void closesInTheSameSecondAreTrades() throws IOException {
        Reading reading =
                Reading.of("", file("A.csv", "time,close,size\n1741082405,5,1\n1741082405,4,2\n1741082406,6,3"));

        assertThat(reading.records).isEmpty();
        assertThat(reading.ticks)
                .map(tick -> tick.substring(tick.indexOf('A')))
                .containsExactly("A 5 1", "A 4 2", "A 6 3");
    }

    @Test
    void aDigitAmongAVendorsNumbersIsNoTapeCode() throws IOException {
        Reading reading = Reading.of("", file("A.csv", "time,price,conditions\n1741082405,5,9\n1741082406,5,37"));

        assertThat(reading.ticks).hasSize(2).noneMatch(tick -> tick.contains("volume-only"));
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
