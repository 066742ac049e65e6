package dev.bourse.marketdata.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.market.bar.Period;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.RandomMarket;
import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.platform.flow.ClientConnection;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;

class ClientSessionsTest {
    /** A client that maintains a book as the protocol requires. Its connection can be full. */
    private static final class Client implements ClientConnection {
        final List<JsonObject> messages = new ArrayList<>();
        final TreeMap<String, String> bids = new TreeMap<>();
        final TreeMap<String, String> asks = new TreeMap<>();
        long number;
        long conflated;
        int checkedHashes;
        boolean full;
        boolean followsBook = true;
        int capacity = Integer.MAX_VALUE;

        List<String> typesOf(String symbol) {
            return messages.stream()
                    .filter(message -> symbol.equals(message.getString("symbol")))
                    .map(message -> message.getString("type"))
                    .toList();
        }

        @Override
        public boolean isFull() {
            return full || messages.size() >= capacity;
        }

        @Override
        public void send(String text) {
            JsonObject message = new JsonObject(text);
            messages.add(message);
            if (!followsBook) {
                return;
            }
            if (message.getString("type").equals("book")) {
                bids.clear();
                asks.clear();
                conflated += message.getLong("conflated", 0L);
            } else if (message.getString("type").equals("change")) {
                assertThat(message.getLong("previous")).isEqualTo(number);
            } else {
                return;
            }
            number = message.getLong("sequence");
            apply(bids, message.getJsonArray("bids"));
            apply(asks, message.getJsonArray("asks"));
            JsonObject hash = message.getJsonObject("hash");
            if (hash != null) {
                assertThat(hash.getString("value")).isEqualTo(hash(hash.getInteger("levels")));
                checkedHashes++;
            }
        }

        private String hash(int levels) {
            Comparator<String> rising = Comparator.comparing(BigDecimal::new);
            ByteBuffer bytes = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
            put(
                    bytes,
                    bids,
                    bids.keySet().stream()
                            .sorted(rising.reversed())
                            .limit(levels)
                            .toList());
            put(bytes, asks, asks.keySet().stream().sorted(rising).limit(levels).toList());
            int hash = 0x811C9DC5;
            for (int at = 0; at < bytes.position(); at++) {
                hash = (hash ^ Byte.toUnsignedInt(bytes.get(at))) * 0x01000193;
            }
            return "%08x".formatted(hash);
        }

        private static void put(ByteBuffer bytes, TreeMap<String, String> side, List<String> prices) {
            bytes.putLong(prices.size());
            for (String price : prices) {
                bytes.putLong(new BigDecimal(price).unscaledValue().longValueExact());
                for (String number : side.getOrDefault(price, "").split(" of ", -1)) {
                    bytes.putLong(Long.parseLong(number));
                }
            }
        }

        private static void apply(TreeMap<String, String> side, JsonArray levels) {
            for (int i = 0; i < levels.size(); i++) {
                JsonArray level = levels.getJsonArray(i);
                if (level.getInteger(2) == 0) {
                    assertThat(side.remove(level.getString(0))).isNotNull();
                } else {
                    side.put(level.getString(0), level.getString(1) + " of " + level.getInteger(2));
                }
            }
        }
    }

    private static final class Exchange {
        final RandomMarket randomMarket;
        final MarketModel market = new MarketModel(MarketLimits.DEFAULTS, new MarketListener() {});
        final List<TradeBatch> trades = new ArrayList<>();
        final LatestSnapshots latest = new LatestSnapshots(10, 50, trades::add);

        Exchange(long seed) {
            randomMarket = new RandomMarket(seed);
            go(100);
        }

        SymbolPattern symbol(int position) {
            return new SymbolPattern(latest.get(position).definition().symbol());
        }

        void go(int commands) {
            randomMarket.next(commands, market::onOutput);
            trades.clear();
            latest.publish(market);
        }
    }

    private static TreeMap<String, String> side(InstrumentSnapshot copy, boolean buy, int depth) {
        TreeMap<String, String> levels = new TreeMap<>();
        InstrumentDefinition of = copy.definition();
        long[] side = copy.book().upTo(depth).side(buy);
        for (int at = 0; at < side.length; at += BookSnapshot.LEVEL) {
            levels.put(of.price(side[at]), of.quantity(side[at + 1]) + " of " + side[at + 2]);
        }
        return levels;
    }

