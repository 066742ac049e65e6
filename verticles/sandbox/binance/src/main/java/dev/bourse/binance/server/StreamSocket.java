package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client of the market streams and of listen keys, whose errors have codes of their own. */
final class StreamSocket extends DialectSocket implements MarketBroadcast.Subscriber {
    private static final int MAX_STREAMS = 1_024;
    private static final short TRY_AGAIN_LATER = 1013;
    private static final String SHARE_USED = "an IP address can have at most " + StreamShares.MAX_STREAMS + " streams";

    private final Runnable admitMessage;
    private final MarketBroadcast broadcast;
    private final ListenKeys listenKeys;
    private final StreamShares shares;
    private final Party party;
    private final Set<String> streams = new LinkedHashSet<>();
    private boolean combined;

    /**
     * @param admitMessage throws if the client sends too many
     * @param combined whether events are wrapped with the name of their stream
     * @param names the checked streams of the address
     */
    StreamSocket(
            WebSocketConnection connection,
            Runnable admitMessage,
            MarketBroadcast broadcast,
            ListenKeys listenKeys,
            StreamShares shares,
            Party party,
            boolean combined,
            List<String> names) {
        super(connection);
        this.admitMessage = admitMessage;
        this.broadcast = broadcast;
        this.listenKeys = listenKeys;
        this.combined = combined;
        this.shares = shares;
        this.party = party;
        if (!add(names)) {
            connection.close(POLICY_VIOLATION, SHARE_USED);
        }
    }

    @Override
    public void send(String stream, String event) {
        connection.send(combined ? "{\"stream\":\"" + stream + "\",\"data\":" + event + "}" : event);
    }

    @Override
    public void interrupt() {
        release();
        connection.close(TRY_AGAIN_LATER, "the market data is interrupted");
    }

    @Override
    protected void release() {
        remove(List.copyOf(streams));
    }

    @Override
    protected void receive(String text) {
        Object id = null;
        try {
            admitMessage.run();
            Map<String, @Nullable Object> message = parse(text);
            if (!BinanceParameters.isId(message.get("id"))) {
                throw invalid("request ID must be an unsigned integer");
            }
            id = message.get("id");
            if (!(Objects.requireNonNullElse(message.get("params"), List.of()) instanceof List<?> parameters)) {
                throw invalid("params must be a list");
            }
            connection.send(new JsonObject()
                    .put("result", answer(message.get("method"), parameters))
                    .put("id", id));
        } catch (BinanceError error) {
            // Binance documents the fields at the top, and its clients look for them in "error".
            connection.send(error.body().put("error", error.body()).put("id", id));
        } catch (Problem tooMany) {
            connection.close(POLICY_VIOLATION, "Too many requests");
        }
    }

    private @Nullable Object answer(@Nullable Object method, List<?> parameters) {
        if (!(method instanceof String name)) {
            throw invalid("missing field `method`");
        }
        List<String> names = parameters.stream().map(String::valueOf).toList();
        switch (name) {
            case "SUBSCRIBE" -> subscribe(names);
            case "UNSUBSCRIBE" -> remove(names);
            case "LIST_SUBSCRIPTIONS" -> {
                return List.copyOf(streams);
            }
            case "GET_PROPERTY" -> {
                requireProperty(parameters, 1);
                return combined;
            }
            case "SET_PROPERTY" -> {
                requireProperty(parameters, 2);
                if (!(parameters.getLast() instanceof Boolean value)) {
                    throw BinanceError.of(1, "Invalid value type: expected Boolean");
                }
                combined = value;
            }
            default ->
                throw invalid("unknown variant `" + name + "`, expected one of `SUBSCRIBE`, `UNSUBSCRIBE`,"
                        + " `LIST_SUBSCRIPTIONS`, `SET_PROPERTY`, `GET_PROPERTY`");
        }
        return null;
    }

    private void subscribe(List<String> names) {
        if (Stream.concat(streams.stream(), names.stream()).distinct().count() > MAX_STREAMS) {
            throw invalid("a connection can have at most " + MAX_STREAMS + " streams");
        }
        try {
            broadcast.check(ListenKeys.marketStreams(names));
            listenKeys.check(names);
        } catch (BinanceError | Problem unknown) {
            JsonObject cause = BinanceError.from(unknown).body();
            BinanceError error = invalid(cause.getString("detail", cause.getString("msg")));
            throw cause.getValue(BinanceError.LACKING) instanceof String stream ? error.lacking(stream) : error;
        }
        if (!add(names)) {
            throw invalid(SHARE_USED);
        }
    }

    /** Subscribes to all of these streams, or to none if that would exceed the party's quota. */
    private boolean add(List<String> names) {
        List<String> added = names.stream()
                .distinct()
                .filter(name -> !streams.contains(name))
                .toList();
        boolean fits = shares.take(party, added.size());
        if (fits) {
            streams.addAll(added);
            broadcast.subscribe(this, ListenKeys.marketStreams(added));
            added.forEach(name -> listenKeys.subscribe(this, name));
        }
        return fits;
    }

    private void remove(List<String> names) {
        int before = streams.size();
        names.forEach(streams::remove);
        shares.release(party, before - streams.size());
        broadcast.unsubscribe(this, names);
        names.forEach(name -> listenKeys.unsubscribe(this, name));
    }

    private static Map<String, @Nullable Object> parse(String text) {
        try {
            return ExactJson.read(Buffer.buffer(text));
        } catch (Problem malformed) {
            throw BinanceError.of(3, "Invalid JSON: " + malformed.detail());
        }
    }

    private static void requireProperty(List<?> parameters, int max) {
        if (parameters.size() > max) {
            throw invalid("too many parameters");
        }
        if (parameters.isEmpty() || !(parameters.getFirst() instanceof String name)) {
            throw invalid("property name must be a string");
        }
        if (!name.equals("combined")) {
            throw BinanceError.of(0, "Unknown property");
        }
    }

    private static BinanceError invalid(String why) {
        return BinanceError.of(2, "Invalid request: " + why);
    }
}
