package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.bourse.files.library.DuckDb;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.config.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordingTest {
    private static final String HEADER = "time,price,size\n";
    private static final String AT = "2025-03-04T10:00:05Z";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} {1} is {2}")
    @CsvSource(delimiter = '|', textBlock = """
        1741082405.25           | ''                   | 2025-03-04T10:00:05.250Z
        1741082405250.0         | ''                   | 2025-03-04T10:00:05.250Z
        1.741082405e+09         | ''                   | 2025-03-04T10:00:05Z
        202503041000            | ''                   | 2025-03-04T10:00:00Z
        20250304100005250       | ''                   | 2025-03-04T10:00:05.250Z
        3/14/25 12:05 AM        | ''                   | 2025-03-14T00:05:00Z
        14-Mar-2025 1:05 pm EDT | ''                   | 2025-03-14T17:05:00Z
        03/04/2025              | --date-order dmy     | 2025-04-03T00:00:00Z
        2025-07-01 10:00        | --zone Europe/Berlin | 2025-07-01T08:00:00Z
        2025-07-01T10:00+0530   | --zone Europe/Berlin | 2025-07-01T04:30:00Z
        2025-07-01T10:00Z[UTC]  | ''                   | 2025-07-01T10:00:00Z
        093000123456789         | --date 2025-03-04    | 2025-03-04T09:30:00.123Z
        9:30:00                 | --date 2025-03-04    | 2025-03-04T09:30:00Z
        1000                    | --time-unit s        | 1970-01-01T00:16:40Z
        """)
    void timesAreReadAsPeopleWriteThem(String time, String option, String instant) throws IOException {
        assertThat(read(option, HEADER + time + ",1,2").ticks).containsExactly(instant + " ABC 1 2");
    }

    @ParameterizedTest(name = "{0} is rejected: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        03/04/2025,1,1           | ambiguous: '03/04/2025' could be 2025-04-03 or 2025-03-04
        2025-10-26 02:30,1,1     | can be 2025-10-26T00:30:00Z or 2025-10-26T01:30:00Z
        34200000,1,1             | could be relative to 1970 or to midnight
        1741082405,"1,234",1     | ambiguous: '1,234' could be 1234 or 1.234
        1.74108E+12,1,1          | is missing its seconds
        2025-03-30 02:30,1,1     | does not exist
        2025-02-30,1,1           | time: '2025-02-30' is not a time
        1969-12-30,1,1           | time_range
        1741082405,,1            | price: price: '' is not a number
        '#N/A,1,1'               | is not a time
        1741082405,1$2,1         | is not a number
        1741082405,1e30,1        | price_range
        1741082405,1,-1          | --columns signed-size=size
        1741082405,1             | truncated
        1741082405,1,029.27,1    | malformed: the row has more than 3 values
        """)
    void aDoubtfulRowIsRejectedAndTheNextOneIsRead(String row, String reason) throws IOException {
        Reading reading = read("--zone Europe/Berlin", HEADER + row + "\n" + AT + ",1,2\n");

        assertThat(reading.rejects).singleElement().asString().startsWith("2 ").contains(reason);
        assertThat(reading.ticks).containsExactly(AT + " ABC 1 2");
    }

    @Test
    void oneRowFarDownDecidesHowDatesAndNumbersAreWritten() throws IOException {
        Reading reading = read("", "time;price;size\n" + "03/04/2025;1,234;1.000\n".repeat(300) + "13/04/2025;1,5;1\n");

        assertThat(reading.ticks).hasSize(301).startsWith("2025-04-03T00:00:00Z ABC 1.234 1000");
        assertThat(reading.notes)
                .contains(
                        "dates begin with the day (--date-order)",
                        "a comma in a number separates decimals (--decimal-mark)");
    }

    @ParameterizedTest(name = "{0} is refused: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        when,cost/1741082405,1                           | no time column was found. The columns are when, cost
        time,price,price/1741082405,1,2                  | several columns are named 'price'
        time,is_snapshot,price,size/1741082405,true,1,2  | order book levels
        1741082405,1.0521,1.0523                         | could be price and size, or bid and ask
        hello                                            | the format is unknown
        """)
    void aFileThatIsNotUnderstoodIsRefused(String lines, String reason) {
        assertThatThrownBy(() -> read("", lines.replace('/', '\n'))).hasMessageContainingAll("abc.csv: ", reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "x-UTF-16LE-BOM"})
    void titlesAndCommentsAreSkippedInAnyEncoding(String charset) throws IOException {
        String text = "B\u00f6rse\r\n\r\n# prices\r\nZeit\tKurs\tSt\u00fcck\r\n04.03.2025 10:00:05\t1.029,5\t2\r\n";
        Path file = Files.writeString(folder.resolve("abc.txt"), text, Charset.forName(charset));

        assertThat(Reading.of("--columns time=Zeit,price=kurs,size=St\u00fcck", file).ticks)
                .containsExactly(AT + " ABC 1029.5 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time,price,size,note/@,1.5,2,a;b;c d e f g",
                "@;1,5;2,0",
                "sep=;/'time';'price';'size'/'@';'1.5';'2'",
                "0,1,2/@,1.5,2",
                "time price size/@ 1.5 2",
                "time | price | size | side |/@ | 1.5 | 2 | NaN |"
            })
    void theDialectIsFound(String lines) throws IOException {
        assertThat(read("", lines.replace("@", AT).replace('/', '\n')).ticks).containsExactly(AT + " ABC 1.5 2");
    }

    @Test
    void aFolderOfAllFormatsIsMergedByTime() throws Exception {
        Files.write(folder.resolve("a.csv.gz"), gzip(HEADER + "1741082408,4,1\n"));
        Files.write(folder.resolve("b[1].csv.zst"), Zstd.compress(bytes(HEADER + "1741082407,3,1\n")));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("c.zip")))) {
            zip.putNextEntry(new ZipEntry("c.jsonl"));
            zip.write(bytes("{\"ts\":1741082406,\"price\":2,\"qty\":9999999999.99999999}\n{\"ts\":17"));
        }
        try (Connection database = DuckDb.open(64, 1);
                Statement statement = database.createStatement()) {
            statement.execute("COPY (SELECT TIMESTAMPTZ '" + AT + "' AS time, 0.1::FLOAT AS price,"
                    + " 500::DECIMAL(38, 18) AS size) TO '" + folder.resolve("d.parquet") + "'");
        }
        Files.writeString(folder.resolve("README.md"), "Trades");

        Reading reading = Reading.of("--symbol X", folder);

        assertThat(reading.ticks)
                .containsExactly(
                        AT + " X 0.1 500",
                        "2025-03-04T10:00:06Z X 2 9999999999.99999999",
                        "2025-03-04T10:00:07Z X 3 1",
                        "2025-03-04T10:00:08Z X 4 1");
        assertThat(reading.rejects).containsExactly("2 malformed: the line is not valid JSON");
        assertThat(reading.notes.getFirst()).startsWith("skipped");
    }

    @Test
    void anArchiveThatIsCutOffIsRefused() throws IOException {
        byte[] whole = gzip(HEADER + "1741082408,4,1\n".repeat(20_000));
        Path file = Files.write(folder.resolve("abc.csv.gz"), Arrays.copyOf(whole, whole.length - 20));

        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("abc.csv.gz: ");
    }

    @Test
    void aQuoteThatIsNotClosedIsReported() throws IOException {
        assertThat(read("", "time,price,note\n1741082405,1,\"x\n1741082406,2,\n1741082407,3,\n").rejects)
                .containsExactly("2 malformed: a quote is not closed, 3 lines are lost");
    }

    @Test
    void rowsOfTheSameTimeFollowTheirIdsOrTheDirectionOfTheFile() throws IOException {
        assertThat(read("", "time,price,id\n1741082405,2,10\n1741082405,1,9\n").ticks)
                .containsExactly(AT + " ABC 1 0", AT + " ABC 2 0");
        assertThat(read("", "time,price\n1741082406,3\n1741082405,2\n1741082405,1\n").ticks)
                .startsWith(AT + " ABC 1 0", AT + " ABC 2 0");
    }

    @ParameterizedTest(name = "{0} beside {1} is {2}")
    @CsvSource({"1500,143000,00:15:00", "1500,1600,15:00:00", "93000123,143000123,09:30:00.123"})
    void theLongestTimeOfDayShowsWhichZerosAreLost(String time, String later, String meant) throws IOException {
        String rows = ("20250304,1," + time + "\n").repeat(300) + "20250304,1," + later;

        assertThat(read("", "date,price,time\n" + rows).ticks).startsWith("2025-03-04T" + meant + "Z ABC 1 0");
    }

    @ParameterizedTest(name = "{0} gives {1}")
    @CsvSource(delimiter = '|', textBlock = """
        time,price,split/@,5,/@,,0.3333333333333333                | 1:3 split/5 0
        time,price,kind/@,5,cancel/@,5,trade                       | 5 0/5 0 cancel
        time,price,kind/@,5,trade/@,5,cancel/@,6,trade             | 5 0/5 0 cancel/6 0
        time,price,kind,id/@,5,trade,1/@,5,cancel,                 | 5 0/5 0 cancel
        time,price,kind,id/@,5,trade,1/@,6,ask,/@,7,ask,           | 5 0/6 0 ask/7 0 ask
        time,price,ask,id/@,6,6,2/@,5,5,1                          | 5 0 ask/5 0/6 0 ask/6 0
        Date,Price,Open,High,Low,Vol./2025-03-04,3,2,4,1,1.2M      | 2 0/1 0/4 0/3 1200000
        Time,Open,High,Low,Last/2025-03-04 10:00,2,4,1,3           | 2 0/1 0/4 0/3 0
        Time,Open,High,Low,Last/@,2,4,1,3                          | 3 0
        timestamp,time,price/2025-03-04,11:00,2/2025-03-04,10:00,1 | 1 0/2 0
        """)
    void ticksComeInTheOrderInWhichTheyHappened(String lines, String ticks) throws IOException {
        assertThat(read("", lines.replace("@", AT).replace('/', '\n')).ticks)
                .map(tick -> tick.split(" ", 3)[2])
                .containsExactly(ticks.split("/", -1));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        time,price,side/@,1,0                             | a side of 0 is unknown
        time,price,condition/@,1,AT                       | conditions are read as US tape codes
        time;price/@;18.250                               | a point in a number separates decimals
        time,price,type/@,1,open                          | 2 unknown_message
        date,time,price/20250304,34200,1/20250304,34275,1 | 2 ambiguous
        """)
    void aDoubtIsReported(String lines, String report) throws IOException {
        Reading reading = read("", lines.replace("@", AT).replace('/', '\n'));

        assertThat(reading.rejects.isEmpty() ? reading.notes : reading.rejects)
                .anyMatch(line -> line.startsWith(report));
    }

    @Test
    void aTradeOrBarThatComesAgainCountsOnce() throws IOException {
        Reading trades = read("", "time,price,id\n@,1,a\n@,1,b\n@,1.0,a\n@,2,b\n".replace("@", AT));
        Reading bars = read("", "time,open,close,volume\n@,1,2,5\n@,1,2,5\n".replace("@", AT));

        assertThat(trades.ticks).containsExactly(AT + " ABC 1 0", AT + " ABC 1 0");
        assertThat(trades.rejects).singleElement().asString().startsWith("5 duplicate");
        assertThat(bars.ticks).containsExactly(AT + " ABC 1 0", AT + " ABC 2 5");
    }

    @Test
    void columnsTellQuotesConditionsCancelsAndSplits() throws IOException {
        Reading reading = read("", """
            time,kind,price,size,side,conditions,id
            1741082405,bid,9.5,3,,,
            1741082405,trade,10,1,buy,@ W,
            1741082405,cancel,10,1,buy,@ W,
            1741082405,split,3,2,,,
            1741082406,trade,99,1,,,7
            1741082500,cancel,,,,,7
            1741082500,cancel,,,,,8
            1741082500,dividend,1,1,,,
            """);

        assertThat(reading.ticks)
                .containsExactly(
                        AT + " ABC 3:2 split",
                        AT + " ABC 9.5 3 bid",
                        AT + " ABC 10 1 buy volume-only",
                        AT + " ABC 10 1 cancel buy volume-only");
        assertThat(reading.rejects)
                .map(reject -> reject.split(":", 2)[0])
                .containsExactly("9 unknown_message", "8 unknown_trade");
    }

    @Test
    void ifValuesDoNotFitTogetherFloatsAreRoundedAndTheFewestAreRejected() throws IOException {
        Reading reading = read("", HEADER + "@,1.25,0.30000000000000004\n@,9e18,1\n@,1.5,5000\n".replace("@", AT));

        assertThat(reading.ticks).containsExactly(AT + " ABC 1.25 0.3", AT + " ABC 1.5 5000");
        assertThat(reading.rejects).singleElement().asString().startsWith("3 price_range: ABC has 2 decimals");
        assertThat(reading.notes.getLast()).contains("rounded");
    }

    @Test
    void aKnownInstrumentGrowsItsDecimalsAndAnUnknownOneCanBeRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("ticks.csv"), "@,ABC,1.125,2\n@,XYZ,1,2\n".replace("@", AT));
        Universe known = Universe.of(List.of(new Instrument(7, "ABC", 2, 4, 1, 1, 0)));

        Reading reading = Reading.of(Settings.of(Map.of()), new LocalInstruments(known, false), file);

        assertThat(reading.ticks).containsExactly(AT + " ABC 1.125 2");
        assertThat(reading.rejects).containsExactly("2 unknown_symbol: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "@,\"7\",1\n", "@,7\n", "@,7,1,\n", "@,7,1,1\n", "@,7 €,1\n", "@,7,1\r\n"})
    void plainLinesAroundAnyOtherAreReadAsDuckDbReadsThem(String other) throws IOException {
        String rows = ("@,1,2\n".repeat(3_000) + other + "@,x,1\n@,3,4").replace("@", AT);

        Reading plain = read("", HEADER + rows);
        Reading quoted = read("", HEADER.replace("time", "\"time\"") + rows);

        assertThat(plain.ticks).isEqualTo(quoted.ticks).endsWith(AT + " ABC 3 4");
        assertThat(plain.rejects).isEqualTo(quoted.rejects);
    }

    @Test
    void timesOfOneSecondDifferByTheirDecimalsAndZones() throws IOException {
        Reading reading =
                read("", HEADER + "@.1Z,1,1\n@.25Z,2,1\n@.3x,3,1\n@.4-01:00,4,1\n".replace("@", "2025-03-04T10:00:05"));

        assertThat(reading.ticks)
                .containsExactly(
                        "2025-03-04T10:00:05.100Z ABC 1 1",
                        "2025-03-04T10:00:05.250Z ABC 2 1",
                        "2025-03-04T11:00:05.400Z ABC 4 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\n@,1,1\r\n@,2,1\n", "\r\n@,1,1\n@,2,1\r\n", "\n@,1,1,,,,\n@,2,1\n", "\r\n@,1,1,\n@,2,1,,\r\n"})
    void noRowIsLostOrRepeatedWhereDuckDbTakesOver(String plain) throws IOException {
        Reading reading = read("", (HEADER.strip() + plain + "@,\"3\",1\n@,4,1\r\n@,5,1\n").replace("@", AT));

        assertThat(reading.ticks)
                .map(tick -> tick.replace(AT + " ABC ", ""))
                .containsExactly("1 1", "2 1", "3 1", "4 1", "5 1");
        assertThat(reading.rejects).isEmpty();
    }

    @Test
    void twoSpacesAlignColumnsUnlessTheyAreAnEmptyCell() throws IOException {
        assertThat(read("", "  time  price size\n@   10.5    2\n@      9  300\n".replace("@", AT)).ticks)
                .containsExactly(AT + " ABC 10.5 2", AT + " ABC 9 300");
        assertThat(read("", "time side price size\n@  10.5 2\n".replace("@", AT)).ticks)
                .containsExactly(AT + " ABC 10.5 2");
    }

    @Test
    void aBrokenTradeOfItchIsRemovedAndTheOthersKeepTheirOrder() throws IOException {
        ByteBuffer itch = ByteBuffer.allocate(14 + 3 * 46 + 21);
        itch.putShort((short) 12).put((byte) 'S').put(new byte[11]);
        for (int match = 3; match > 0; match--) {
            itch.putShort((short) 44).put((byte) 'P').put(new byte[19]);
            itch.putInt(100).put(bytes("ABC     ")).putInt(match * 10_000).putLong(match);
        }
        itch.putShort((short) 19).put((byte) 'B').put(new byte[10]).putLong(1);

        Reading reading = Reading.of("--date 2025-03-04", Files.write(folder.resolve("itch"), itch.array()));

        assertThat(reading.ticks).containsExactly("2025-03-04T05:00:00Z ABC 3 100", "2025-03-04T05:00:00Z ABC 2 100");
        assertThat(reading.rejects).isEmpty();
    }

    private Reading read(String option, String text) throws IOException {
        return Reading.of(option, Files.writeString(folder.resolve("abc.csv"), text));
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes(text));
        }
        return packed.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
