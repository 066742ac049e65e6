package dev.bourse.classification.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.classification.builtin.RangeEngine;
import dev.bourse.classification.engine.Engine;
import dev.bourse.market.message.StateLayout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Engines are found by id and created from payloads of any size, whose checksum must be right. */
class EngineLoaderTest {
    private static final EngineLoader LOADER = EngineLoader.fromClassPath();
    private static final String EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    @Test
    void theEnginesThatComeWithBourseLoadFromTheClassPath() {
        List<EngineLoader.Loaded> loaded =
                LOADER.load(List.of("range", "crossover", "reversion"), ConfiguredPayloads.BUILT_IN);
        assertThat(loaded).extracting(one -> one.engine().id()).containsExactly("range", "crossover", "reversion");
        assertThat(loaded).allSatisfy(one -> assertThat(one.checksum()).hasSize(64));
    }

    @Test
    void aPayloadInAFileIsLoadedIfItsChecksumIsRight(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("range.txt"), "");
        Map<String, String> location = Map.of("range", file.toString());
        ConfiguredPayloads source = new ConfiguredPayloads(location, Map.of("range", EMPTY_SHA256));
        assertThat(LOADER.load(List.of("range"), source).getFirst().checksum()).isEqualTo(EMPTY_SHA256);
    }

    @Test
    void aPayloadWithAWrongChecksumIsRejectedWithBothChecksums() {
        PayloadSource source = text("lookback 20\n", Optional.of(EMPTY_SHA256));
        assertThatThrownBy(() -> LOADER.load(List.of("range"), source))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has SHA-256 ")
                .hasMessageContaining("expected " + EMPTY_SHA256);
    }

    @Test
    void anUnknownEngineIsRejectedWithTheKnownOnes() {
        assertThatThrownBy(() -> LOADER.load(List.of("oracle"), ConfiguredPayloads.BUILT_IN))
                .hasMessageStartingWith("an engine must be one of crossover, range, reversion, but is 'oracle'");
    }

    @Test
    void aMissingFileIsNamed() {
        ConfiguredPayloads source = new ConfiguredPayloads(Map.of("range", "/nowhere/range.txt"), Map.of());
        assertThatThrownBy(() -> LOADER.load(List.of("range"), source))
                .hasMessageContaining("engine 'range': /nowhere/range.txt cannot be read");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "lookback|line 1 has no value",
                "lookback 1|lookback must be an integer from 2 to 10000, but is '1'",
                "depth 5|line 1 has unknown parameter 'depth', expected one of",
                "symbol AAPL lookback|line 1 has 'lookback', expected name=value",
                "symbol AAPL|line 1 is not 'symbol NAME name=value ...'",
                "symbol AAPL lookback=x|lookback must be an integer from 2 to 10000, but is 'x'"
            })
    void anInvalidLineIsRejectedWithItsNumberAndWhatIsAllowed(String line, String message) {
        assertThatThrownBy(() -> LOADER.load(List.of("range"), text(line, Optional.empty())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void duplicateSymbolsAndOverlongLinesAreRejected() {
        String twice = "symbol A lookback=5\nsymbol A lookback=6\n";
        assertThatThrownBy(() -> LOADER.load(List.of("range"), text(twice, Optional.empty())))
                .hasMessageContaining("line 2 lists symbol 'A' more than once");
        assertThatThrownBy(() -> LOADER.load(List.of("range"), text("x".repeat(5_000), Optional.empty())))
                .hasMessageContaining("is longer than the limit of 4096 bytes");
    }

    @Test
    void anEngineTakesLessMemoryThanItsLargePayload() {
        long bytes = Boolean.getBoolean("bourse.all") ? 300_000_000 : 300_000_000 / 16;
        PayloadSource source = engine -> Optional.of(
                new PayloadSource.Payload("generated", Optional.empty(), () -> new GeneratedPayload(bytes)));
        long before = used();
        Engine engine = LOADER.load(List.of("range"), source).getFirst().engine();
        long held = used() - before;
        assertThat(held).isLessThan(bytes);
        assertThatThrownBy(() -> engine.require(new StateLayout(List.of(20))))
                .hasMessageContaining("engine 'range' requires lookback 50");
        assertThat(engine.id()).isEqualTo(RangeEngine.ID);
    }

    private static long used() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private static PayloadSource text(String text, Optional<String> sha256) {
        return engine -> Optional.of(new PayloadSource.Payload(
                "a text", sha256, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Generates lines such as {@code symbol S0000001 lookback=50 margin=3} up to a number of bytes. */
    private static final class GeneratedPayload extends InputStream {
        private static final int LAST_DIGIT = "symbol S000000".length();

        private final long bytes;
        private final byte[] line = "symbol S0000000 lookback=50 margin=0\n".getBytes(StandardCharsets.US_ASCII);
        private int at = line.length;
        private int number;
        private long written;

        GeneratedPayload(long bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0];
        }

        @Override
        public int read(byte[] target, int from, int max) {
            int count = 0;
            while (count < max && (at < line.length || nextLine())) {
                int part = Math.min(max - count, line.length - at);
                System.arraycopy(line, at, target, from + count, part);
                at += part;
                count += part;
            }
            return count == 0 && max > 0 ? -1 : count;
        }

        /** Changes the digits in place, because a new text would take longer than parsing it. */
        private boolean nextLine() {
            if (written >= bytes) {
                return false;
            }
            for (int place = LAST_DIGIT, rest = number; rest > 0; place--, rest /= 10) {
                line[place] = (byte) ('0' + rest % 10);
            }
            line[line.length - 2] = (byte) ('0' + number++ % 10);
            written += line.length;
            at = 0;
            return true;
        }
    }
}
