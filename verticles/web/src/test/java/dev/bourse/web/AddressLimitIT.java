package dev.bourse.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A server that allows an address one connection. */
@ExtendWith(VertxExtension.class)
class AddressLimitIT {
    private static final String BRIDGE = "GET /eventbus/websocket";
    private static final String UPGRADE = "Upgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13";

    private FakeCluster cluster;
    private final WebGroup web = new WebGroup();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start(Vertx vertx) {
        cluster = new FakeCluster(vertx, 1);
    }

    @AfterEach
    void stop() throws IOException {
        closeSockets();
        web.stop().await();
    }

    @Test
    void aSecondConnectionIsClosedWhateverAddressItClaimsUntilTheFirstOneEnds() throws Exception {
        startBehind("192.0.2.1");

        assertThat(status(BRIDGE, UPGRADE, "198.51.100.1")).isEqualTo("101");
        assertThat(status(BRIDGE, UPGRADE, "198.51.100.2")).isEmpty();

        closeSockets();
        Eventually.equal("101", () -> status(BRIDGE, UPGRADE, "198.51.100.2"));
    }

    @Test
    void behindATrustedProxyTheOpenWebSocketsAndSessionsOfEachClientCount() throws Exception {
        startBehind("127.0.0.1");

        assertThat(status("GET /nowhere", UPGRADE, "198.51.100.1")).isEqualTo("404");
        assertThat(status(BRIDGE, UPGRADE, "198.51.100.1")).isEqualTo("101");
        assertThat(status(BRIDGE, UPGRADE, "198.51.100.1")).isEqualTo("429");
        assertThat(status("POST /eventbus/1/a/xhr_streaming", "Content-Length: 0", "198.51.100.2"))
                .isEqualTo("200");
        assertThat(status(BRIDGE, UPGRADE, "198.51.100.2")).isEqualTo("429");

        closeSockets();
        Eventually.equal("101", () -> status(BRIDGE, UPGRADE, "198.51.100.1"));
        Eventually.equal("101", () -> status(BRIDGE, UPGRADE, "198.51.100.2"));
    }

    private void startBehind(String proxy) {
        Map<String, String> settings =
                Map.of("web.port", "0", "web.max-connections-of-address", "1", "http.trusted-proxies", proxy);
        web.deploy(cluster.node(), Settings.of(settings)).await();
    }

    /** Sends a request on a new connection, which stays open. The status is empty if the server closes it. */
    private String status(String request, String headers, String client) {
        try {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), web.port());
            sockets.add(socket);
            String head = String.join(
                    "\r\n", request + " HTTP/1.1", "Host: localhost", "X-Forwarded-For: " + client, headers, "\r\n");
            socket.getOutputStream().write(head.getBytes(US_ASCII));
            return new String(socket.getInputStream().readNBytes(12), US_ASCII).replace("HTTP/1.1 ", "");
        } catch (IOException closed) {
            return "";
        }
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
