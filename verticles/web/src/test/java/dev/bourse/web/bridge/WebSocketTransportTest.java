package dev.bourse.web.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WebSocketTransportTest {
    /** With one event loop, the client reads nothing while the server writes. */
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    private final WebSocketClient client =
            vertx.createWebSocketClient(new WebSocketClientOptions().setMaxFrameSize(1 << 17));
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void framesOfAllLengthsArriveWholeAndInOrderIfTheKernelTakesOnlyAPart() throws Exception {
        HttpServer server = vertx.createHttpServer(new HttpServerOptions().setIdleTimeout(600))
                .requestHandler(request -> request.toWebSocket()
                        .onSuccess(socket -> socket.handler(
                                begin -> overfill(new WebSocketTransport(socket, request.connection())))))
                .listen(0, "127.0.0.1")
                .await();

        client.connect(server.actualPort(), "127.0.0.1", "/")
                .onSuccess(socket -> socket.textMessageHandler(received::add).writeTextMessage("begin"));

        Eventually.equal(true, () -> received.contains("end"));
        assertThat(received).isEqualTo(sent);
    }

    private void overfill(Transport transport) {
        while (transport.pending() < 200_000) {
            for (int length : List.of(125, 126, 60_000, 65_535, 65_536)) {
                String body = String.valueOf(sent.size() % 10).repeat(length - 2);
                transport.write(new byte[] {'{'}, body.getBytes(US_ASCII), body.length());
                sent.add("{" + body + "}");
            }
        }
        sent.add("end");
        transport.write("end");
    }
}
