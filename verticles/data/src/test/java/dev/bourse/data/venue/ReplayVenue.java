package dev.bourse.data.venue;

import dev.bourse.shared.cluster.Eventually;
import dev.bourse.shared.cluster.TestNode;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * A venue on loopback that replays a tape step by step, with the faults that a test asks for. Ends with its Vert.x.
 * Safe for all threads.
 */
public final class ReplayVenue {
    private final Tape tape;
    private final HttpServer server;
    private final Set<ServerWebSocket> subscribers = new HashSet<>();
    private int position;
    private int refusals;

    public ReplayVenue(Vertx vertx, Tape tape) {
        this.tape = tape;
        server = TestNode.await(vertx.createHttpServer()
                .webSocketHandler(this::connected)
                .requestHandler(this::requested)
                .listen(0, "127.0.0.1"));
    }

    /** The settings of a data process that follows this venue. */
    public Map<String, String> settings() {
        String venue = tape.dialect().venue();
        String address = "://127.0.0.1:" + server.actualPort();
        return Map.of(
                "data.feed",
                venue + ":" + tape.dialect().symbol,
                "data." + venue + ".socket",
                "ws" + address,
                "data." + venue + ".rest",
                "http" + address,
                "data." + venue + ".pace",
                "2ms");
    }

    /** Waits for a subscriber, and sends the next messages. */
    public void play(int messages) {
        play(messages, entry -> 1);
    }

    /** @param times how often a message is sent */
    public void play(int messages, ToIntFunction<Tape.Entry> times) {
        while (!tryPlay(messages, times)) {
            Eventually.equal(true, () -> subscribers() > 0);
        }
    }

    /** Ends the connections. The market goes on for some messages before a client can connect again. */
    public synchronized void disconnect(int messages) {
        leave(messages, ServerWebSocket::close);
    }

    /** Sends half a message, and then nothing more on these connections. */
    public synchronized void garble(int messages) {
        leave(messages, socket -> socket.writeTextMessage("{\"type\":"));
    }

    /** Answers the next requests with status 429. */
    public synchronized void refuse(int requests) {
        refusals = requests;
    }

    private void leave(int messages, Consumer<ServerWebSocket> fault) {
        List.copyOf(subscribers).forEach(fault);
        subscribers.clear();
        position += messages;
    }

    public synchronized int subscribers() {
        return subscribers.size();
    }

    private synchronized boolean tryPlay(int messages, ToIntFunction<Tape.Entry> times) {
        if (subscribers.isEmpty()) {
            return false;
        }
        for (int left = messages; left > 0 && position < tape.entries().size(); left--) {
            Tape.Entry entry = tape.entries().get(position++);
            for (int again = times.applyAsInt(entry); again > 0; again--) {
                subscribers.forEach(socket -> socket.writeTextMessage(entry.text()));
            }
        }
        return true;
    }

    private void connected(ServerWebSocket socket) {
        socket.textMessageHandler(text -> subscribe(socket, new JsonObject(text).encode()));
        socket.closeHandler(closed -> unsubscribe(socket));
        subscribe(socket, socket.uri());
    }

    private synchronized void subscribe(ServerWebSocket socket, String request) {
        tape.dialect().welcome(request, tape.bookAfter(position)).ifPresent(welcome -> {
            socket.writeTextMessage(welcome);
            subscribers.add(socket);
            // Coinbase and Kraken begin with their newest trades.
            List<Tape.Fill> fills = tape.fills(position);
            if (tape.dialect() != Dialect.BINANCE && !fills.isEmpty()) {
                socket.writeTextMessage(tape.dialect().trade(fills.getLast()));
            }
        });
    }

    private synchronized void unsubscribe(ServerWebSocket socket) {
        subscribers.remove(socket);
    }

    private synchronized void requested(HttpServerRequest request) {
        if (refusals-- > 0) {
            request.response().setStatusCode(429).end("too many requests");
        } else {
            request.response().end(tape.dialect().answer(request, tape.fills(position), tape.bookAfter(position)));
        }
    }
}
