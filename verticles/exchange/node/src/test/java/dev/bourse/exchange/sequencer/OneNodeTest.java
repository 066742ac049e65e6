package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.BoundedReplay;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Clock;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node with a journal: trading, restarts, snapshots, replay and failures. */
class OneNodeTest {
    @TempDir
    Path directory;

    private final TestMarket market = new TestMarket();
    private final List<String> ends = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private NodeOptions options = NodeOptions.local(Path.of("unused"), 0, 1, 1);

    @BeforeEach
    void choosePorts() throws Exception {
        options = NodeUnderTest.options(directory, 0, 1, FreePorts.firstOf(10));
    }

    @Test
    @DisplayName("Orders are placed, executed and cancelled through a node, and outputs are read by number")
    void placesExecutesCancels() {
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            send(client, List.of(market.order(1, Side.SELL, 100, 10)));
            client.awaitAnswers();
            long sell = market.lastCorrelationId();
            long orderId = orderId(client.answer(sell).get(0));
            send(client, List.of(market.order(2, Side.BUY, 100, 4), market.cancel(1, orderId)));
            client.awaitAnswers();

            List<String> outputs = client.outputs(List.of(OutputSource.local(node.keys())), 1, client.lastOutput());
            assertThat(outputs.stream().map(OneNodeTest::name).skip(14))
                    .containsExactly(
                            "OrderAccepted",
                            "OrderRested",
                            "OrderAccepted",
                            "PriceBandsSet",
                            "Executed",
                            "Executed",
                            "OrderCancelled");
            assertThat(client.answers.values().stream().flatMap(List::stream))
                    .isEqualTo(outputs.subList(1, outputs.size()));
            assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
            assertThat(client.outputs(List.of(OutputSource.local(node.keys())), 15, 16))
                    .isEqualTo(outputs.subList(14, 16));
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("A node with wrong money takes no snapshot and says so, and a restart repairs it from the journal")
    void refusesSnapshotOfWrongState() {
        List<SequencerService> services = new ArrayList<>();
        try (SequencerNode node = SequencerNode.start(options, ends::add, started -> {
                    services.add(new SequencerService(
                            options,
                            (cluster, next) -> OutputSink.none(),
                            () -> {},
                            () -> true,
                            started.counts(),
                            SequencerService.LogTime.IGNORED));
                    return services.getFirst();
                });
                TestClient client = client(node)) {
            send(client, market.opening());
            client.awaitAnswers();
            Assets assets = (Assets) field(services.getFirst(), "exchange", "core", "state", "assets");
            assets.addToTotal(assets.assetId(0), 1);
            node.requestSnapshot();
            client.await("violation", () -> node.counts().isViolated() && node.errors() > 0);
            assertThat(node.counts().snapshots()).isZero();
        }
        assertThat(ends).isEmpty();
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            client.await("snapshot", () -> {
                node.requestSnapshot();
                return node.counts().snapshots() > 0;
            });
            assertThat(node.counts().isViolated()).isFalse();
            assertThat(node.counts().commandNumber()).isGreaterThanOrEqualTo(sent.size());
        }
    }

    @Test
    @DisplayName("A model that rests between outputs still gets all of them, and answers queries during its rest")
    void aRestingModelFollows() {
        options = new NodeOptions(
                options.directory(),
                0,
                options.ports(),
                options.secrets(),
                options.timeouts(),
                options.journal(),
                new NodeOptions.NodeResources(1 << 20, 4 << 20, 1_000, 1_000, NodeOptions.NodeResources.ANY_CPU),
                options.sessions());
        try (SequencerNode node = start();
                TestClient client = client(node);
                ModelHost<OutputCount> host = new ModelHost<>(
                        ConnectedOutputs.over(() -> ExchangeConnection.local(
                                options.driverDirectory().toString(), node.keys(), Duration.ofMinutes(1), _ -> {})),
                        new ModelSnapshots("count", SnapshotOptions.none()),
                        OutputCount::new,
                        Clock.SYSTEM,
                        4)) {
            host.restBetweenOutputs(Duration.ofDays(1));
            send(client, market.opening());
            client.awaitAnswers();
            host.start();
            for (int round = 0; round < 3; round++) {
                send(client, market.orders(50));
                client.awaitAnswers();
                client.await("all outputs in the model", () -> host.number() >= client.lastOutput());

                CompletableFuture<Long> answer = new CompletableFuture<>();
                assertThat(host.ask(OutputCount::number, answer::complete, answer::completeExceptionally))
                        .isTrue();
                assertThat(answer.join()).isEqualTo(client.lastOutput());
            }
        }
        assertThat(ends).isEmpty();
    }

