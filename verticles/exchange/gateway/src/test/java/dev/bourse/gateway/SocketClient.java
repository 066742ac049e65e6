package dev.bourse.gateway;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.platform.http.ContractCalls;
import io.vertx.core.http.WebSocket;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A WebSocket client of a gateway, with all messages that it has received. */
final class SocketClient implements AutoCloseable {
    final BlockingQueue<JsonObject> received = new LinkedBlockingQueue<>();
    final CompletableFuture<String> closed = new CompletableFuture<>();
    final WebSocket socket;

    SocketClient(TestGateway gateway) throws Exception {
        socket = gateway.sockets
                .connect(gateway.port(), "127.0.0.1", GatewayApi.SOCKETS)
                .await(60, TimeUnit.SECONDS);
        socket.closeHandler(ended -> closed.complete(socket.closeStatusCode() + " " + socket.closeReason()));
        socket.textMessageHandler(text -> received.add(new JsonObject(text)));
    }

    SocketClient logIn(String token) throws InterruptedException {
        send(new JsonObject().put("type", "login").put("token", token).encode());
        JsonObject answer = next();
        if (answer.getInteger("status", 0) != 200) {
            throw new AssertionError("not logged in: " + answer);
        }
        return this;
    }

    /** Makes a call and waits for its answer: the body of a reply or a problem, as in REST. */
    TestGateway.Answer call(ContractCalls.Made made) throws InterruptedException {
        JsonObject message = new JsonObject().put("type", "call").put("call", made.operation());
        if (!made.parameters().isEmpty()) {
            message.put("parameters", made.parameters());
        }
        if (made.body() != null) {
            message.put("body", made.body());
        }
        send(message.encode());
        JsonObject answer = next();
        JsonObject problem = answer.getJsonObject("problem");
        return problem == null
                ? new TestGateway.Answer(
                        answer.getInteger("status"),
                        Map.of(),
                        answer.getJsonObject("body").toBuffer())
                : new TestGateway.Answer(problem.getInteger("status"), Map.of(), problem.toBuffer());
    }

    /** Turns on cancel on disconnect, places an order, and returns its id. */
    String placeUntilDisconnect(int seconds, JsonObject order) throws InterruptedException {
        send(JsonObject.of("type", "cancel-on-disconnect", "seconds", seconds).encode());
        send(JsonObject.of("type", "call", "call", "placeOrder", "body", order).encode());
        next();
        return next().getJsonObject("body").getString("id");
    }

    void send(String json) {
        socket.writeTextMessage(json);
    }

    /** The next message that is not a heartbeat. */
    JsonObject next() throws InterruptedException {
        JsonObject message = received.poll(60, TimeUnit.SECONDS);
        while (message != null && message.getString("type").equals("heartbeat")) {
            message = received.poll(60, TimeUnit.SECONDS);
        }
        if (message == null) {
            throw new AssertionError("no message was received");
        }
        return message;
    }

    List<String> events(int count) throws InterruptedException {
        List<String> events = new ArrayList<>();
        while (events.size() < count) {
            JsonObject message = next();
            if (message.getString("type").equals("event")) {
                events.add(message.getString("event") + " " + message.getString("orderId"));
            }
        }
        return events;
    }

    @Override
    public void close() {
        socket.close();
    }
}
