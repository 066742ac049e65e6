package dev.bourse.web;

import static dev.bourse.platform.http.Strangers.UPGRADE;
import static dev.bourse.platform.http.Strangers.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Strangers;
import dev.bourse.web.WebOptions.Timeouts;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that allows an address one connection and one socket. */
@ExtendWith(VertxExtension.class)
class AddressLimitIT {
    private static final String BRIDGE = "GET /eventbus/websocket";

    private FakeCluster cluster;
    private final WebGroup web = new WebGroup(Upstreams.NONE, Timeouts.DEFAULT.withClient(Duration.ofMinutes(10)));

    @BeforeEach
    void start(Vertx vertx) {
        cluster = new FakeCluster(vertx, 1);
    }

    @AfterEach
    void stop() {
        web.stop().await();
    }

    @Test
    void aSecondSocketEndsTheFirstOneWhateverAddressItClaims() {
        try (Strangers clients = startBehind("192.0.2.1")) {
            Socket first = open(clients, BRIDGE, "198.51.100.1");
            open(clients, BRIDGE, "198.51.100.2");

            Strangers.untilSocketClosed(first);
        }
    }

    @Test
    @Tag("long")
    void aClientThatIgnoresTheEndOfItsSocketIsDisconnected() {
        try (Strangers clients = startBehind("127.0.0.1")) {
            Socket first = open(clients, BRIDGE, "198.51.100.1");
            open(clients, BRIDGE, "198.51.100.1");

            Strangers.untilClosed(first);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {BRIDGE, "GET /eventbus/1/SESSION/websocket", "GET /v1/analysis/stream"})
    void behindATrustedProxyAClientEndsOnlyItsOwnSockets(String request) throws IOException {
        try (Strangers clients = startBehind("127.0.0.1")) {
            Socket other = open(clients, request.replace("SESSION", "a"), "198.51.100.2");
            Socket first = open(clients, request.replace("SESSION", "b"), "198.51.100.1");
            open(clients, request.replace("SESSION", "c"), "198.51.100.1");

            Strangers.untilSocketClosed(first);
            assertAnswersAPing(other);
        }
    }

    @Test
    void aSessionOfSockJsCountsAsASocket() {
        try (Strangers clients = startBehind("127.0.0.1")) {
            Socket first = open(clients, BRIDGE, "198.51.100.1");
            assertThat(clients.status(
                            head("POST /eventbus/1/a/xhr", "X-Forwarded-For: 198.51.100.1", "Content-Length: 0")))
                    .isEqualTo(200);

            Strangers.untilSocketClosed(first);
        }
    }

    private Strangers startBehind(String proxy) {
        Map<String, String> settings = Map.of(
                "web.port",
                "0",
                "web.max-connections-of-address",
                "1",
                "http.trusted-proxies",
                proxy,
                "http.access",
                "public");
        web.deploy(cluster.node(), Settings.of(settings)).await();
        return new Strangers(web.port());
    }

    private static Socket open(Strangers clients, String request, String client) {
        Socket socket = clients.open(head(request, "X-Forwarded-For: " + client, UPGRADE));
        assertThat(Strangers.status(socket)).isEqualTo(101);
        return socket;
    }

    private static void assertAnswersAPing(Socket socket) throws IOException {
        socket.getOutputStream().write(new byte[] {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0});
        int pong = 0x8a;
        for (int read = 0; read != pong; read = socket.getInputStream().read()) {
            assertThat(read).as("the end of the connection").isNotNegative();
        }
    }
}