    @Example
    void aNewSymbolIsAnnouncedAndASubscriptionToItBeginsWithAWholeBook() {
        Exchange exchange = new Exchange(1);
        ClientSessions sessions = new ClientSessions(1);
        Client client = new Client();
        client.followsBook = false;
        ClientSession session = sessions.open(client);
        session.subscribe(new SymbolPattern("S*"), new Subscription.Book(5));
        sessions.tick(exchange.latest, exchange.trades);
        exchange.go(250);
        client.messages.clear();
        sessions.tick(exchange.latest, exchange.trades);
        assertThat(client.typesOf("N1")).containsExactly("symbol-changed", "book");

        client.messages.clear();
        session.subscribe(new SymbolPattern("N1"), new Subscription.Book(5));
        sessions.tick(exchange.latest, List.of());
        assertThat(client.typesOf("N1")).containsExactly("symbol-changed", "book");
    }

    @Example
    void anAmendmentComesAfterItsTrade() {
        Exchange exchange = new Exchange(1);
        List<JsonObject> received = new ArrayList<>();
        ClientSessions sessions = new ClientSessions(1);
        sessions.open(new ClientConnection() {
                    @Override
                    public boolean isFull() {
                        return false;
                    }

                    @Override
                    public void send(String message) {
                        received.add(new JsonObject(message));
                    }
                })
                .subscribe(exchange.symbol(0), new Subscription.Trades());
        InstrumentDefinition of = exchange.latest.get(0).definition();

        sessions.tick(
                exchange.latest,
                List.of(
                        new TradeBatch(
                                0,
                                of,
                                0,
                                List.of(new Trade(5, 1, 10, 100, 3, Trade.Aggressor.BUY)),
                                List.of(new AmendedTrade(9, 20, 1, 10, 100, 3, 99, 2))),
                        new TradeBatch(0, of, 1, List.of(), List.of(new AmendedTrade(15, 30, 1, 10, 99, 2, 0, 0)))));

        assertThat(received)
                .extracting(message -> message.getString("type"))
                .containsExactly("trades", "trade-corrected", "trade-cancelled");
        assertThat(received.get(1).getMap())
                .containsEntry("match", "1")
                .containsEntry("price", of.price(99))
                .containsEntry("oldQuantity", of.quantity(3));
    }

    @Property(tries = 20)
    @Label("a client that applies snapshots and changes has the correct book, however slow it is")
    void books(@ForAll long seed) {
        Exchange exchange = new Exchange(seed);
        SplittableRandom random = new SplittableRandom(seed);
        ClientSessions sessions = new ClientSessions(seed);
        Client client = new Client();
        sessions.open(client).subscribe(exchange.symbol(1), new Subscription.Book(5));
        for (int i = 0; i < 300; i++) {
            exchange.go(1 + random.nextInt(10));
            client.full = random.nextInt(4) == 0;
            sessions.tick(exchange.latest, exchange.trades);
            if (!client.full) {
                InstrumentSnapshot copy = exchange.latest.get(1);
                assertThat(client.number).isEqualTo(copy.book().number());
                assertThat(client.bids).isEqualTo(side(copy, true, 5));
                assertThat(client.asks).isEqualTo(side(copy, false, 5));
            }
        }
        assertThat(sessions.conflations()).isGreaterThanOrEqualTo(client.conflated);
        assertThat(client.conflated).isPositive();
    }

    @Property(tries = 10)
    @Label("the hash of the core equals that of a client's book, also if the book has changed since")
    void hashes(@ForAll long seed) {
        Exchange exchange = new Exchange(seed);
        exchange.randomMarket.withoutActions();
        ClientSessions sessions = new ClientSessions(seed);
        List<Client> clients = new ArrayList<>();
        for (int depth : List.of(1, 5, 7, 50)) {
            clients.add(new Client());
            sessions.open(clients.getLast()).subscribe(exchange.symbol(0), new Subscription.Book(depth));
        }
        sessions.tick(exchange.latest, exchange.trades);

        for (int i = 0; i < 100; i++) {
            exchange.go(10);
            exchange.randomMarket.hash(1, exchange.market::onOutput);
            exchange.go(i % 10);
            sessions.tick(exchange.latest, exchange.trades);
        }

        assertThat(clients).map(client -> client.checkedHashes).containsExactly(0, 100, 100, 100);
    }

