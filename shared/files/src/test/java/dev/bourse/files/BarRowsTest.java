package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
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

        assertThat(reading.ticks).map(tick -> tick.substring(25)).containsExactly("A 3 0", "A 4 0", "Z 1 0", "Z 2 0");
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

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
