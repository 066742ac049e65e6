package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaKey;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.MarketBroadcast;
import dev.bourse.dialect.market.MarketNews;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The WebSockets of stocks and of news. As at Alpaca, a user can have one on each path, which also bounds what a user
 * can subscribe to. Runs on the venue's context.
 */
final class MarketSockets {
    private static final String NEWS = "news";
    private static final String NEWS_PATH = "/v1beta1/news";
    private static final List<String> PATHS = List.of("/v2/iex", "/v2/sip", NEWS_PATH);
    /** Alpaca has these, but Bourse has no such data. */
    private static final List<String> OTHER_PATHS = List.of("/v2/delayed_sip", "/v1beta1/boats", "/v1beta1/overnight");

    /** Those of all of Alpaca's streams. */
    private static final List<String> CHANNELS = Stream.concat(
                    StockChannel.NAMES.stream(),
                    Stream.of(NEWS, "lulds", "imbalances", "orderbooks", "corrections", "cancelErrors"))
            .toList();

    private static final int MAX_SUBSCRIPTIONS = 1_024;
    private static final int SECONDS_TO_AUTHENTICATE = 10;
    private static final short TRY_AGAIN_LATER = 1013;

    private final TradingVenue venue;
    private final MarketBroadcast broadcast;
    private final Map<Seat, Client> seats = new HashMap<>();

    private record Seat(String path, String user) {}

    MarketSockets(TradingVenue venue) {
        this.venue = venue;
        broadcast = venue.broadcast(name -> StockChannel.define(name, venue));
        Context context = venue.vertx().getOrCreateContext();
        venue.news()
                .onStory(story ->
                        context.runOnContext(_ -> List.copyOf(seats.values()).forEach(client -> client.tell(story))));
    }

    void addTo(CallTable calls) {
        Stream.concat(PATHS.stream(), OTHER_PATHS.stream())
                .forEach(path -> calls.putSocket(
                        path, (connection, anonymous, key) -> new Client(connection, path, anonymous, key)));
    }

    private final class Client extends DialectSocket implements MarketBroadcast.Subscriber {
        private final String path;
        private Map<String, Set<String>> channels = new LinkedHashMap<>();
        private Set<String> streams = Set.of();
        private Caller caller;
        private int seconds;

        Client(WebSocketConnection connection, String path, Caller anonymous, AlpacaKey key) {
            super(connection);
            this.path = path;
            caller = anonymous;
            (path.equals(NEWS_PATH) ? List.of(NEWS) : StockChannel.NAMES).forEach(name -> channels.put(name, Set.of()));
            answer(JsonObject.of("T", "success", "msg", "connected"));
            if (!key.id().isEmpty()) {
                authenticate(key);
            }
        }

        @Override
        public void send(String stream, String event) {
            connection.send(event);
        }

        @Override
        public void interrupt() {
            answer(error(500, "internal error").put("detail", "The market data is interrupted"));
            release();
            connection.close(TRY_AGAIN_LATER, "the market data is interrupted");
        }

        @Override
        protected void release() {
            follow(Set.of());
            seats.remove(new Seat(path, caller.user()), this);
        }

        @Override
        protected void check() {
            super.check();
            if (!caller.isAuthenticated() && ++seconds > SECONDS_TO_AUTHENTICATE) {
                end(404, "auth timeout");
            } else if (caller.isAuthenticated() && !caller.isLive()) {
                end(402, "auth failed");
            }
        }

        @Override
        protected void receive(String text) {
            try {
                caller.admit(false);
                AlpacaFields message = AlpacaFields.ofBody(Buffer.buffer(text));
                String action = message.choice("action", "auth", "subscribe", "unsubscribe")
                        .orElseThrow(() -> message.missing("action"));
                if (action.equals("auth")) {
                    AlpacaKey key = new AlpacaKey(message.required("key"), message.required("secret"));
                    message.requireAllRead();
                    authenticate(key);
                } else if (caller.isAuthenticated()) {
                    change(message, action.equals("subscribe"));
                } else {
                    answer(error(401, "not authenticated"));
                }
            } catch (AlpacaError invalid) {
                // The message of an invalid key or secret would repeat it.
                answer(error(400, "invalid syntax")
                        .put(
                                "detail",
                                text.contains("secret")
                                        ? "auth needs a key and a secret, and nothing else"
                                        : invalid.getMessage()));
            } catch (Problem refused) {
                release();
                connection.close(TRY_AGAIN_LATER, "too many messages, or the market data is not ready");
            }
        }

