package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.vendor.VendorFields;
import dev.bourse.data.venue.AlpacaProtocol;
import dev.bourse.data.venue.Listing;
import dev.bourse.data.venue.StockSequence;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trades and quotes of US stocks from Alpaca, see {@code docs/guides/venues.md}. Alpaca allows an account only one
 * connection. So all stocks share it, and a process connects only while it owns the partition of one of them.
 */
public final class AlpacaFeed implements Feed {
    static final String NAME = AlpacaProtocol.PROFILE.name();

    private static final Logger LOG = LoggerFactory.getLogger(AlpacaFeed.class);
    private static final Pattern SYMBOL = Pattern.compile("[A-Z][A-Z0-9.]{0,15}");
    private static final String TRADES_AT_TIME = "@trades";

    /** The partitions of this process, each with the position of its previous owner. */
    private final Map<Integer, FeedPosition> owned = new HashMap<>();

    private final Map<String, String> headers = new HashMap<>();
    private List<String> symbols = List.of();
    private VenueClient.@Nullable Options options;
    private @Nullable Follower follower;
    private volatile RecordCounters counters = new RecordCounters(RejectionListener.NONE);
    private volatile Optional<String> failure = Optional.empty();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void configure(Settings settings) {
        options = VenueClient.Options.from(settings, AlpacaProtocol.PROFILE);
        symbols = Feeds.markets(settings, NAME);
        if (symbols.size() > VenueFeed.MAX_MARKETS || !symbols.stream().allMatch(SYMBOL.asMatchPredicate())) {
            settings.fault(
                    Feeds.SETTING,
                    "must list 1 to %s stocks, such as alpaca:AAPL,MSFT, but is 'alpaca:%s'"
                            .formatted(VenueFeed.MAX_MARKETS, String.join(",", symbols)));
        }
        if (!options.socket().matches(".*/(iex|sip)")) {
            settings.fault("data.alpaca.socket", "must end in /iex or /sip, but is '" + options.socket() + "'");
        }
        headers.put("APCA-API-KEY-ID", credential(settings, "data.alpaca.key", "APCA_API_KEY_ID"));
        headers.put("APCA-API-SECRET-KEY", credential(settings, "data.alpaca.secret", "APCA_API_SECRET_KEY"));
    }

