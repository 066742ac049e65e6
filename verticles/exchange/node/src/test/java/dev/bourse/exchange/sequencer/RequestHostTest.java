package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.request.OpenRequests;
import dev.bourse.exchange.request.Provider.Answer;
import dev.bourse.exchange.request.RequestHost;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services outside of the exchange, over restarts of the service and of the node. */
class RequestHostTest {
    private static final int WITHDRAWALS = 60;

    @TempDir
    Path directory;

    private final TestMarket market = new TestMarket();
    /** The requests that the service has answered, by all of its instances. */
    private final Set<Long> answered = ConcurrentHashMap.newKeySet();

    private volatile int allowed = WITHDRAWALS / 3;
    private @Nullable SequencerNode node;

    @Test
    @DisplayName("each withdrawal is paid once over restarts of service and node, and with two services")
    void eachWithdrawalIsPaidOnce() throws Exception {
        NodeOptions options = NodeUnderTest.options(directory, 0, 1, FreePorts.firstOf(NodePorts.OF_A_NODE));
        node = SequencerNode.start(options, why -> {});

        // Given a service that answers a third of the withdrawals and is then stopped
        try (TestClient client = client()) {
            client.sendAll(market.opening());
            client.send(market.approveUpTo(1_000));
            for (int i = 0; i < WITHDRAWALS; i++) {
                client.send(market.withdrawal(1, 10, "w" + i));
            }
            client.awaitAnswers();
            try (RequestHost first = service()) {
                client.await("a third of the payments", () -> first.number() > 0 && answered.size() == allowed);
            }
        }

        // When the node restarts, and two other services start at the same time
        node().close();
        node = SequencerNode.start(options, why -> {});
        allowed = WITHDRAWALS;
        try (TestClient client = client();
                RequestHost second = service();
                RequestHost third = service()) {
            client.await("both services", () -> second.number() > 0 && third.number() > 0);
            client.await("all payments", () -> paid(client).size() >= WITHDRAWALS);
            client.send(market.withdrawal(1, 10, "last"));
            client.awaitAnswers();
            long last = market.lastCorrelationId();

            // Then the outputs have one payment for each withdrawal, and the account has paid each once
            assertThat(paid(client))
                    .hasSizeBetween(WITHDRAWALS, WITHDRAWALS + 1)
                    .doesNotHaveDuplicates();
            assertThat(client.answer(last).getLast())
                    .contains(" available=" + ((1L << 50) - 10L * (WITHDRAWALS + 1)) + " held=10 ");
        } finally {
            node().close();
        }
    }

    /** Returns the references of all withdrawals that are paid now. */
    private List<String> paid(TestClient client) {
        client.send(market.tick());
        client.awaitAnswers();
        return client.outputs(List.of(OutputSource.local(node().keys())), 1, client.lastOutput()).stream()
                .filter(output -> output.endsWith("transferType=WITHDRAWAL state=PAID"))
                .map(output -> output.replaceFirst(".* reference=(\\S+) .*", "$1"))
                .toList();
    }

    private RequestHost service() {
        RequestHost host = new RequestHost(
                this::connect,
                new ModelSnapshots("services", OpenRequests.LAYOUT, SnapshotOptions.none()),
                (request, waited) -> isAnswered(request.id()) ? Optional.of(new Answer(true, "")) : Optional.empty(),
                Clock.SYSTEM);
        host.start();
        return host;
    }

    private boolean isAnswered(long request) {
        return answered.contains(request) || (answered.size() < allowed && answered.add(request));
    }

    private ExchangeConnection connect() {
        return node().connect(Duration.ofSeconds(5), fault -> {});
    }

    private TestClient client() {
        return new TestClient(node().driverDirectory(), ClientOptions.local(node().keys()));
    }

    private SequencerNode node() {
        return Objects.requireNonNull(node);
    }
}
