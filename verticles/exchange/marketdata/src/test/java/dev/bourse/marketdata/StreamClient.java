package dev.bourse.marketdata;

import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A client of the market data stream that queues the received messages. */
final class StreamClient {
    private static final long TIMEOUT_SECONDS = 60;

    private final LinkedBlockingQueue<JsonObject> messages = new LinkedBlockingQueue<>();
    private final WebSocket socket;

    StreamClient(WebSocketClient sockets, int port) throws Exception {
        WebSocketConnectOptions options =
                new WebSocketConnectOptions().setHost("127.0.0.1").setPort(port).setURI("/v1/marketdata/stream");
        socket = sockets.connect(options)
                .onSuccess(connected -> connected.textMessageHandler(text -> messages.add(new JsonObject(text))))
                .await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    void send(String text) {
        socket.writeTextMessage(text);
    }

    /** Calls an action with the reason when the server closes the connection. */
    void onClose(Consumer<String> action) {
        socket.closeHandler(closed -> action.accept(String.valueOf(socket.closeReason())));
    }

    JsonObject next() throws InterruptedException {
        return Objects.requireNonNull(messages.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS), "no message received");
    }

    /** The next message of a type. Earlier messages are dropped. */
    JsonObject next(String type) throws InterruptedException {
        JsonObject message = next();
        while (!message.getString("type").equals(type)) {
            message = next();
        }
        return message;
    }

    /** Logs in with a key or an access token, and returns the allowed depth. */
    int logIn(String token) throws InterruptedException {
        send(new JsonObject()
                .put("type", "login")
                .put("id", "login")
                .put("token", token)
                .encode());
        JsonObject answer = next("answer");
        while (!answer.getString("id").equals("login")) {
            answer = next("answer");
        }
        return answer.getJsonObject("body").getInteger("depth");
    }

    /** Code and field of the next problem. */
    String problem() throws InterruptedException {
        JsonObject problem = next("problem").getJsonObject("problem");
        return problem.getString("code") + " " + problem.getString("field");
    }

    void close() throws Exception {
        socket.close().await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
