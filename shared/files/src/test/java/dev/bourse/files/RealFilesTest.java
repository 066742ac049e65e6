package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.SharedData;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads real files, and compares the counts with those of other programs (awk and Python). */
@Tag("long")
final class RealFilesTest {
    /** Number of ticks, sum of sizes and sum of prices of one symbol. */
    private record Sum(long ticks, long size, long price) {
        static final Sum ZERO = new Sum(0, 0, 0);

        Sum plus(long tickPrice, long tickSize) {
            return new Sum(ticks + 1, size + tickSize, price + tickPrice);
        }
    }

    private final LocalInstruments instruments = new LocalInstruments(Universe.EMPTY, true);
    private final Map<String, Sum> sums = new TreeMap<>();
    private long firstTime = Long.MAX_VALUE;
    private long lastTime;

    private FeedReport read(Path path) throws Exception {
        try (Recording ticks = Recording.read(
                List.of(path), FileOptions.from(Settings.of(Map.of())), instruments, ReadListener.NONE)) {
            ticks.replay(tick -> {
                String symbol = instruments.byId(tick.instrument).orElseThrow().symbol();
                if (TickFlags.isTrade(tick.flags)) {
                    sums.merge(
                            symbol,
                            Sum.ZERO.plus(tick.price, tick.size),
                            (sum, one) -> sum.plus(tick.price, tick.size));
                }
                firstTime = Math.min(firstTime, tick.millis());
                lastTime = Math.max(lastTime, tick.millis());
            });
            return ticks.report();
        }
    }

    @Test
    void allUsTradesBecomeTicks() throws Exception {
        FeedReport report = read(SharedData.file("trades/us_trades_20131007_AIG_BAC_IBM_SPY.csv.gz"));

        assertThat(report.records()).isEqualTo(388_418);
        assertThat(report.accepted()).isEqualTo(388_417);
        assertThat(report.ticks()).isEqualTo(388_417);
        assertThat(report.notTicks()).isEqualTo(Map.of(RecordVerdict.HEADER, 1L));
        assertThat(report.rejected()).isEmpty();
        assertThat(sums)
                .isEqualTo(Map.of(
                        "AIG", new Sum(25_351, 5_300_449, 12_405_452_300L),
                        "BAC", new Sum(88_172, 64_411_712, 12_225_568_500L),
                        "IBM", new Sum(24_293, 3_960_352, 44_345_491_900L),
                        "SPY", new Sum(250_601, 97_062_721, 420_822_986_800L)));
        assertThat(Instant.ofEpochMilli(firstTime)).isEqualTo(Instant.parse("2013-10-07T08:00:00.464Z"));
    }

    @Test
    void cryptoTradesAndQuotesBecomeTicksAndOtherMessagesAreRecognised() throws Exception {
        FeedReport report = read(SharedData.file("crypto/btcusdt_spot_20240808.gz"));

        assertThat(report.records()).isEqualTo(41_249);
        assertThat(report.accepted()).isEqualTo(9_757 + 28_040);
        assertThat(report.notTicks()).isEqualTo(Map.of(RecordVerdict.BOOK, 3_452L));
        assertThat(report.rejected()).isEmpty();
        assertThat(sums).isEqualTo(Map.of("BTCUSDT", new Sum(9_757, 21_203_315_000L, 60_218_026_539_000_000L)));
        assertThat(instruments.universe().bySymbol("BTCUSDT").map(Instrument::priceDecimals))
                .contains(8);
    }

    @Test
    void dailyPricesBecomeOneBarPerRow() throws Exception {
        FeedReport report = read(SharedData.file("daily/us_56_daily_2003_2008.csv"));

        assertThat(report.records()).isEqualTo(70_448);
        assertThat(report.ticks()).isEqualTo(70_448);
        assertThat(report.rejected()).isEmpty();
        assertThat(sums).hasSize(56);
        assertThat(Instant.ofEpochMilli(firstTime)).isEqualTo(Instant.parse("2003-01-02T23:59:59.999Z"));
    }

    @Test
    void itchTradesBecomeTicks() throws Exception {
        FeedReport report = read(SharedData.file("itch/ex20101224.TEST_ITCH_50"));

        assertThat(report.records()).isEqualTo(12_012);
        assertThat(report.accepted()).isEqualTo(5_180);
        assertThat(report.notTicks()).isEqualTo(Map.of(RecordVerdict.REFERENCE, 12L, RecordVerdict.BOOK, 6_703L));
        assertThat(report.rejected()).isEqualTo(Map.of(RecordVerdict.UNKNOWN_ORDER, 117L));
        assertThat(sums.get("ALC")).extracting(Sum::ticks, Sum::size).containsExactly(1_911L, 95_822L);
        assertThat(sums.get("BOB")).extracting(Sum::ticks, Sum::size).containsExactly(1_794L, 579_962L);
        assertThat(sums.get("CHAR")).extracting(Sum::ticks, Sum::size).containsExactly(1_475L, 58_146L);
    }
}
