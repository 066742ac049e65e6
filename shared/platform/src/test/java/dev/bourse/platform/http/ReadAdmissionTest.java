package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.FairPool.Shares;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadAdmissionTest {
    private static final String SMALL = "/v1/reports/orders";
    /** Its answer is larger than the buffers of the sockets. */
    private static final String LARGE = "/v1/reports/trades";

    private static final Clock STILL = () -> 1_766_400_000_000_000_000L;

    private final Vertx vertx = Vertx.vertx();
    private final TestSessions sessions = new TestSessions(STILL);
    private final FairPool unfinished = new FairPool("reports", new Shares(4, 3, 2));
    private final List<Socket> sockets = new ArrayList<>();
    private int port;

    @BeforeEach
    void start() {
        SessionReader reader = new SessionReader(Optional.empty());
        SessionSource.SignedStatement ended = sessions.after(0).await();
        reader.update(ended.key(), ended.statement(), STILL.millis());
        ReadAdmission admission = new ReadAdmission(
                2, reader, sessions.local(Optional::empty).reads().apply(vertx), STILL, unfinished);
        FairPool work = new FairPool("reports", new Shares(1, 1, 1), new Shares(4, 4, 2));
        Contract contract = Contract.read(vertx, "reporting").await();
        ContractRouter.Service reports = (operation, context) ->
                Future.succeededFuture(Reply.csv("x".repeat(operation.equals("tradeHistory") ? 16 << 20 : 1)));
        port = new HttpListener(
                        vertx,
                        "reporting",
                        HttpListener.bounded(new HostPort("127.0.0.1", 0)),
                        HttpOptions.from(Settings.of(Map.of())))
                .start(ContractRouter.create(vertx, contract, admission.guard(contract, operation -> work, reports)))
                .await()
                .actualPort();
    }

    @AfterEach
    void stop() throws IOException {
        closeSockets();
        vertx.close().await();
    }

    @Test
    void whoDoesNotReadAnswersUsesUpOnlyTheOwnShareUntilTheConnectionsEnd() throws IOException {
        assertThat(List.of(get("eve", 1, LARGE), get("eve", 1, LARGE), get("eve", 2, SMALL)))
                .containsExactly(200, 200, 429);
        assertThat(List.of(get("mal", 1, LARGE), get("bob", 1, SMALL), get("bob", 2, SMALL)))
                .containsExactly(200, 429, 200);
        assertThat(get("guest", 1, SMALL))
                .as("users who are not verified have a share of their own")
                .isEqualTo(200);

        closeSockets();

        await().until(unfinished::admitted, equalTo(0));
        assertThat(get("eve", 1, SMALL)).isEqualTo(200);
    }

    @Test
    void refusedCallsOfAUserDoNotUseUpTheRateOfTheAddress() throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (int call = 0; call < 20; call++) {
            statuses.add(get("guest1", 1, SMALL));
        }

        assertThat(statuses.indexOf(429)).isEqualTo(4);
        assertThat(sessions.reads()).hasSize(4);
        assertThat(get("guest2", 1, SMALL)).isEqualTo(200);
    }

    @Test
    void noAnswerLeavesWithoutAnEntryInTheAuditLog() throws IOException {
        assertThat(get("ann", 7, SMALL + "?limit=5")).isEqualTo(200);
        sessions.recording(false);

        assertThat(get("ann", 7, SMALL)).isEqualTo(503);
        assertThat(sessions.reads())
                .containsExactly(
                        "192.0.2.7 {\"call\":\"orderHistory\",\"parameters\":{\"limit\":\"5\"},\"status\":200}");
    }

    @Test
    void theGatewayRecordsAllCallsOfReportingAndOfTheHistory() {
        JsonObject all = Contract.readAll(vertx).await();
        TreeSet<String> calls = new TreeSet<>(Contract.of(all, "reporting").ids());
        calls.addAll(Contract.of(all, "history").ids());

        assertThat(ReadLog.CALLS).containsExactlyInAnyOrderElementsOf(calls);
    }

    /** Reads the status and nothing more. */
    private int get(String user, int host, String path) throws IOException {
        String token = user.startsWith("guest") ? sessions.unverified(user) : sessions.token(user, Role.TRADER, user);
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
        String request =
                "GET %s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nX-Forwarded-For: 192.0.2.%d\r\n".formatted(path, port, host)
                        + "Authorization: Bearer " + token + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        String status = new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
        return Integer.parseInt(status.substring("HTTP/1.1 ".length()));
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
