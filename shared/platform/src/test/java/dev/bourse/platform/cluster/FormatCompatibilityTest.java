package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.SerializationConfig;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.internal.serialization.impl.HeapData;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.cluster.ownership.AcquireLease;
import dev.bourse.platform.cluster.ownership.GiveBackLease;
import dev.bourse.platform.cluster.ownership.Lease;
import dev.bourse.platform.cluster.registry.InstrumentRow;
import dev.bourse.platform.cluster.replay.LogSerializers;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.PartitionLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Data that release 0.3.0 wrote into the cluster or onto the event bus can still be read. The bytes in
 * {@code formats/3} never change. Those in {@code formats/2} stay in replay logs after a version switch.
 */
@ExtendWith(OldestVersion.class)
class FormatCompatibilityTest {
    private static final BatchHeader HEADER = new BatchHeader(3, 7, 9, 1_700_000_000_000L, 13, 15);
    private static final List<LogEntry> ENTRIES =
            List.of(new LogEntry(5, new byte[] {1, 2}, new byte[] {3}), new LogEntry(6, new byte[] {4}, new byte[0]));
    private static final LogMark MARK = new LogMark(5, new byte[] {9, 8});

    private final InternalSerializationService cluster = service();

    static Stream<Arguments> batches() {
        Signal signal = new Signal(
                5,
                "^ÜBER",
                new Signal.Source("range", "1"),
                "NEW_HIGH",
                5_000,
                new Signal.Cause(41, 1_700_000_000_123L),
                List.of(new Signal.Input("last", 10_100, 2), new Signal.Input("maximum", StateField.ABSENT, 4)));
        return Stream.of(
                Arguments.of(
                        "ticks",
                        new TickBatch(
                                HEADER,
                                new int[] {5, 69},
                                new long[] {1, 2},
                                new long[] {3, 4},
                                new long[] {-1, 6},
                                new long[] {7, 0})),
                Arguments.of("signals", new SignalBatch(HEADER, List.of(signal))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("batches")
    void aBatchOfTheFirstVersionIsRead(String name, Batch batch) {
        assertThat(BatchCodec.decode(ByteBuffer.wrap(bytes(2, name)))).isEqualTo(batch);
    }

    @Test
    void ticksAreWrittenAsTheLastReleaseReadsThem() {
        assertThat(BatchCodec.encode(BatchCodec.decode(ByteBuffer.wrap(bytes(2, "ticks")))))
                .isEqualTo(bytes("ticks"));
    }

    @Test
    void statesOfTheFirstVersionAreRejected() {
        assertThatThrownBy(() -> BatchCodec.decode(ByteBuffer.wrap(bytes(2, "states"))))
                .isInstanceOf(VersionException.class);
    }

    static Stream<Arguments> forms() {
        return Stream.of(
                Arguments.of("head", new LogHead(7, 5, 6, 99, MARK, new byte[] {3})),
                Arguments.of("slice", new LogSlice(5, 6, ENTRIES)),
                Arguments.of("result", new AppendResult(AppendResult.Outcome.FENCED, 6, 99)),
                Arguments.of("lease", new Lease(1_700_000_000_000L, "node")),
                Arguments.of("acquire", new AcquireLease("node", Set.of("dead"), 1_700_000_000_000L)),
                Arguments.of("give-back", new GiveBackLease("node", 7)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void storedAndSentObjectsOfTheLastReleaseAreRead(String name, Object form) {
        assertThat(read(name)).isEqualTo(form);
        assertThat(cluster.toData(form).toByteArray()).isEqualTo(bytes(name));
    }

    @Test
    void aLogOfTheFirstVersionIsRead() {
        PartitionLog log = PartitionLog.of(bytes(2, "log"));
        assertThat(log.head())
                .isEqualTo(new LogHead(7, 1, 2, log.head().bytes(), new LogMark(2, new byte[] {9}), new byte[0]));
        assertThat(log.read(0, 1_000).entries())
                .containsExactly(
                        new LogEntry(1, new byte[] {1, 2}, new byte[] {3}),
                        new LogEntry(2, new byte[] {4}, new byte[0]));
        assertThat(log.toBytes()).isEqualTo(bytes("log"));
        assertThat(((PartitionLog) read("log-form")).toBytes()).isEqualTo(bytes("log"));
    }

    @Test
    void anInstrumentOfTheFirstVersionIsRead() {
        String row = "7,ACME,2,0,5,100,12345";
        Instrument instrument = new Instrument(7, "ACME", 2, 0, 5, 100, 12_345);
        assertThat(InstrumentRow.read(row)).isEqualTo(instrument);
        assertThat(InstrumentRow.of(instrument)).isEqualTo(row);
    }

    private Object read(String name) {
        return Objects.requireNonNull(cluster.toObject(new HeapData(bytes(name))));
    }

    private static InternalSerializationService service() {
        SerializationConfig config = new SerializationConfig();
        LogSerializers.register(config);
        return new DefaultSerializationServiceBuilder().setConfig(config).build();
    }

    private static byte[] bytes(String name) {
        return bytes(3, name);
    }

    private static byte[] bytes(int version, String name) {
        try (InputStream in =
                FormatCompatibilityTest.class.getResourceAsStream("/formats/" + version + "/" + name + ".hex")) {
            String hex = new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        } catch (IOException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
