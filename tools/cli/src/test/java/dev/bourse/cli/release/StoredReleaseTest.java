package dev.bourse.cli.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.adapter.history.record.RecordedMarket;
import dev.bourse.classification.checkpoint.ClassificationCheckpoint;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.reporting.live.Replica;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build reads what each release wrote, and until a switch it writes the same bytes. If a test fails, the change
 * needs a version, see {@code docs/guides/change-a-rule-or-a-format.md}. Never write the data of a release again.
 */
class StoredReleaseTest {
    private static final String RELEASES = "dev.bourse.cli.release.StoredRelease#all";
    private static final String ADVICE = "see docs/guides/change-a-rule-or-a-format.md";
    private static final List<String> SCHEMAS = List.of("core.xml", "sequencer.xml", "binary.xml", "multicast.xml");
    static final Map<String, Supplier<ExchangeModel>> MODELS = Map.of(
            "gateway",
            () -> new ReadModel(new ReadModel.Bounds(200, 200), event -> {}),
            "marketdata",
            () -> new MarketModel(MarketLimits.DEFAULTS, new MarketListener() {}),
            "reporting",
            Replica::new,
            "history",
            RecordedMarket::new);

    @BeforeAll
    static void writeANewRelease() throws IOException {
        if (StoredRelease.toWrite().isEmpty()) {
            return;
        }
        StoredRelease release = StoredRelease.toWrite().get();
        StoredJournal journal = StoredJournal.record(new StoredJournal.Replica());
        release.write("journal", journal.bytes());
        release.write("exchange.snapshot", save(replay(journal, journal.firstHalf()).exchange::transfer));
        for (Map.Entry<String, Supplier<ExchangeModel>> model : MODELS.entrySet()) {
            ExchangeModel half = follow(model.getValue().get(), firstHalf(journal.outputs()));
            release.write(model.getKey() + ".snapshot", save(half, journal.version()));
        }
        for (String schema : SCHEMAS) {
            release.write(schema, schema(schema));
        }
        release.write("migrations", String.join("\n", migrations()).getBytes(UTF_8));
        release.write("states.checkpoint", states());
        release.write("classes.checkpoint", classes().bytes());
        release.write(
                "history.columns",
                historyColumns().collect(Collectors.joining("\n")).getBytes(UTF_8));
    }

