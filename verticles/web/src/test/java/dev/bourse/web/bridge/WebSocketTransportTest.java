package dev.bourse.web.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.junit5.ProvidedBy;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxProvider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class WebSocketTransportTest {
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    /** With one event loop, the client reads nothing while the server writes. */
    public static final class OneEventLoop implements VertxProvider {
        @Override
        public Vertx get() {
            return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        }
    }

    @Test
    void framesOfAllLengthsArriveWholeAndInOrderIfTheKernelTakesOnlyAPart(@ProvidedBy(OneEventLoop.class) Vertx vertx) {
        WebSocketClient client = vertx.createWebSocketClient(new WebSocketClientOptions().setMaxFrameSize(1 << 17));
        HttpServer server = vertx.createHttpServer(new HttpServerOptions().setIdleTimeout(600))
                .requestHandler(request -> request.toWebSocket()
                        .onSuccess(socket -> socket.handler(
                                begin -> overfill(new WebSocketTransport(socket, request.connection())))))
                .listen(0, "127.0.0.1")
                .await();

        client.connect(server.actualPort(), "127.0.0.1", "/")
                .onSuccess(socket -> socket.textMessageHandler(received::add).writeTextMessage("begin"));

        await().until(() -> received.contains("end"));
        assertThat(received).isEqualTo(sent);
        // Without this use, the collector could take the client early, and Vert.x would close its socket.
        client.close();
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
