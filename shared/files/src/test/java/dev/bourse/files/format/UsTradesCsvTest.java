package dev.bourse.files.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.files.record.TickSink;
import dev.bourse.market.instrument.Universe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UsTradesCsvTest {
    private static final String HEADER = "ms_since_midnight_NY,...\n";
    private static final String LINE = "14400464,ABC,1674100,100,P,20002000,0\n";
    private static final String GOOD = "7 1381132800464 1674100 100";

    @Test
    void ticksDoNotDependOnTheBlocksThatAreRead() {
        byte[] all = (HEADER + LINE + LINE).getBytes(StandardCharsets.UTF_8);
        for (int cut = 0; cut <= all.length; cut++) {
            FormatRun run = FormatRun.closed(TickFormat.US_TRADES);
            int taken = run.take(Arrays.copyOf(all, cut), false);
            run.read(Arrays.copyOfRange(all, taken, all.length));
            assertThat(run.ticks).containsExactly(GOOD, GOOD);
        }
    }

    @Test
    void aLineAboveTheLimitIsRejectedOnceAndNotBuffered() {
        FormatRun run = FormatRun.closed(TickFormat.US_TRADES);
        run.take(HEADER.getBytes(StandardCharsets.UTF_8), false);
        byte[] part = new byte[2 << 20];
        Arrays.fill(part, (byte) '9');

        for (int sent = 0; sent < 100 << 20; sent += part.length) {
            assertThat(run.take(part, false)).isEqualTo(part.length);
        }
        run.read("9\n" + LINE);

        assertThat(run.verdicts())
                .isEqualTo(Map.of(RecordVerdict.HEADER, 1L, RecordVerdict.TOO_LONG, 1L, RecordVerdict.ACCEPTED, 1L));
    }

    @Test
    void aConditionIsNotTakenForAnEarlierOneThatBeginsAlike() {
        String lines = Stream.of("20002000", "200020000", "1", "1\0", "20002000", "1")
                .map(condition -> LINE.replace("20002000", condition))
                .collect(Collectors.joining());

        FormatRun run = FormatRun.closed(TickFormat.US_TRADES).read(HEADER + lines);

        assertThat(run.verdicts())
                .isEqualTo(Map.of(RecordVerdict.HEADER, 1L, RecordVerdict.MALFORMED, 2L, RecordVerdict.ACCEPTED, 4L));
    }

    @Test
    void eachOfMoreConditionsThanAreRememberedHasItsOwnFlags() {
        int[] masks = new SplittableRandom(1)
                .ints(5_000)
                .map(bits -> bits & (bits >>> 7) & (bits >>> 13))
                .toArray();
        UsTradesCsv format = new UsTradesCsv(new SymbolCache(new LocalInstruments(Universe.EMPTY, true)), 0);
        List<Integer> found = new ArrayList<>();
        TickSink sink = (instrument, time, price, size, flags) -> found.add(flags);

        format.line(new byte[0], 0, 0, sink);
        for (int mask : masks) {
            byte[] line = LINE.replace("20002000", Integer.toHexString(mask)).getBytes(StandardCharsets.UTF_8);
            format.line(line, 0, line.length - 1, sink);
        }

        assertThat(found)
                .isEqualTo(Arrays.stream(masks).mapToObj(SaleConditions::ofMask).toList());
    }

    @ParameterizedTest(name = "US trades: {0} is rejected as {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "14400464,ABC,1674100,100,P,20002000|TRUNCATED",
                "14400464,ABC,1674100,100,P,20002000,|TRUNCATED",
                "14400464,ABC,1674100,100,P,20002000,1|SUSPICIOUS",
                "14400464,ABC,1674100,100,P,20002000,0,9|MALFORMED",
                "14400464,ABC,1674100,100,P,2000200x,0|MALFORMED",
                "86400000,ABC,1674100,100,P,20002000,0|TIME_RANGE",
                "1x,ABC,1674100,100,P,20002000,0|TIME",
                "14400464,ABC,-1674100,100,P,20002000,0|PRICE_RANGE",
                "14400464,ABC,1674100,0,P,20002000,0|SIZE_RANGE",
                "14400464,XYZ,1674100,100,P,20002000,0|UNKNOWN_SYMBOL"
            })
    void invalidUsTradesAreRejected(String line, RecordVerdict verdict) {
        FormatRun run = FormatRun.closed(TickFormat.US_TRADES)
                .read("ms_since_midnight_NY,...\n" + line + "\n14400464,ABC,1674100,100,P,20002000,0\n");

        assertThat(run.verdicts()).isEqualTo(Map.of(RecordVerdict.HEADER, 1L, verdict, 1L, RecordVerdict.ACCEPTED, 1L));
        assertThat(run.ticks).containsExactly(GOOD);
    }
}
