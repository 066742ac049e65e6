package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of Databento, in which instrument 7 is ESH5 on 4 March 2025 and NQH5 on the next day. */
final class DbnFilesTest {
    private static final long SECOND = 1_000_000_000;
    private static final long TIME = Instant.parse("2025-03-04T15:00:00Z").getEpochSecond() * SECOND;
    private static final long CENT = 10_000_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aTradeHasTheSymbolOfItsDayInEachVersion(int version) throws IOException {
        byte[] file = file(version, event(0, 48, TIME, 'T', 'B'), event(0, 48, TIME + 86_400 * SECOND, 'T', 'A'));

        assertThat(read(Zstd.compress(file)).ticks)
                .containsExactly("2025-03-04T15:00:00Z ESH5 83.25 2 buy", "2025-03-05T15:00:00Z NQH5 83.25 2 sell");
    }

    @ParameterizedTest
    @ValueSource(ints = {0x01, 0x0A, 0xB1})
    void anEventOfTheBookIsAQuoteAndATradeFollowsItsQuote(int type) throws IOException {
        ByteBuffer oneSided = level(event(type, 368, TIME + SECOND, 'C', 'A')).putLong(56, DbnReader.NO_PRICE);

        assertThat(read(file(3, level(event(type, 368, TIME, 'T', 'B')), oneSided)).ticks)
                .containsExactly(
                        "2025-03-04T15:00:00Z ESH5 83 5 bid",
                        "2025-03-04T15:00:00Z ESH5 83.25 7 ask",
                        "2025-03-04T15:00:00Z ESH5 83.25 2 buy",
                        "2025-03-04T15:00:01Z ESH5 83 5 bid",
                        "2025-03-04T15:00:01Z ESH5 0 0 ask");
    }

    @Test
    void aSampleIsAQuoteAtTheEndOfItsIntervalAndNoTrade() throws IOException {
        ByteBuffer sample = level(event(0xC4, 80, TIME, '\0', 'N')).putLong(8, DbnReader.NO_TIME);

        assertThat(read(file(2, sample)).ticks)
                .containsExactly("2025-03-04T15:00:00Z ESH5 83 5 bid", "2025-03-04T15:00:00Z ESH5 83.25 7 ask");
    }

    @Test
    void barsAreRead() throws IOException {
        Reading reading = read(file(2, bar(TIME), bar(TIME + 60 * SECOND)));

        assertThat(reading.ticks)
                .hasSize(8)
                .startsWith("2025-03-04T15:00:59.999Z ESH5 83.25 0")
                .endsWith("2025-03-04T15:01:59.999Z ESH5 83.5 120");
    }

    @Test
    void ofTheEventsOfOrdersOnlyTheTradeCountsAndNotItsFills() throws IOException {
        byte[] file = file(3, order('A'), order('T'), order('F'), order('C'), header(0x12, 40, TIME));

        Reading reading = read(file);

        assertThat(reading.ticks).containsExactly("2025-03-04T15:00:00Z ESH5 83.25 2 sell");
        assertThat(reading.rejects).isEmpty();
        try (DbnReader dbn = new DbnReader(new ByteArrayInputStream(file))) {
            assertThat(dbn.next()).isTrue();
            assertThat(List.<Object>of(dbn.kind(), dbn.orderId(), dbn.action(), dbn.flags(), dbn.receiveTime()))
                    .containsExactly(DbnReader.Kind.ORDER, 99L, 'A', DbnReader.LAST, TIME + 5);
        }
    }

    @Test
    void aLiveSessionNamesItsInstrumentsInRecords() throws IOException {
        ByteBuffer mapping = header(0x16, 176, TIME).put(89, "CLJ5".getBytes(StandardCharsets.US_ASCII));

        assertThat(read(file(3, mapping, event(0, 48, TIME, 'T', 'N'))).ticks)
                .containsExactly("2025-03-04T15:00:00Z CLJ5 83.25 2");
    }

    @Test
    void theDescriptionsInADownloadAreLeftOut() throws IOException {
        Files.writeString(folder.resolve("metadata.json"), "{\"version\": 1}");
        Files.write(folder.resolve("glbx-mdp3-20250304.mbo.dbn"), file(3, order('T')));

        assertThat(Reading.of("", folder).ticks).hasSize(1);
    }