        void tell(MarketNews.Story story) {
            Set<String> wanted = channels.getOrDefault(NEWS, Set.of());
            if (wanted.contains(StockChannel.ALL) || story.symbols().stream().anyMatch(wanted::contains)) {
                answer(JsonObject.of("T", "n").mergeIn(StockMessages.story(story)));
            }
        }

        private void authenticate(AlpacaKey key) {
            if (caller.isAuthenticated()) {
                answer(error(403, "already authenticated"));
                return;
            }
            try {
                caller = key.authenticate(caller);
            } catch (AlpacaError | Problem refused) {
                end(402, "auth failed");
                return;
            }
            Seat seat = new Seat(path, caller.user());
            if (!PATHS.contains(path)) {
                end(409, "insufficient subscription");
            } else if (seats.containsKey(seat) && !seats.get(seat).connection.isClosed()) {
                end(406, "connection limit exceeded");
            } else {
                seats.put(seat, this);
                connection.usedBy(caller.party());
                answer(JsonObject.of("T", "success", "msg", "authenticated"));
            }
        }

        /** Obeys the whole message, or nothing of it. */
        private void change(AlpacaFields message, boolean adds) {
            Map<String, Set<String>> changed = new LinkedHashMap<>();
            channels.forEach((channel, before) -> {
                Set<String> symbols = new TreeSet<>(before);
                for (String symbol : message.list(channel)) {
                    if (!symbol.equals(StockChannel.ALL) && !MarketDataCalls.isSymbol(symbol)) {
                        throw AlpacaError.invalid("invalid symbol: " + symbol);
                    }
                    if (adds) {
                        symbols.add(symbol);
                    } else {
                        symbols.remove(symbol);
                    }
                }
                changed.put(channel, symbols);
            });
            for (String other : CHANNELS) {
                if (!changed.containsKey(other) && !message.list(other).isEmpty()) {
                    answer(error(410, "invalid subscribe action for this feed")
                            .put("detail", "This stream has no channel " + other));
                    return;
                }
            }
            message.requireAllRead();
            if (changed.values().stream().mapToInt(Set::size).sum() > MAX_SUBSCRIPTIONS) {
                answer(error(405, "symbol limit exceeded"));
                return;
            }
            venue.requireCurrent();
            confirm(changed);
            if (adds && !path.equals(NEWS_PATH)) {
                list(changed.values().stream().flatMap(Set::stream).distinct().toList());
            }
        }

        /** A sandbox lists unknown tickers and starts trading them. Their streams are already open. */
        private void list(List<String> symbols) {
            venue.listStocks(symbols)
                    .onSuccess(_ -> symbols.forEach(symbol -> MarketDataCalls.listed(venue, symbol)))
                    .onFailure(full -> answer(error(405, "symbol limit exceeded")
                            .put("detail", AlpacaError.from(full).getMessage())));
        }

        private void confirm(Map<String, Set<String>> changed) {
            channels = changed;
            JsonObject subscription = JsonObject.of("T", "subscription");
            Set<String> names = new LinkedHashSet<>();
            changed.forEach((channel, symbols) -> {
                subscription.put(channel, List.copyOf(symbols));
                if (channel.equals("trades")) {
                    subscription.put("corrections", List.copyOf(symbols)).put("cancelErrors", List.copyOf(symbols));
                }
                if (!channel.equals(NEWS)) {
                    // A symbol beside the star must not come twice.
                    (symbols.contains(StockChannel.ALL) ? Set.of(StockChannel.ALL) : symbols)
                            .forEach(symbol -> names.add(channel + " " + symbol));
                }
            });
            follow(names);
            answer(subscription);
        }

        private void follow(Set<String> names) {
            broadcast.unsubscribe(
                    this, streams.stream().filter(name -> !names.contains(name)).toList());
            broadcast.subscribe(this, names);
            streams = names;
        }

        private void end(int code, String message) {
            answer(error(code, message));
            release();
            connection.close(POLICY_VIOLATION, message);
        }

        private void answer(JsonObject message) {
            connection.send(JsonArray.of(message).encode());
        }

        private static JsonObject error(int code, String message) {
            return JsonObject.of("T", "error", "code", code, "msg", message);
        }
    }
}