    @Test
    void theJournalOfTheNextReleaseHasEveryKindOfCommandAndOutput() {
        StoredJournal.Replica leader = new StoredJournal.Replica();
        StoredJournal.record(leader);

        assertThat(CoreSchema.CORE.messages().stream()
                        .filter(message -> !leader.kinds.contains(message.templateId()))
                        .map(CoreSchema.Message::name))
                .as("kinds that EveryCommand does not cause, and only a second build can switch")
                .containsExactly("VersionSwitched");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsJournalGivesTheSameOutputsAndProposesTheSameChecksums(StoredRelease release) {
        StoredJournal journal = StoredJournal.of(release.read("journal"));
        StoredJournal.Replica replica = new StoredJournal.Replica();
        int compared = 0;
        for (StoredJournal.Event event : journal.events()) {
            if (event.session() == StoredJournal.Event.CHECKSUMS) {
                assertThat(replica.checksums.poll()).as(ADVICE).isEqualTo(event.message());
            }
            replica.apply(event, journal.version());
            for (; compared < Math.min(replica.outputs.size(), journal.outputs().size()); compared++) {
                requireEqual(replica.outputs.get(compared), journal.outputs().get(compared));
            }
        }

        assertThat(replica.exchange.verified())
                .isEqualTo(journal.outputs().size())
                .isEqualTo(replica.outputs.size());
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsSnapshotIsLoadedAndContinuedAndThisBuildWouldWriteTheSame(StoredRelease release) {
        StoredJournal journal = StoredJournal.of(release.read("journal"));
        byte[] stored = release.read("exchange.snapshot");
        StoredJournal.Replica restarted = new StoredJournal.Replica();
        load(stored, restarted.exchange::transfer);
        journal.secondHalf().forEach(event -> restarted.apply(event, journal.version()));

        assertThat(restarted.exchange.verified()).isEqualTo(journal.outputs().size());
        assertThat(restarted.exchange.view().violation()).isEmpty();
        requireSame("the exchange", save(replay(journal, journal.firstHalf()).exchange::transfer), stored);
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void theSnapshotsOfItsReadersAreLoadedAndContinued(StoredRelease release) {
        StoredJournal journal = StoredJournal.of(release.read("journal"));
        List<byte[]> outputs = journal.outputs();
        MODELS.forEach((name, empty) -> {
            byte[] stored = release.read(name + ".snapshot");
            ExchangeModel restarted = empty.get();
            load(stored, snapshot -> {
                snapshot.version(name, 0);
                restarted.transfer(snapshot);
            });
            assertThat(save(restarted, journal.version()).length)
                    .as("the size of the snapshot of %s, %s", name, ADVICE)
                    .isEqualTo(stored.length);

            follow(restarted, outputs.subList(outputs.size() / 2, outputs.size()));
            assertThat(fields(restarted, journal.version()))
                    .as("the sums of the fields of %s, %s", name, ADVICE)
                    .isEqualTo(fields(follow(empty.get(), outputs), journal.version()));
        });
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsCheckpointsAreLoadedAndWrittenAsItReadsThem(StoredRelease release) {
        StatePartition partition = emptyPartition();
        long watermark = StateCheckpoint.restore(release.read("states.checkpoint"), partition);
        ClassificationCheckpoint classes = ClassificationCheckpoint.of(release.read("classes.checkpoint"));

        int version = StoredJournal.of(release.read("journal")).version();
        DataVersion.setOfCluster(version);
        try {
            if (version >= DataVersion.OLDEST_OF_PIPELINE) {
                requireSame("the states", bytes(partition, watermark), release.read("states.checkpoint"));
            } else {
                StatePartition converted = emptyPartition();
                StateCheckpoint.restore(bytes(partition, watermark), converted);
                assertThat(converted.version()).isEqualTo(DataVersion.OLDEST_OF_PIPELINE);
                assertThat(converted.latest().records())
                        .isNotEmpty()
                        .isEqualTo(partition.latest().records());
            }
            requireSame("the classes", classes.bytes(), release.read("classes.checkpoint"));
        } finally {
            DataVersion.setOfCluster(DataVersion.NEWEST);
        }
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsMessagesHaveOnlyGrownAndItsHistoryKeepsItsColumns(StoredRelease release) throws IOException {
        for (String schema : SCHEMAS) {
            assertThat(SchemaGrowth.faults(release.read(schema), schema(schema)))
                    .as(schema)
                    .isEmpty();
        }
        assertThat(historyColumns())
                .containsAll(new String(release.read("history.columns"), UTF_8)
                        .lines()
                        .toList());
    }

    /** A running database has the checksums of its migrations, and a group refuses to start with others. */
    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsMigrationsAreUnchanged(StoredRelease release) throws IOException {
        // No group opens the fix schema any more.
        List<String> released = new String(release.read("migrations"), UTF_8)
                .lines()
                .filter(line -> !line.startsWith("fix/"))
                .toList();

        assertThat(migrations()).containsAll(released);
    }

    private static List<String> migrations() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> groups = Files.walk(StoredRelease.ROOT.resolve("verticles"), 2)) {
            for (Path folder : groups.map(group -> group.resolve("src/main/resources/database"))
                    .filter(Files::exists)
                    .toList()) {
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        found.add(folder.relativize(file) + " "
                                + Files.readAllLines(file).hashCode());
                    }
                }
            }
        }
        return found.stream().sorted().toList();
    }

    @Test
    void aChangeThatWouldBeMisreadIsFound() {
        String before = "<s version='2'><enum name='E'><v name='A'>1</v></enum>"
                + "<message name='M' id='1'><f name='a' type='int64'/></message></s>";
        String now = "<s version='3'><enum name='E'><v name='A'>2</v><v name='B'>3</v></enum>"
                + "<message name='M' id='1'><f name='b' sinceVersion='3'/><f name='a' type='int32'/><f name='c'/>"
                + "</message></s>";

        assertThat(SchemaGrowth.faults(before.getBytes(UTF_8), now.getBytes(UTF_8)))
                .containsExactly(
                        "/E/A was '1', and is now '2'",
                        "/M/a was 'type=int64', and is now 'type=int32'",
                        "/M must keep its fields in their order, and new ones go to its end",
                        "/M/c is new, and needs sinceVersion=\"3\"");
    }

    private static StoredJournal.Replica replay(StoredJournal journal, List<StoredJournal.Event> events) {
        StoredJournal.Replica replica = new StoredJournal.Replica();
        events.forEach(event -> replica.apply(event, journal.version()));
        return replica;
    }

    private static List<byte[]> firstHalf(List<byte[]> outputs) {
        return outputs.subList(0, outputs.size() / 2);
    }

    private static ExchangeModel follow(ExchangeModel model, List<byte[]> outputs) {
        outputs.forEach(output -> model.onOutput(new UnsafeBuffer(output), 0, output.length));
        return model;
    }

    private static void requireEqual(byte[] output, byte[] recorded) {
        if (!Arrays.equals(output, recorded)) {
            MessageText text = new MessageText();
            assertThat(text.text(new UnsafeBuffer(output), 0))
                    .as("a rule has changed without a version, " + ADVICE)
                    .isEqualTo(text.text(new UnsafeBuffer(recorded), 0));
            assertThat(output).as("the bytes of an output").isEqualTo(recorded);
        }
    }

    private static void requireSame(String what, byte[] bytes, byte[] stored) {
        assertThat(Arrays.mismatch(bytes, stored))
                .as("the first byte at which the snapshot of %s differs, %s", what, ADVICE)
                .isEqualTo(-1);
    }

    /** A model saves its hash maps in any order, so this sums up the values of each field. */
    private static Map<String, Long> fields(ExchangeModel model, int version) {
        Map<String, Long> sums = new TreeMap<>();
        Snapshot summing = new Snapshot(false) {
            @Override
            public long number(String name, long value) {
                sums.merge(name, Long.rotateLeft(value * 0x9E3779B97F4A7C15L, 31) + 1, Long::sum);
                return value;
            }
        };
        summing.version("the model", version);
        model.transfer(summing);
        return sums;
    }

    private static byte[] save(ExchangeModel model, int version) {
        return save(snapshot -> {
            snapshot.version("the model", version);
            model.transfer(snapshot);
        });
    }

    private static byte[] save(Consumer<Snapshot> state) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter((block, length) -> bytes.write(block, 0, length));
        state.accept(writer);
        writer.finish();
        return bytes.toByteArray();
    }

