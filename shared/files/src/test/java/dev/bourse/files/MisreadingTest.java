package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files whose most obvious reading is wrong. In their lines, {@code @} and a digit are a second of one minute. */
final class MisreadingTest {
    private static final String TRADES = "time,price,size/@1,5,1/@3,6,2";
    private static final String BARS = "time,open,high,low,close,volume/@1,5,6,5,6,3/@2,5,6,5,6,3";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} is {1}")
    @CsvSource(delimiter = '|', textBlock = """
        time,bid,last,size/@1,5,0.0,0                               | 5 0 bid
        time,bid,last,size/@1,5,0,7                                 | 5 0 bid/0 7
        time,bid,ask,last,volume,flags/@1,5,,6,7,56/@2,4,,6,7,2     | 5 0 bid/6 7 buy/4 0 bid
        time,bid,ask/@1,5,9223372036854775807                       | 5 0 bid/0 0 ask
        time,last,volume,low,high/@1,5,997038,4,6                   | 5 0
        time,last,size,low,high/@1,5,7,4,6                          | 5 7
        time,last_price,last_quantity,volume/@1,5,7,100007          | 5 7
        time,exchange,price,id/@1,N,5,7/@1,P,5,7/@1,N,5,7           | 5 0/5 0
        time,exchange,price,id/@1,N,6,8/@1,P,5,7                    | 5 0/6 0
        time,exchange,price,id,kind/@1,N,5,7,t/@1,P,6,7,t/@2,N,,7,cancel | 6 0
        Date,Time,Open,High,Low,Last,Volume/2025-3-4,15:00:05,2,4,1,3,9  | 2 0/1 0/4 0/3 9
        """)
    void theLikelierReadingIsUsed(String lines, String ticks) throws IOException {
        Reading reading = Reading.of("", write("abc.csv", lines));

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks).map(tick -> tick.split(" ", 3)[2]).containsExactly(ticks.split("/", -1));
    }

    @ParameterizedTest(name = "{0} with {1}")
    @CsvSource(delimiter = '|', textBlock = """
        CL 04-25.Last.txt | 5;7     | 5 7
        CL 04-25.Last.txt | 5;4;6;7 | 4 0 bid/6 0 ask/5 7
        CL 04-25.Bid.txt  | 4;4;6;7 | 4 0 bid
        CL 04-25.Ask.txt  | 6;7     | 6 0 ask
        """)
    void ticksOfNinjaTraderAreNoBarsAndTheirNameTellsQuotesFromTrades(String name, String values, String ticks)
            throws IOException {
        Reading reading = Reading.of("", write(name, "20250304 150005 1230000;" + values));

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks)
                .map(tick -> tick.replace("2025-03-04T15:00:05.123Z CL 04-25 ", ""))
                .containsExactly(ticks.split("/", -1));
    }

    @Test
    void aVolumeThatOnlyGrowsIsRefusedUntilTheUserDecides() throws IOException {
        Path file = write(
                "abc.csv",
                IntStream.range(0, 10)
                        .mapToObj(row -> "/@" + row + ",5," + (1_000 + row * row))
                        .collect(Collectors.joining("", "time,price,volume", "")));

        assertThatThrownBy(() -> Reading.of("", file))
                .hasMessageContaining("cumulative daily volume or the trade size");
        assertThat(Reading.of("--columns size=", file).ticks).hasSize(10).allMatch(tick -> tick.endsWith(" 5 0"));
        assertThat(Reading.of("--columns size=volume", file).ticks.getLast()).endsWith(" 5 1081");
    }

    @Test
    void aTickerWhoseOpenChangesIsRefusedUntilTheUserDecides() throws IOException {
        Path file = write("abc.csv", "time,open,high,low,last/@1,2,4,1,3/@2,3,4,1,2");

        assertThatThrownBy(() -> Reading.of("", file)).hasMessageContaining("a bar close or a trade price");
        assertThat(Reading.of("--columns close=last", file).ticks).hasSize(8);
        assertThat(Reading.of("--columns price=last", file).ticks).hasSize(2);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            value = {
                TRADES + "|" + BARS + "| as trades and not as bars",
                TRADES + "| time,price,size,agg_trade_id/@1,5,3,1 | as trades and not as aggregated trades",
                BARS + "| time,open,close/@0,5,6/@2,5,6/@4,5,6/@6,5,6/@8,5,6 | as bars of a different length",
                "time,open,close/2025-03-04,5,6 |" + TRADES + "| as bars and not as trades",
                "time,price,id/@1,5,7 | time,price,id,exchange/@1,5,7,N | as trades and not as trades of venues",
                TRADES + "|" + TRADES + "| with the same values",
                TRADES + "| time,price,size/@2,50,1 | judging by its name. They may or may not be the same"
            })
    void twoFilesOfOneSymbolAndTimeAreRefusedIfTheirSumIsInDoubt(String first, String second, String reason)
            throws IOException {
        Path[] files = {write("ABC_1.csv", first), write("ABC_2.csv", second)};

        assertThatThrownBy(() -> Reading.of("", files))
                .hasMessageContainingAll("ABC_2.csv: ", "ABC_1.csv contains ABC for the same period, " + reason);
    }

    @ParameterizedTest(name = "{0} and {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "ABC_1.csv      |" + TRADES + "| ABC_2.csv      | time,price,size/@3,7,1/@4,7,1 | ''           | 4",
                "ABC_1.csv      |" + TRADES + "| ABC_2.csv      | time,price,size/@2,7,1        | --symbol ABC | 3",
                "ABC/part-0.csv |" + TRADES + "| ABC/part-1.csv | time,price,size/@2,7,1        | ''           | 3",
                "ABC_1.csv      |" + BARS + "  | ABC_2.csv      | time,open,close/@0,5,6/@5,5,6 | ''           | 8",
                "ABC_trades.csv |" + TRADES + "| ABC_quotes.csv | time,bid,ask/@2,4,7           | ''           | 4",
                "ABC_1.csv      |" + BARS + "  | ABC_2.csv      |" + BARS + "                   | ''           | 4"
            })
    void otherFilesOfOneSymbolAreJoined(
            String name, String first, String otherName, String second, String option, int ticks) throws IOException {
        assertThat(Reading.of(option, write(name, first), write(otherName, second)).ticks)
                .hasSize(ticks);
    }

    private Path write(String name, String lines) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(
                folder.resolve(name), lines.replace("@", "174108240").replace('/', '\n'));
    }
}