    private String credential(Settings settings, String key, String variable) {
        String value = settings.secret(key).orElseGet(() -> Objects.toString(System.getenv(variable), ""));
        if (!symbols.isEmpty() && !value.matches("[!-~]+")) {
            settings.fault(key, "or the environment variable " + variable + " must be set to a string without spaces");
        }
        return value;
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public Future<Void> start(FeedContext context) {
        counters = new RecordCounters(context.rejections());
        // A price below a cent or a fraction of a share gives its tick more decimals.
        List<InstrumentDraft> drafts = symbols.stream()
                .map(symbol -> new Listing(symbol, new BigDecimal("0.01"), BigDecimal.ONE).draft())
                .toList();
        return context.node()
                .instruments()
                .addAll(drafts)
                .onSuccess(instruments -> follower = new Follower(context, instruments))
                .mapEmpty();
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        FeedPosition position = after.orElse(FeedPosition.START);
        owned.put(partition, position);
        follower().acquire(partition, position);
        return Future.succeededFuture();
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        owned.remove(partition);
        follower().release(partition);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        Map<String, Long> marks =
                new HashMap<>(owned.getOrDefault(partition, FeedPosition.START).marks());
        for (Instrument stock : follower().stocksOf(partition)) {
            Optional.ofNullable(follower().followed.get(stock.symbol()))
                    .map(StockSequence::place)
                    .ifPresent(place -> {
                        marks.put(stock.symbol(), place.time());
                        marks.put(stock.symbol() + TRADES_AT_TIME, place.trades());
                    });
        }
        return new FeedPosition(marks);
    }

    @Override
    public void resume() {
        follower().proceed();
    }

    @Override
    public FeedReport report() {
        return counters.report();
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    public Future<Void> stop() {
        if (follower == null) {
            return Future.succeededFuture();
        }
        List.copyOf(owned.keySet()).forEach(this::release);
        follower.intake.stop();
        return follower.client.close();
    }

    private Follower follower() {
        return Objects.requireNonNull(follower, "the feed is not started");
    }

    /** The connection, and the stocks of this process. Runs on the context of the data verticle. */
    private final class Follower implements VenueConnection.Listener {
        private final Node node;
        private final List<Instrument> stocks;
        private final AlpacaProtocol protocol;
        private final VenueClient client;
        private final LiveIntake intake;
        private final VenueConnection connection;
        private final VenueMetrics metrics;
        private final Map<String, StockSequence> followed = new HashMap<>();
        private final Set<StockSequence> requesting = new HashSet<>();
        private final Backoff pauses;
        private boolean subscribed;

        Follower(FeedContext context, List<Instrument> stocks) {
            VenueClient.Options address = Objects.requireNonNull(options);
            this.stocks = stocks;
            node = context.node();
            protocol = new AlpacaProtocol(
                    address.socket().substring(address.socket().lastIndexOf('/') + 1));
            client = new VenueClient(node, address, headers);
            pauses = client.backoff();
            intake = new LiveIntake(context, NAME, TradingCalendar.of(TradingCalendar.US_EQUITIES));
            metrics = VenueMetrics.of(node.telemetry(), NAME);
            connection = new VenueConnection(node.vertx(), client, AlpacaProtocol.subscription(symbols), this);
        }

        void acquire(int partition, FeedPosition after) {
            intake.acquire(partition);
            for (Instrument stock : stocksOf(partition)) {
                if (followed.isEmpty()) {
                    connection.open();
                }
                StockSequence sequence = new StockSequence(
                        protocol,
                        stock,
                        new StockSequence.Place(
                                after.mark(stock.symbol()), after.mark(stock.symbol() + TRADES_AT_TIME)),
                        counters,
                        () -> node.clock().millis() + VendorFields.AHEAD_MILLIS);
                followed.put(stock.symbol(), sequence);
                if (subscribed) {
                    sequence.subscribed();
                }
            }
            node.vertx().runOnContext(acquired -> proceed());
        }

        void release(int partition) {
            intake.release(partition);
            stocksOf(partition).forEach(stock -> followed.remove(stock.symbol()));
            if (followed.isEmpty()) {
                connection.close();
                subscribed = false;
                failure = Optional.empty();
            }
        }

        List<Instrument> stocksOf(int partition) {
            return stocks.stream()
                    .filter(stock -> node.partitions().of(stock.id()) == partition)
                    .toList();
        }

        @Override
        public void connected() {
            LOG.info("{}: connected", NAME);
        }

        @Override
        public void message(String text) {
            try {
                JsonValue.of(ExactJson.parse(Buffer.buffer(text))).items().forEach(this::apply);
            } catch (IllegalArgumentException | Problem invalid) {
                // Reconnects, because the message may have had a trade.
                connection.reconnect(String.valueOf(invalid.getMessage()));
            }
            proceed();
        }

        /** The process is not ready while Alpaca refuses it, as with a wrong key or a second connection. */
        @Override
        public void lost(String reason, long pauseMillis) {
            LOG.warn("{}: {}, reconnecting in {} ms", NAME, reason, pauseMillis);
            metrics.reconnects().increment();
            failure = subscribed ? Optional.empty() : Optional.of(NAME + ": subscribing failed: " + reason);
            subscribed = false;
            followed.values().forEach(StockSequence::disconnected);
        }

        private void apply(JsonValue item) {
            if (AlpacaProtocol.confirms(item)) {
                subscribed = true;
                failure = Optional.empty();
                followed.values().forEach(StockSequence::subscribed);
            }
            AlpacaProtocol.read(item)
                    .ifPresent(event -> Optional.ofNullable(followed.get(AlpacaProtocol.symbol(item)))
                            .ifPresent(sequence -> sequence.add(event)));
        }

        /** Offers the ticks that are due, and sends one request at a time for each stock with a gap. */
        void proceed() {
            followed.forEach((symbol, sequence) -> {
                sequence.drain(tick -> intake.offer(tick) == TickIntake.Result.ACCEPTED);
                sequence.request()
                        .filter(_ -> requesting.add(sequence))
                        .ifPresent(request -> client.get(request)
                                .onComplete(answer -> node.vertx().setTimer(answered(symbol, sequence, answer), due -> {
                                    requesting.remove(sequence);
                                    proceed();
                                })));
            });
        }

        /** Returns the milliseconds until the stock may go on. */
        private long answered(String symbol, StockSequence sequence, AsyncResult<IntSupplier> answer) {
            if (answer.succeeded()) {
                pauses.reset();
                metrics.recovered().add(answer.result().getAsInt());
                return 1;
            }
            if (!sequence.equals(followed.get(symbol))) {
                return 1;
            }
            LOG.warn("{} {}: request failed: {}", NAME, symbol, VenueClient.reason(answer.cause()));
            if (sequence.requestFailed()) {
                LOG.warn(
                        "{} {}: cannot backfill trades since {}, continuing without them",
                        NAME,
                        symbol,
                        Instant.EPOCH.plusNanos(sequence.place().time()));
                metrics.missed().increment();
            }
            return Math.max(1, pauses.nextMillis());
        }
    }
}
