package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.platform.process.FreePorts;
import io.aeron.driver.MediaDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Customers fill an exchange up to its capacity. The process has the smallest heap for these capacities. */
@Tag("long")
class FullExchangeIT {
    /** Distance between the prices of two orders. It is so large that each order could need its own memory page. */
    private static final int FAR = 64;

    private static final int AT_A_TIME = 1_000;
    private static final long NEEDED = (new Capacities().neededHeap() >> 20) + 1;

    @TempDir
    Path directory;

    @Test
    @DisplayName("Orders with distant prices are limited, and other accounts can still trade after a restart")
    void survivesOrdersFarApart() throws Exception {
        int port = FreePorts.firstOf(NodePorts.OF_A_NODE);
        NodeOptions options = NodeUnderTest.options(directory, 0, 1, port);
        TestMarket market = new TestMarket();
        NodeProcess process = NodeProcess.start(directory, 0, 1, port, "-Xmx" + NEEDED + "m");
        try (MediaDriver driver = NodeUnderTest.clientDriver(directory, options);
                TestClient client = new TestClient(
                        driver.aeronDirectoryName(),
                        new ClientOptions(
                                options.ingressEndpoints(),
                                NodeUnderTest.gateway(options),
                                "127.0.0.1",
                                4_096,
                                1_344,
                                Duration.ofMinutes(2),
                                Duration.ofMillis(50)))) {
            client.sendAll(market.opening());
            assertThat(sellUntilRefused(client, market)).endsWith("reason=MAX_OPEN_ORDERS");

            // One account without a limit stands for many accounts.
            client.send(market.allowOpenOrders(1, Integer.MAX_VALUE));
            assertThat(sellUntilRefused(client, market)).endsWith("reason=SHARE_USED");
            assertThat(trade(client, market)).anyMatch(output -> output.startsWith("Executed"));

            process.kill();
            process = NodeProcess.start(directory, 0, 1, port, "-Xmx" + NEEDED / 2 + "m");
            process.awaitEnd();
            assertThat(process.reason())
                    .contains("is too small for the " + new Capacities().orders() + " open orders")
                    .contains("A node needs " + (NEEDED - 1) + " MB");

            process = NodeProcess.start(directory, 0, 1, port, "-Xmx" + NEEDED + "m");
            assertThat(trade(client, market)).anyMatch(output -> output.startsWith("Executed"));
            assertThat(client.unknown).isEmpty();
        } finally {
            process.kill();
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
    }

    /** Account 1 sells one lot at a time, each at a higher price. Returns the first rejection. */
    private static String sellUntilRefused(TestClient client, TestMarket market) {
        String refused = "";
        while (refused.isEmpty()) {
            client.answers.clear();
            for (int i = 0; i < AT_A_TIME; i++) {
                client.send(market.order(1, Side.SELL, FAR * (market.lastCorrelationId() + 1), 1));
            }
            client.awaitAnswers();
            refused = client.answers.values().stream()
                    .map(outputs -> outputs.getFirst())
                    .filter(output -> output.startsWith("Rejected"))
                    .findFirst()
                    .orElse("");
        }
        return refused;
    }

    /** Account 2 buys the cheapest lot. A full exchange still accepts orders that do not rest. */
    private static List<String> trade(TestClient client, TestMarket market) {
        client.send(market.marketOrder(2, Side.BUY, 1));
        client.awaitAnswers();
        return client.answer(market.lastCorrelationId());
    }
}
