package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.follow.FollowedDigest;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeAccount;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers continue after restarts and after old outputs were deleted, with a real node. */
class PurgedOutputsTest {
    private static final long KEPT_BYTES = 1 << 20;

    @TempDir
    Path directory;

    private final TestMarket market = new TestMarket();
    private final ExchangeCore twin = new ExchangeCore(100);
    private final List<String> ends = new ArrayList<>();
    /** The twin's state when the newest snapshot was taken. */
    private List<String> stateOfTwin = List.of();

    private NodeOptions options = NodeOptions.local(Path.of("unused"), 0, 1, 1);

    @BeforeEach
    void choosePorts() throws Exception {
        options = NodeUnderTest.keeping(KEPT_BYTES, directory, FreePorts.firstOf(10));
    }

    @Test
    @DisplayName("A restarted reader continues from its snapshot. If needed outputs were purged, it starts"
            + " from the exchange's state in the node's newest snapshot, and counts the missed outputs")
    void readersContinueAfterOutputsWerePurged() {
        Path folder = directory.resolve("reader");
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            FollowedOutputs.Source source = ConnectedOutputs.over(() -> connect(node));
            applyToTwin(TestMarket.beginTimeline(1));
            send(client, market.opening());
            send(client, market.orders(1_000));
            client.awaitAnswers();
            long atSnapshot = client.lastOutput();
            assertThat(linesOf(source.exchangeState()))
                    .as("the state before the first snapshot of the node")
                    .isEqualTo(linesOf(twin.view().exchangeState()));
            long whole;
            try (FollowedDigest first = new FollowedDigest(source, folder).readTo(atSnapshot)) {
                first.snapshot();
                send(client, market.orders(500));
                client.awaitAnswers();
                whole = first.readTo(client.lastOutput()).model.hash;
            }
            try (FollowedDigest again = new FollowedDigest(source, folder).readTo(client.lastOutput())) {
                assertThat(again.starts).containsExactly("SNAPSHOT " + atSnapshot + " missed 0");
                assertThat(again.model.hash).isEqualTo(whole);
            }

            long atState = tradeUntilDeleted(node, client);
            send(client, market.orders(200));
            client.awaitAnswers();

            ExchangeState state = source.exchangeState();
            assertThat(state.number()).isEqualTo(atState);
            assertThat(linesOf(state)).isEqualTo(stateOfTwin).isNotEmpty();
            try (FollowedDigest fresh =
                            new FollowedDigest(source, directory.resolve("other")).readTo(client.lastOutput());
                    FollowedDigest old = new FollowedDigest(source, folder).readTo(client.lastOutput())) {
                assertThat(fresh.starts).containsExactly("FIRST 0 missed 0", "EXCHANGE_STATE " + atState + " missed 0");
                assertThat(old.starts)
                        .containsExactly("EXCHANGE_STATE " + atState + " missed " + (atState - atSnapshot));
                assertThat(old.model.hash).isEqualTo(fresh.model.hash);
            }
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("A reader detects a node that was restarted without its journal, and stops. A new reader"
            + " ignores a snapshot that is ahead of the exchange")
    void readersDetectAnotherExchange() throws Exception {
        AtomicReference<SequencerNode> current = new AtomicReference<>();
        FollowedOutputs.Source source = ConnectedOutputs.over(() -> connect(Objects.requireNonNull(current.get())));
        try (FollowedDigest reader = new FollowedDigest(source, directory.resolve("reader"))) {
            long last;
            try (SequencerNode node = SequencerNode.start(options, ends::add)) {
                current.set(node);
                last = trade(node, 100);
                reader.readTo(last).snapshot();
            }
            NodeOptions replaced =
                    NodeUnderTest.keeping(KEPT_BYTES, directory.resolve("afresh"), FreePorts.firstOf(10));
            try (SequencerNode node = SequencerNode.start(replaced, ends::add)) {
                current.set(node);
                long less = trade(node, 10);
                assertThat(less).isLessThan(last);
                try (FollowedDigest next =
                        new FollowedDigest(source, directory.resolve("reader"), Duration.ZERO).readTo(less)) {
                    assertThat(next.starts).containsExactly("FIRST 0 missed 0");
                    assertThat(next.snapshots.unusable()).isEqualTo(1);
                }
                long more = trade(node, 300);
                assertThat(more).isGreaterThan(last);

                assertThatThrownBy(() -> reader.readTo(more)).isInstanceOf(ExchangeReplacedException.class);
                assertThat(reader.model.number).isEqualTo(last);
            }
        }
        assertThat(ends).isEmpty();
    }

    private long trade(SequencerNode node, int orders) {
        TestMarket fresh = new TestMarket();
        try (TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(fresh.opening());
            client.sendAll(fresh.orders(orders));
            client.awaitAnswers();
            return client.lastOutput();
        }
    }

    /** Trades and takes snapshots until output 1 is deleted. Returns the last output in the newest snapshot. */
    private long tradeUntilDeleted(SequencerNode node, TestClient client) {
        long last;
        long taken = node.counts().snapshots();
        do {
            send(client, market.orders(6_000));
            client.awaitAnswers();
            last = client.lastOutput();
            stateOfTwin = linesOf(twin.view().exchangeState());
            long expected = ++taken;
            node.requestSnapshot();
            client.await("snapshot " + expected, () -> node.counts().snapshots() == expected);
        } while (!isDeleted(node, client, taken));
        assertThat(twin.outputNumber()).isEqualTo(last);
        return last;
    }

    /**
     * The node deletes old outputs twice a second, and the first snapshots may leave too few of them to delete. A
     * reader that stays connected would block the deletion.
     */
    private static boolean isDeleted(SequencerNode node, TestClient client, long snapshots) {
        long deadline = System.nanoTime() + (snapshots < 3 ? 0 : 3_000_000_000L);
        try {
            do {
                client.outputs(List.of(OutputSource.local(node.keys())), 1, 1);
            } while (System.nanoTime() - deadline < 0);
            return false;
        } catch (OutputsPurgedException gone) {
            return true;
        }
    }

    private static ExchangeConnection connect(SequencerNode node) {
        return node.connect(Duration.ofSeconds(5), failure -> {});
    }

    private void send(TestClient client, List<byte[]> commands) {
        client.sendAll(commands);
        commands.forEach(this::applyToTwin);
    }

    private void applyToTwin(byte[] command) {
        twin.apply(new UnsafeBuffer(command), 0, command.length, twin.commandNumber(), (buffer, offset, length) -> {});
    }

    private static List<String> linesOf(ExchangeState exchangeState) {
        List<String> lines = new ArrayList<>();
        exchangeState.visit(new ExchangeStateVisitor() {
            @Override
            public void asset(int id, String symbol, int decimals) {
                lines.add("asset " + id + " " + symbol + " " + decimals);
            }

            @Override
            public void instrument(ExchangeInstrument instrument) {
                lines.add(instrument.toString());
            }

            @Override
            public void account(ExchangeAccount account) {
                lines.add(account.toString());
            }

            @Override
            public void balance(int account, int asset, long available, long held) {
                lines.add("balance " + account + " " + asset + " " + available + " " + held);
            }

            @Override
            public void order(ExchangeOrder order) {
                lines.add(order.toString());
            }
        });
        return lines;
    }
}
