package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.archive.BoundedReplay;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.TradingDay;
import dev.bourse.market.calendar.Transition;
import dev.bourse.platform.process.FreePorts;
import io.aeron.driver.MediaDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, each in its own process, trade by the calendar of New York on an accelerated clock. */
@Tag("long")
class TradingDaysIT {
    private static final int NODES = 3;
    private static final Instant BEGIN = Instant.parse("2026-12-23T10:00:00Z");

    /** The second day closes early. A holiday and a weekend follow it. */
    private static final List<LocalDate> DAYS =
            List.of(LocalDate.of(2026, 12, 23), LocalDate.of(2026, 12, 24), LocalDate.of(2026, 12, 28));

    private static final long PRICE = 100;
    /**
     * Orders trade before the opening, in both auctions and between them. One order at each transition does not trade.
     */
    private static final String TRADED_AND_EXPIRED = " traded 40, expired 4";

    @TempDir
    Path directory;

    private final NodeProcess[] nodes = new NodeProcess[NODES];
    private final TestMarket market = new TestMarket();
    private final TradingCalendar calendar = TradingCalendar.of(TradingCalendar.US_EQUITIES);
    private FastTime time;
    private int port;
    private int kills;

    @BeforeEach
    void startNodes() throws Exception {
        time = FastTime.open(directory.resolve("time"));
        time.putForward(BEGIN);
        port = FreePorts.firstOf(NODES * NodePorts.OF_A_NODE);
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
    }

    @AfterEach
    void endNodes() throws Exception {
        for (int node = 0; node < NODES; node++) {
            nodes[node].kill();
            IoUtil.delete(options(node).driverDirectory().toFile(), true);
        }
    }

    @Test
    @Timeout(900)
    @DisplayName("If a node is killed at each kind of transition during three trading days, all nodes and"
            + " a replay of the journal have the same outputs and state, and each day its own trades")
    void continuesAfterKillsAtEachTransition() throws Exception {
        List<String> outputs;
        List<String> bytes;
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options(0));
                TestClient client = new TestClient(driver.aeronDirectoryName(), clientOptions())) {
            client.sendAll(market.opening());
            client.send(market.withoutRandomEnds());
            client.awaitAnswers();
            awaitPlan(client);
            // A node that is still empty cannot replace a killed one, so all three must have joined.
            for (int node = 0; node < NODES; node++) {
                client.bytes(List.of(source(node)), 1, client.lastOutput());
            }
            for (LocalDate date : DAYS) {
                day(client, calendar.day(date));
            }
            client.send(market.markSnapshot(1));
            client.awaitAnswers();
            long last = client.lastOutput();
            outputs = client.outputs(options(0).outputSources("127.0.0.1"), 1, last);
            bytes = client.bytes(options(0).outputSources("127.0.0.1"), 1, last);
            for (int node = 0; node < NODES; node++) {
                assertThat(client.bytes(List.of(source(node)), 1, last))
                        .as("node " + node)
                        .isEqualTo(bytes);
            }
            assertThat(client.unknown).isEmpty();
        } catch (AssertionError failed) {
            for (NodeProcess node : nodes) {
                failed.addSuppressed(new AssertionError((node.isAlive() ? "alive: " : "ended: ") + node.log()));
            }
            throw failed;
        }
        assertThat(days(outputs))
                .isEqualTo(DAYS.stream().map(date -> date + TRADED_AND_EXPIRED).toList());
        assertThat(replayed(bytes.size())).isEqualTo(bytes);
    }

    /** Each day has a third of the kills, because a start of a node takes seconds. The other nodes continue. */
    private void day(TestClient client, TradingDay day) throws Exception {
        List<Instant> moments =
                new ArrayList<>(day.transitions().stream().map(Transition::time).toList());
        moments.add(day.bounds().end());
        for (int at = 0; at < moments.size(); at++) {
            if (at % DAYS.size() == DAYS.indexOf(day.date())) {
                int node = kills++ % NODES;
                nodes[node].kill();
                tradeAt(client, moments.get(at));
                start(node);
            } else {
                tradeAt(client, moments.get(at));
            }
        }
    }

    private void tradeAt(TestClient client, Instant moment) {
        time.putForward(moment);
        client.sendAll(List.of(
                market.order(1, Side.BUY, PRICE, 10),
                market.order(2, Side.SELL, PRICE, 10),
                market.dayOrder(1, Side.BUY, PRICE - 1, 1)));
        client.awaitAnswers();
    }

    /** Returns the traded and expired quantities of each day. */
    private static List<String> days(List<String> outputs) {
        List<String> days = new ArrayList<>();
        int traded = 0;
        int expired = 0;
        for (String output : outputs) {
            if (output.startsWith("Executed ") && output.contains(" side=BUY ")) {
                traded += Integer.parseInt(output.replaceFirst(".* quantity=(\\d+) .*", "$1"));
            } else if (output.endsWith("reason=END_OF_DAY")) {
                expired++;
            } else if (output.startsWith("DayEnded ")) {
                LocalDate date = LocalDate.ofEpochDay(Long.parseLong(output.replaceFirst(".* date=", "")));
                days.add(date + " traded " + traded + ", expired " + expired);
                traded = 0;
                expired = 0;
            }
        }
        return days;
    }

    private List<String> replayed(int max) throws Exception {
        for (NodeProcess node : nodes) {
            node.kill();
        }
        List<String> replayed = new ArrayList<>();
        BoundedReplay.run(options(0).directory(), BoundedReplay.Range.ALL, (buffer, offset, length) -> {
            if (replayed.size() < max) {
                replayed.add(TestClient.hex(buffer, offset, length));
            }
        });
        return replayed;
    }

    /** The leader schedules the trading days of a month. */
    private void awaitPlan(TestClient client) {
        client.await("a plan", () -> {
            client.send(market.tick());
            client.awaitAnswers();
            return client.lastOutput() > 100;
        });
    }

    private OutputSource source(int node) {
        return OutputSource.of(
                "127.0.0.1",
                options(node).ports().archivePort(node),
                "127.0.0.1",
                NodeUnderTest.gateway(options(node)));
    }

    private ClientOptions clientOptions() {
        return new ClientOptions(
                options(0).ingressEndpoints(),
                NodeUnderTest.gateway(options(0)),
                "127.0.0.1",
                4_096,
                1_344,
                Duration.ofMinutes(2),
                Duration.ofMillis(50));
    }

    private NodeOptions options(int node) {
        return NodeUnderTest.options(directory, node, NODES, port);
    }

    private void start(int node) throws Exception {
        nodes[node] = NodeProcess.start(
                directory,
                node,
                NODES,
                port,
                "-Xmx512m",
                directory.resolve("time").toString());
    }
}
