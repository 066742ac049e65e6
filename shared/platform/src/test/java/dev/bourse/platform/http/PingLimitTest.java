package dev.bourse.platform.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PingLimitTest {
    private static final int PAYLOAD = 125;

    /** A frame whose mask and payload are zeros. */
    private static final byte[] PING = Arrays.copyOf(new byte[] {(byte) 0x89, (byte) (0x80 | PAYLOAD)}, 6 + PAYLOAD);

    private final Socket client = new Socket();

    @BeforeEach
    void openWebSocket(Vertx vertx) throws IOException {
        Router router = Router.router(vertx);
        router.get("/").handler(context -> context.request().toWebSocket());
        int port = new HttpListener(
                        vertx,
                        "test",
                        HttpListener.bounded(new HostPort("127.0.0.1", 0)),
                        HttpOptions.from(Settings.of(Map.of())))
                .start(router)
                .await()
                .actualPort();
        client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        client.getOutputStream().write("""
            GET / HTTP/1.1\r
            Host: localhost\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            \r
            """.getBytes(US_ASCII));
        BufferedReader response = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
        assertThat(response.lines().takeWhile(line -> !line.isEmpty())).contains("HTTP/1.1 101 Switching Protocols");
    }

    @AfterEach
    void close() throws IOException {
        client.close();
    }

    @Test
    void aClientThatReadsGetsEachPong() throws IOException {
        for (int sent = 0; sent < 200; sent++) {
            client.getOutputStream().write(PING);
            assertThat(client.getInputStream().readNBytes(2 + PAYLOAD)).startsWith(0x8a, PAYLOAD);
        }
    }

    @Test
    void aClientThatPingsAndNeverReadsIsDisconnected() {
        assertThatIOException().isThrownBy(() -> {
            for (int sent = 0; sent < 500_000; sent++) {
                client.getOutputStream().write(PING);
            }
        });
    }
}