    private static void load(byte[] stored, Consumer<Snapshot> state) {
        ByteArrayInputStream bytes = new ByteArrayInputStream(stored);
        SnapshotReader reader = new SnapshotReader((into, length) -> bytes.readNBytes(into, 0, length));
        state.accept(reader);
        reader.finish();
    }

    private static byte[] schema(String name) throws IOException {
        try (InputStream in = StoredReleaseTest.class.getResourceAsStream("/protocol/" + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        }
    }

    private static Stream<String> historyColumns() {
        return Stream.of(HistoryTable.values())
                .map(table -> table.wireName() + ": "
                        + table.columns().stream()
                                .map(column -> column.name() + " " + column.type())
                                .collect(Collectors.joining(", ")));
    }

    private static StatePartition emptyPartition() {
        return new StatePartition(0, new Partitions(1), StateRules.DEFAULT);
    }

    /** Two instruments after some minutes of ticks. */
    private static byte[] states() {
        StatePartition partition = emptyPartition();
        partition.add(new Instrument(0, "ACME", 2, 0, 1, 1, 0));
        partition.add(new Instrument(1, "BOLT", 2, 0, 1, 1, 0));
        Random random = new Random(1);
        long time = 1_700_000_000_000L;
        for (int number = 1; number <= 200; number++) {
            time += random.nextInt(5_000);
            TickBatchBuilder ticks = new TickBatchBuilder(2);
            for (int id = 0; id < 2; id++) {
                ticks.add(
                        id,
                        number,
                        time,
                        10_000 + random.nextInt(100),
                        1 + random.nextInt(100),
                        TickFlags.TRADE,
                        number);
            }
            partition.apply(ticks.build(new BatchHeader(0, 1, number, time - 1_000, number, 0)));
        }
        return bytes(partition, time);
    }

    private static byte[] bytes(StatePartition partition, long watermark) {
        StateCheckpoint checkpoint = new StateCheckpoint(partition, watermark);
        checkpoint.step(Integer.MAX_VALUE);
        return checkpoint.bytes();
    }

    private static ClassificationCheckpoint classes() {
        return new ClassificationCheckpoint(
                1_700_000_000_000L,
                List.of(new ClassificationCheckpoint.EngineIdentity("range", "1", "aa")),
                new TreeMap<>(Map.of(0, new int[] {2}, 1, new int[] {-1})),
                77);
    }
}
