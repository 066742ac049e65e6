package dev.bourse.chaos.venue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * A venue on loopback that replays a tape step by step, with the faults that a test asks for. Ends with its Vert.x.
 * Safe for all threads.
 */
public final class ReplayVenue {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final HttpServer server;
    private final Set<ServerWebSocket> subscribers = new HashSet<>();
    private Tape tape;
    private int position;
    private int refusals;

    private ReplayVenue(Vertx vertx, Tape tape) {
        this.tape = tape;
        server = vertx.createHttpServer().webSocketHandler(this::connected).requestHandler(this::requested);
    }

    /** Listens on a free port. */
    public static Future<ReplayVenue> start(Vertx vertx, Tape tape) {
        ReplayVenue venue = new ReplayVenue(vertx, tape);
        return venue.server.listen(0, "127.0.0.1").map(venue);
    }

    /** The settings of a data process that follows these venues. */
    public static Map<String, String> settings(List<ReplayVenue> venues) {
        return venues.stream()
                .flatMap(venue -> venue.ownSettings().entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, more) -> one + "," + more));
    }

    public synchronized Tape tape() {
        return tape;
    }

    /** Replaces the tape by one that begins with the messages that were played. */
    public synchronized void load(Tape longer) {
        tape = longer;
    }

    private synchronized Map<String, String> ownSettings() {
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
    public synchronized void play(int messages, ToIntFunction<Tape.Entry> times) {
        awaitSubscriber();
        for (int left = messages; left > 0 && position < tape.entries().size(); left--) {
            sendNext(times);
        }
    }

    /** Plays the messages up to a time, even if there is no subscriber. */
    public synchronized void playUntil(long time) {
        while (position < tape.entries().size() && tape.entries().get(position).time() <= time) {
            sendNext(entry -> 1);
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

    private void awaitSubscriber() {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        try {
            while (subscribers.isEmpty()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new IllegalStateException(
                            "no client has subscribed to " + tape.dialect().venue());
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the replay was interrupted", interrupted);
        }
    }

    private void sendNext(ToIntFunction<Tape.Entry> times) {
        Tape.Entry entry = tape.entries().get(position++);
        for (int again = times.applyAsInt(entry); again > 0; again--) {
            subscribers.forEach(socket -> socket.writeTextMessage(entry.text()));
        }
    }

    private void connected(ServerWebSocket socket) {
        socket.textMessageHandler(text -> subscribe(socket, new JsonObject(text).encode()));
        socket.exceptionHandler(reset -> unsubscribe(socket));
        socket.closeHandler(closed -> unsubscribe(socket));
        subscribe(socket, socket.uri());
    }

    private synchronized void subscribe(ServerWebSocket socket, String request) {
        tape.dialect().welcome(request, tape.bookAfter(position)).ifPresent(welcome -> {
            socket.writeTextMessage(welcome);
            subscribers.add(socket);
            notifyAll();
            // Coinbase and Kraken begin with their newest trades.
            List<Tape.Fill> fills = tape.fills(position);
            if (tape.dialect() != VenueApi.BINANCE && !fills.isEmpty()) {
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
