package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.file.SharedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads small files in the formats of {@link RealFilesTest}. Their ticks were worked out by hand. */
final class InventedFilesTest {
    @TempDir
    Path folder;

    @Test
    void usTradesCountFromMidnightInNewYorkAndObeyTheirConditions() throws IOException {
        Path file = SharedData.compressed(folder.resolve("us_trades_20250310_ACME_BOLT.csv.gz"), """
                ms_since_midnight_NY,symbol,price_x10000,size,exchange,sale_condition,suspicious
                14400250,ACME,1203000,300,P,20002000,0
                34200000,BOLT,87650,12000,N,20000040,0
                34200000,ACME,1204575,100,D,1,0
                34200001,ACME,1204600,200,Q,20000020,0
                45000000,BOLT,9876500,100,D,1,1
                57600000,BOLT,88100,9000,N,1000000,0
                71999999,ACME,1199900,100,P,2000,0
                """);

        Reading reading = Reading.of("", file);

        assertThat(reading.ticks)
                .containsExactly(
                        "2025-03-10T08:00:00.250Z ACME 120.3 300 volume-only",
                        "2025-03-10T13:30:00Z BOLT 8.765 12000",
                        "2025-03-10T13:30:00Z ACME 120.4575 100",
                        "2025-03-10T13:30:00.001Z ACME 120.46 200",
                        "2025-03-10T20:00:00Z BOLT 8.81 9000 volume-only",
                        "2025-03-10T23:59:59.999Z ACME 119.99 100 volume-only");
        assertThat(reading.rejects).singleElement().asString().startsWith("6 suspicious");
    }

    /** A quote has no time, so it gets that of the trade before it. */
    @Test
    void messagesOfBinanceGetTheTimesOfTheVenueAndNotThoseOfTheReceiver() throws IOException {
        Path file = SharedData.compressed(folder.resolve("btcusdt_spot.gz"), SharedData.invented("binance.txt"));

        Reading reading = Reading.of("", file);

        assertThat(reading.ticks)
                .map(tick -> tick.replace("2025-03-04T15:00:", "").replace("Z BTCUSDT", ""))
                .containsExactly(
                        "00.120 50000.01 0.1 buy",
                        "00.120 50000 1.5 bid",
                        "00.120 50000.01 0.4 ask",
                        "00.120 50000 1.25 bid",
                        "00.120 50000.01 0.4 ask",
                        "01.150 50000.01 0.4 buy",
                        "01.150 50001 0.3 buy",
                        "01.150 50000 1.25 bid",
                        "01.150 50001 0.5 ask",
                        "02.250 50000 1.25 sell",
                        "02.250 49990 4.5 bid",
                        "02.250 49992 1.2 ask",
                        "03.350 49990 0.00012 sell",
                        "03.350 49990 4.49988 bid",
                        "03.350 49992 1.2 ask");
        assertThat(reading.rejects).isEmpty();
    }

    @Test
    void dailyPricesInTheOrderOfTheirSymbolsBecomeABarAtTheEndOfEachDay() throws IOException {
        Path file = Files.writeString(folder.resolve("daily.csv"), """
                symbol,date,open,close
                ACME,2025-03-07,21.4,21.75
                ACME,2025-03-10,21.8,20.0
                BOLT,2025-03-07,3.125,3.1
                BOLT,2025-03-10,3.05,3.0625
                """);

        assertThat(Reading.of("", file).ticks)
                .containsExactly(
                        "2025-03-07T23:59:59.999Z ACME 21.4 0",
                        "2025-03-07T23:59:59.999Z ACME 21.75 0",
                        "2025-03-07T23:59:59.999Z BOLT 3.125 0",
                        "2025-03-07T23:59:59.999Z BOLT 3.1 0",
                        "2025-03-10T23:59:59.999Z ACME 21.8 0",
                        "2025-03-10T23:59:59.999Z ACME 20 0",
                        "2025-03-10T23:59:59.999Z BOLT 3.05 0",
                        "2025-03-10T23:59:59.999Z BOLT 3.0625 0");
    }

    @Test
    void itchWithoutLengthsGivesItsTradesAndRejectsUnknownOrders() throws IOException {
        byte[] messages =
                HexFormat.of().parseHex(SharedData.invented("itch.hex").replaceAll("#.*|\\s", ""));

        Reading reading = Reading.of("", Files.write(folder.resolve("ex20250304.TEST_ITCH_50"), messages));

        assertThat(reading.ticks)
                .containsExactly(
                        "2025-03-04T14:30:05Z ACME 10 40",
                        "2025-03-04T14:30:08Z ACME 10.04 20",
                        "2025-03-04T14:30:10Z BOLT 20.45 30",
                        "2025-03-04T14:30:13Z BOLT 20.5 70");
        assertThat(reading.rejects)
                .map(reject -> reject.substring(0, reject.indexOf(':')))
                .containsExactly("10 unknown_order", "15 unknown_order");
    }
}