    @Example
    @Label("patterns select later instruments once each, and a slow client gets all of them in turn")
    void patterns() {
        ClientSessions sessions = new ClientSessions(1);
        Client client = new Client();
        ClientSession session = sessions.open(client);
        List.of("*", "?*", "NONE*")
                .forEach(text -> session.subscribe(new SymbolPattern(text), new Subscription.Book(5)));
        sessions.tick(new LatestSnapshots(10, 50, batch -> true), List.of());

        Exchange exchange = new Exchange(1);
        for (int position = 0; position < exchange.latest.size(); position++) {
            client.capacity = position + 1;
            sessions.tick(exchange.latest, List.of());
            session.unsubscribe(new SymbolPattern("*"), new Subscription.Book(5));
            exchange.go(50);
        }
        client.capacity = Integer.MAX_VALUE;
        session.unsubscribe(new SymbolPattern("?*"), new Subscription.Book(5));
        sessions.tick(exchange.latest, List.of());

        assertThat(client.messages)
                .extracting(message -> message.getString("symbol"))
                .hasSize(exchange.latest.size())
                .doesNotHaveDuplicates();
    }

    @Example
    @Label("a slow client gets the number of missed trades before the next trades")
    void trades() {
        Exchange exchange = new Exchange(3);
        exchange.randomMarket.withoutActions();
        ClientSessions sessions = new ClientSessions(1);
        Client slow = new Client();
        Client quick = new Client();
        sessions.open(slow).subscribe(exchange.symbol(0), new Subscription.Trades());
        sessions.open(quick).subscribe(exchange.symbol(0), new Subscription.Trades());
        slow.full = true;
        for (int i = 0; i < 50; i++) {
            exchange.go(10);
            sessions.tick(exchange.latest, exchange.trades);
        }
        long all = count(quick);
        slow.full = false;
        sessions.tick(exchange.latest, List.of());
        assertThat(all).isPositive();
        assertThat(slow.messages)
                .containsExactly(new JsonObject()
                        .put("type", "missed")
                        .put("symbol", "S1")
                        .put("channel", "trades")
                        .put("trades", all));
        // The instrument can be in an auction for a while.
        for (int i = 0; i < 100 && count(quick) == all; i++) {
            exchange.go(50);
            sessions.tick(exchange.latest, exchange.trades);
        }
        assertThat(slow.messages.getLast()).isEqualTo(quick.messages.getLast());
    }

    private static long count(Client client) {
        return client.messages.stream()
                .mapToLong(message -> message.getJsonArray("trades").size())
                .sum();
    }

    @Example
    @Label("the order of the clients changes with each tick, so that each of them is first sometimes")
    void fairness() {
        Exchange exchange = new Exchange(5);
        exchange.randomMarket.withoutActions();
        ClientSessions sessions = new ClientSessions(9);
        List<Integer> served = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            int me = i;
            sessions.open(new ClientConnection() {
                        @Override
                        public boolean isFull() {
                            return false;
                        }

                        @Override
                        public void send(String text) {
                            served.add(me);
                        }
                    })
                    .subscribe(exchange.symbol(0), new Subscription.Book(5));
        }
        Set<Integer> first = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            exchange.go(20);
            served.clear();
            sessions.tick(exchange.latest, exchange.trades);
            if (!served.isEmpty()) {
                assertThat(served).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6, 7);
                first.add(served.getFirst());
            }
        }
        assertThat(first).hasSize(8);
    }

    @Example
    @Label("A completed candle is sent before the candle in progress")
    void candles() {
        Exchange exchange = new Exchange(6);
        exchange.randomMarket.withoutActions();
        ClientSessions sessions = new ClientSessions(1);
        Client client = new Client();
        sessions.open(client).subscribe(exchange.symbol(0), new Subscription.Candles(Period.SECOND));
        for (int i = 0; i < 200; i++) {
            exchange.go(5);
            sessions.tick(exchange.latest, exchange.trades);
        }
        long newestStart = -1;
        int complete = 0;
        for (JsonObject message : client.messages) {
            if (message.getBoolean("complete")) {
                complete++;
            } else {
                assertThat(message.getLong("start")).isGreaterThanOrEqualTo(newestStart);
                newestStart = message.getLong("start");
            }
        }
        assertThat(complete).isPositive();
        assertThat(client.messages.stream()
                        .filter(m -> m.getBoolean("complete"))
                        .map(m -> m.getLong("start")))
                .doesNotHaveDuplicates();
    }
}
