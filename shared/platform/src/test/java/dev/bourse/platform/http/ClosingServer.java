package dev.bourse.platform.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Closes the connection of its first request without an answer, and answers all later ones. To a client, that is a
 * server which has closed an idle connection just as it was reused. A repeated signed request gets 401, as at the
 * gateway.
 */
public final class ClosingServer implements AutoCloseable {
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    public ClosingServer(Vertx vertx, String answer) {
        server = vertx.createHttpServer()
                .requestHandler(request -> {
                    received.add(request.method() + " " + request.path());
                    if (received.size() == 1) {
                        request.connection().close();
                    } else if (request.headers().contains("Bourse-Nonce")) {
                        request.response().setStatusCode(401).end("the nonce was used before");
                    } else {
                        request.response().end(answer);
                    }
                })
                .listen(0, "127.0.0.1")
                .await();
    }

    public int port() {
        return server.actualPort();
    }

    public Origin origin() {
        return Origin.parse("http://127.0.0.1:" + port());
    }

    /** The method and the path of each request so far. */
    public List<String> received() {
        return List.copyOf(received);
    }

    @Override
    public void close() {
        server.close().await();
    }
}