    private static final class OutputCount implements ExchangeModel {
        private long number;

        @Override
        public void onOutput(DirectBuffer buffer, int offset, int length) {
            number++;
        }

        long number() {
            return number;
        }

        @Override
        public long since() {
            return 0;
        }

        @Override
        public void seed(ExchangeState state) {
            number = state.number();
        }

        @Override
        public void transfer(Snapshot snapshot) {
            number = snapshot.number("number", number);
        }
    }

    private static Object field(Object of, String... names) {
        Object found = of;
        for (String name : names) {
            found = FieldSupport.EXTRACTION.fieldValue(name, Object.class, found);
        }
        return found;
    }

    @Test
    @DisplayName("The node's timer runs the slices of a large order, and a restart repeats them")
    void runsSlicesWithoutCommands() {
        List<String> outputs;
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            send(
                    client,
                    IntStream.range(0, 2_100)
                            .mapToObj(i -> market.order(1, Side.SELL, 100, 1))
                            .toList());
            send(client, List.of(market.order(2, Side.BUY, 100, 2_101)));
            client.awaitAnswers();

            long last = client.lastOutput() + 2 * 1_100 + 1;
            outputs = client.outputs(List.of(OutputSource.local(node.keys())), 1, last);
            assertThat(outputs.getLast()).startsWith("OrderRested").contains(" remaining=1 ");
        }
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, List.of(market.markSnapshot(1)));
            client.awaitAnswers();
            assertThat(client.lastOutput()).isEqualTo(outputs.size() + 1);
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("A restart from a snapshot and the journal after it gives the same state and outputs as"
            + " an exchange without a restart")
    void restartsFromSnapshotAndJournal() {
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            send(client, market.orders(2_000));
            send(client, List.of(market.markSnapshot(1)));
            send(client, market.orders(2_000));
            client.awaitAnswers();
            client.await("snapshot", () -> node.counts().snapshots() == 1);
            send(client, market.orders(500));
            client.awaitAnswers();
        }
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.orders(100));
            send(client, List.of(market.markSnapshot(2)));
            client.awaitAnswers();

            long last = client.lastOutput();
            List<String> outputs = client.outputs(options.outputSources("127.0.0.1"), 1, last);
            assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
            assertThat(outputs.get((int) last - 1)).startsWith("SnapshotMarked").contains(" stateHash=");
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("The journal before the retained snapshots is deleted, and the node can restart without it")
    void purgesTheJournal() throws Exception {
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            for (int i = 1; i <= 4; i++) {
                int taken = i;
                send(client, market.orders(4_000));
                client.awaitAnswers();
                node.requestSnapshot();
                client.await("snapshot " + i, () -> node.counts().snapshots() == taken);
            }
            Path first = options.archiveDirectory().resolve(journal() + "-0.rec");
            client.await("deleted files of the journal", () -> !Files.exists(first));
        }
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, List.of(market.markSnapshot(1)));
            client.awaitAnswers();

            long last = client.lastOutput();
            List<String> outputs = client.outputs(List.of(OutputSource.local(node.keys())), 1, last);
            assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
        }
    }

    @Test
    @DisplayName("A client that reads no answers is disconnected. Others continue, and it receives each answer after it"
            + " has reconnected")
    void disconnectsASlowClient() {
        ClientOptions remote = new ClientOptions(
                options.ingressEndpoints(),
                NodeUnderTest.gateway(options),
                "127.0.0.1",
                8_192,
                16_384,
                Duration.ofMinutes(1),
                Duration.ofMillis(10));
        try (SequencerNode node = start();
                TestClient client = client(node);
                TestClient slow = new TestClient(node.driverDirectory(), remote)) {
            send(client, market.opening());
            client.awaitAnswers();
            slow.await("a connection", slow.session::isConnected);
            List<byte[]> many = market.orders(8_000);
            for (byte[] order : many) {
                slow.session.send(new UnsafeBuffer(order), 0, order.length);
            }
            for (int i = 0; i < 8; i++) {
                slow.session.poll();
            }
            client.await("the end of the slow session", () -> node.counts().closedSessions() == 1);
            send(client, List.of(market.order(1, Side.SELL, 5_000, 1)));
            client.awaitAnswers();
            assertThat(slow.session.unanswered()).isPositive();

            slow.awaitAnswers();
            assertThat(slow.answers).hasSize(many.size());
            assertThat(slow.duplicates).isEmpty();
            assertThat(slow.unknown).isEmpty();
            assertThat(slow.repeated()).isPositive();
        }
    }

    @Test
    @DisplayName("A marked node begins one new timeline before any other command, and its journal says so")
    void beginsATimelineOnce() throws Exception {
        Timelines first;
        long fork;
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            client.awaitAnswers();
            first = node.counts().timelines();
            fork = client.lastOutput();
        }
        NextTimeline.mark(options.directory(), 3);
        List<String> recorded = List.of();
        for (int start = 0; start < 2; start++) {
            try (SequencerNode node = start();
                    TestClient client = client(node)) {
                send(client, market.orders(1));
                client.awaitAnswers();
                recorded = client.bytes(List.of(OutputSource.local(node.keys())), 1, client.lastOutput());
                Timelines now = node.counts().timelines();
                assertThat(now)
                        .isEqualTo(first.with(new Timeline(3, now.current().id(), fork)));
            }
        }

        assertThat(replayed()).isEqualTo(recorded);

        Files.writeString(options.directory().resolve(NextTimeline.FILE), "timeline 4");
        assertThatThrownBy(this::start).isInstanceOf(StartFailure.class).hasMessageContaining("restore the node again");
    }

    @Test
    @DisplayName("A second node in the same directory is rejected, and the error has the first one's process")
    void rejectsADirectoryInUse() {
        try (SequencerNode node = start()) {
            assertThat(node.ended()).isNull();
            assertThatThrownBy(this::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageContaining("process " + ProcessHandle.current().pid())
                    .hasMessageContaining("--exchange.directory");
        }
    }

    @Test
    @DisplayName("A node starts although a killed process left its mark files")
    void startsDespiteMarkFilesOfAKilledProcess() throws Exception {
        start().close();
        Path mark = options.clusterDirectory().resolve("cluster-mark.dat");
        byte[] closed = Files.readAllBytes(mark);
        byte[] ofARunningProcess;
        try (SequencerNode node = start()) {
            assertThat(node.ended()).isNull();
            ofARunningProcess = Files.readAllBytes(mark);
        }
        assertThat(ofARunningProcess).isNotEqualTo(closed);
        Files.write(mark, ofARunningProcess);

        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            client.awaitAnswers();
        }
    }

    @Test
    @DisplayName("A replay of a node's directory gives the outputs that the node recorded, byte for byte")
    void replaysTheDirectory() throws Exception {
        List<String> recorded;
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            send(client, market.orders(3_000));
            client.awaitAnswers();
            send(client, List.of(market.markSnapshot(1)));
            client.awaitAnswers();
            recorded = client.bytes(List.of(OutputSource.local(node.keys())), 1, client.lastOutput());
        }

        assertThat(replayed()).isEqualTo(recorded);
        assertThat(ArchiveReplay.end(ArchiveContents.read(options.directory())).command())
                .isEqualTo(1 + sent.size());
    }

    private List<String> replayed() throws IOException {
        List<String> replayed = new ArrayList<>();
        BoundedReplay.run(
                options.directory(),
                BoundedReplay.Range.ALL,
                (buffer, offset, length) -> replayed.add(TestClient.hex(buffer, offset, length)));
        return replayed;
    }

    @Test
    @DisplayName("The only node repairs its journal from its archive. Without one, it names the file and the cure")
    void rejectsADamagedJournal() throws Exception {
        NodeOptions plain = options;
        options = NodeUnderTest.archiving(
                directory.resolve("archive").toString(),
                directory,
                plain.ports().base());
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            send(client, market.orders(2_000));
            client.awaitAnswers();
        }
        Path file = options.archiveDirectory().resolve(journal() + "-0.rec");
        byte[] intact = Arrays.copyOf(Files.readAllBytes(file), 110_000);
        // A multiple of 32 could be the length of a frame, which no checksum covers.
        flip(file, 100_008);

        assertThatThrownBy(() -> SequencerNode.start(plain, ends::add))
                .isInstanceOf(StartFailure.class)
                .hasMessageStartingWith(file + " is damaged")
                .hasMessageContaining("Restore the node");
        try (SequencerNode node = start()) {
            assertThat(node.repairs().repairs()).isOne();
            assertThat(Files.readAllBytes(file)).startsWith(intact);
        }
    }

    @Test
    @DisplayName("The only node heals changed bytes in its snapshot, its outputs and all its lists")
    void healsByItself() throws Exception {
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.opening());
            for (int id = 1; id <= 2; id++) {
                int taken = id;
                send(client, market.orders(300));
                send(client, List.of(market.markSnapshot(id)));
                client.await("a snapshot", () -> node.counts().snapshots() == taken);
            }
            send(client, market.orders(300));
            client.awaitAnswers();
        }
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            flip(options.archiveDirectory().resolve(log.getLatestSnapshot(0).recordingId + "-0.rec"), 1_000);
        }
        flip(options.archiveDirectory().resolve("0-0.rec"), 50_000);
        flip(options.archiveDirectory().resolve("archive.catalog"), 100);
        flip(options.archiveDirectory().resolve("archive-mark.dat"), 0);
        flip(options.clusterDirectory().resolve("recording.log"), 18);
        flip(options.clusterDirectory().resolve("node-state.dat"), 29);

        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, market.orders(10));
            client.awaitAnswers();

            List<String> outputs = client.outputs(List.of(OutputSource.local(node.keys())), 1, client.lastOutput());
            assertThat(outputs).isEqualTo(ReplayedOutputs.outputs(sent, outputs));
            assertThat(node.repairs().repairs()).isEqualTo(5);
            client.await("both snapshots again", () -> node.counts().snapshots() == 2);
        }
        assertThat(ends).isEmpty();
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    @DisplayName("A node on a full disk is rejected, and the error has the space that it needs")
    void rejectsAFullDisk() {
        assertThat(DiskSpace.shortage(Path.of("data"), 10L << 20, 256L << 20))
                .hasValueSatisfying(why -> assertThat(why)
                        .contains("10 MB are free")
                        .contains("needs 256 MB")
                        .contains("Free some space"));
        assertThat(DiskSpace.shortage(Path.of("data"), 256L << 20, 256L << 20)).isEmpty();
    }

    @Test
    @DisplayName("After a time that is three days ahead got into the log, the dead man's switch still fires")
    void goesOnAfterAWrongTime() {
        Clock ahead = () -> Clock.SYSTEM.nanos() + Duration.ofDays(3).toNanos();
        try (SequencerNode node = SequencerNode.start(options, ends::add, ahead, ClockOptions.DEFAULT);
                TestClient client = client(node)) {
            send(client, market.opening());
            client.awaitAnswers();
        }
        try (SequencerNode node = start();
                TestClient client = client(node)) {
            send(client, List.of(market.order(1, Side.SELL, 100, 10), market.cancelAfter(1, 100_000)));
            client.awaitAnswers();
            assertThat(client.answers.values().stream().flatMap(List::stream))
                    .anyMatch(line -> line.contains("OrderRested"));
            long answered = client.lastOutput();
            client.await(
                    "the timer",
                    () -> node.counts().outputNumber() > answered
                            && node.counts().openOrders() == 0);
            assertThat(node.refusesClock()).isTrue();
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("A node whose service fails on its own thread at the start ends, and says why")
    void endsIfAThreadFailsAtTheStart() {
        OutputSink.Opening failing = (cluster, next) -> {
            throw new IllegalStateException("Archive connect timeout");
        };
        try (SequencerNode node = SequencerNode.start(
                options,
                ends::add,
                started -> new SequencerService(
                        options, failing, () -> {}, () -> false, started.counts(), SequencerService.LogTime.IGNORED))) {
            assertThatThrownBy(node::awaitStarted).hasMessageContaining("Archive connect timeout");
            assertThat(ends).singleElement().asString().contains("Archive connect timeout");
            // These read memory that the parts have unmapped by now.
            assertThat(node.isServing()).isFalse();
            node.requestSnapshot();
        }
    }

    private SequencerNode start() {
        return SequencerNode.start(options, ends::add);
    }

    private static TestClient client(SequencerNode node) {
        return new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()));
    }

    private void send(TestClient client, List<byte[]> commands) {
        sent.addAll(commands);
        client.sendAll(commands);
    }

    private long journal() {
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            return log.findLastTermRecordingId();
        }
    }

    private static String name(String output) {
        return output.substring(0, output.indexOf(' '));
    }

    private static long orderId(String output) {
        return Long.parseLong(output.replaceFirst(".* orderId=(\\d+) .*", "$1"));
    }
}
