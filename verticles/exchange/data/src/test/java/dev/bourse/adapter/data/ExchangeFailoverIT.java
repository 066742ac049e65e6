package dev.bourse.adapter.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.DataGroup;
import dev.bourse.data.LoggedTicks;
import dev.bourse.data.TickCollector;
import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running exchange and two data processes that read its trades. One of them is killed during trading. */
final class ExchangeFailoverIT {
    private static final int INSTRUMENTS = 12;
    private static final int ORDERS = 2_000;

    private final TestCluster cluster = TestNode.cluster().with("cluster.partitions", "16");
    private final SimulatedSession session =
            new SimulatedSession(new SimulatedSession.Settings(5, INSTRUMENTS, 40, 300, false));
    /** A second exchange core that gets the same commands and returns the expected trades. */
    private final ExchangeCore referenceCore = new ExchangeCore(64);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();
    private final List<String> matches = new ArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    private static final class Ignored implements AnswerListener {
        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {}

        @Override
        public void onUnknown(long correlationId, String why) {}
    }

    private static void run(TestNode node, Map<String, String> values) {
        Settings settings = Settings.of(values);
        DataGroup group = new DataGroup();
        group.check(settings);
        assertThat(settings.faults()).isEmpty();
        group.deploy(node.node(), settings).mapEmpty().await();
    }

    private void trade(ExchangeClient client, int orders) {
        for (int left = orders; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            int length = session.next();
            referenceCore.apply(session.buffer(), 0, length, referenceCore.commandNumber(), (buffer, offset, size) -> {
                session.onOutput(buffer, offset, size);
                note(buffer, offset);
            });
            assertThat(client.send(session.buffer(), 0, length))
                    .as("the queue has room for all commands")
                    .isTrue();
        }
    }

    private void note(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        if (header.templateId() == ExecutedDecoder.TEMPLATE_ID) {
            executed.wrapAndApplyHeader(buffer, offset, header);
            if (executed.liquidity() == Liquidity.TAKER) {
                matches.add("S" + executed.instrumentId() + "/USD " + executed.price() + " x " + executed.quantity());
            }
        }
    }

    private List<String> matches(String symbol) {
        return matches.stream().filter(match -> match.startsWith(symbol + " ")).toList();
    }

    @Test
    void afterADataProcessIsKilledTheLogHasEveryTradeOnce() {
        int port = FreePorts.firstOf(NodePorts.OF_A_NODE);
        Map<String, String> settings = Map.of(
                "data.feed",
                "exchange",
                "data.exchange.history",
                "3650d",
                "exchange.port",
                String.valueOf(port),
                "exchange.secrets",
                folder.resolve("secrets").toString());
        try (SequencerNode exchange = SequencerNode.start(
                        NodeOptions.local(folder, 0, 1, port).withSyncLevel(0), why -> {});
                ExchangeConnection connection = exchange.connect(Duration.ofSeconds(10), failure -> {});
                ExchangeClient client =
                        ExchangeClient.start(connection.aeron(), connection.client(), 1 << 20, new Ignored());
                TestNode reader = cluster.start("web");
                TestNode first = cluster.start("data");
                TestNode second = cluster.start("data")) {
            await().until(() -> reader.node().hazelcast().getPartitionService().isClusterSafe());
            LoggedTicks log = new LoggedTicks(reader.node());
            run(first, settings);
            run(second, settings);
            trade(client, ORDERS / 2);
            await().until(log::count, equalTo(matches.size()));
            trade(client, ORDERS / 4);
            first.kill();
            trade(client, ORDERS / 4);

            await().until(log::count, equalTo(matches.size()));
            for (int instrument = 1; instrument <= INSTRUMENTS; instrument++) {
                String symbol = "S" + instrument + "/USD";
                assertThat(log.of(symbol).stream().map(tick -> symbol + " " + tick.price() + " x " + tick.size()))
                        .isEqualTo(matches(symbol))
                        .isNotEmpty();
                assertThat(log.of(symbol).stream().map(TickCollector.Tick::time))
                        .isSorted();
            }
            log.assertOrdered();
            assertThat(exchange.ended()).isNull();
        }
    }
}