    @Test
    void damageIsRefusedWithItsRecordAndReason() {
        byte[] two = file(3, order('A'), order('T'));

        assertRefused(Arrays.copyOf(two, two.length - 1), "record 2: the file is damaged or truncated");
        assertRefused(Arrays.copyOf(two, 60), "the metadata is damaged or truncated");
        assertRefused(file(4), "the DBN version must be from 1 to 3, but is 4");
        assertRefused(
                file(3, order('A'), order('X')),
                "record 2: the action must be one of the letters ACMRTFN, but has the code 88");
        assertRefused(file(3, header(0xA0, 48, TIME)), "record 1: it has 48 bytes, but its type 160 needs 56");
        assertRefused(file(3, header(0x77, 48, TIME)), "record 1: its type 119 is not defined in DBN");
        assertRefused(file(3, order('A').put(0, (byte) 0)), "record 1: its length is less than");
    }

    @Test
    void noDamagedByteCausesAnotherFailureThanARefusal() {
        byte[] whole = file(1, order('A'), level(event(1, 80, TIME, 'T', 'B')));
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= (byte) 0xff;
            try (DbnReader dbn = new DbnReader(new ByteArrayInputStream(damaged))) {
                while (dbn.next()) {
                    assertThat(dbn.symbol()).isNotNull();
                }
            } catch (IOException refused) {
                assertThat(refused).hasMessageMatching("(record \\d|the metadata|the file).*");
            }
        }
    }

    private void assertRefused(byte[] file, String reason) {
        assertThatThrownBy(() -> read(file)).isInstanceOf(IOException.class).hasMessageContaining(reason);
    }

    private Reading read(byte[] file) throws IOException {
        return Reading.of("", Files.write(folder.resolve("file.dbn"), file));
    }

    private static ByteBuffer header(int type, int bytes, long time) {
        return ByteBuffer.allocate(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(0, (byte) (bytes / 4))
                .put(1, (byte) type)
                .putInt(4, 7)
                .putLong(8, time);
    }

    private static ByteBuffer event(int type, int bytes, long time, char action, char side) {
        return header(type, bytes, time)
                .putLong(16, 8_325 * CENT)
                .putInt(24, 2)
                .put(28, (byte) action)
                .put(29, (byte) side)
                .putLong(32, time + 5);
    }

    private static ByteBuffer level(ByteBuffer event) {
        return event.putLong(48, 8_300 * CENT)
                .putLong(56, 8_325 * CENT)
                .putInt(64, 5)
                .putInt(68, 7);
    }

    private static ByteBuffer order(char action) {
        return header(0xA0, 56, TIME)
                .putLong(16, 99)
                .putLong(24, 8_325 * CENT)
                .putInt(32, 2)
                .put(36, (byte) DbnReader.LAST)
                .put(38, (byte) action)
                .put(39, (byte) 'A')
                .putLong(40, TIME + 5);
    }

    private static ByteBuffer bar(long time) {
        return header(0x21, 56, time)
                .putLong(16, 8_325 * CENT)
                .putLong(24, 8_400 * CENT)
                .putLong(32, 8_300 * CENT)
                .putLong(40, 8_350 * CENT)
                .putLong(48, 120);
    }

    private static byte[] file(int version, ByteBuffer... records) {
        int symbolBytes = version == 1 ? 22 : 71;
        byte[] bytes = new byte[4_096];
        ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        file.put(text("DBN", 3)).put((byte) version).putInt(0).put(text("GLBX.MDP3", 16));
        // The symbols were asked for by their names.
        file.put(version == 1 ? 58 : 50, (byte) 1).putShort(53, (short) (version == 1 ? 0 : symbolBytes));
        file.position(124).putInt(2);
        for (int day = 0; day < 2; day++) {
            file.put(text(day == 0 ? "ESH5" : "NQH5", symbolBytes)).putInt(1);
            file.putInt(20_250_304 + day).putInt(20_250_305 + day).put(text("7", symbolBytes));
        }
        file.putInt(4, file.position() - 8);
        for (ByteBuffer entry : records) {
            file.put(entry);
        }
        return Arrays.copyOf(bytes, file.position());
    }

    private static byte[] text(String text, int bytes) {
        return Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), bytes);
    }
}
