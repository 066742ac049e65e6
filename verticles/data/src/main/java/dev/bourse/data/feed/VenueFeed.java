package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.venue.Listing;
import dev.bourse.data.venue.Venue;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.Backoff;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trades, quotes and books of another venue, see {@code docs/guides/venues.md}. Each data process connects to all
 * markets, and passes on those of its partitions. The position has the last trade and quote of each market, so the next
 * owner continues with exactly those that are not in the log.
 */
final class VenueFeed implements Feed {
    /** Each market has a connection, and venues limit those of one address. */
    static final int MAX_MARKETS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(VenueFeed.class);
    private static final long START_SECONDS = 2;
    private static final long CLUSTER_START_SECONDS = 10;
    private static final Pattern SYMBOL = Pattern.compile("[A-Z0-9][A-Z0-9./_-]{0,31}");

    private final Venue venue;
    private final List<VenueSession> sessions = new ArrayList<>();

    /** The partitions of this process, each with the position of its previous owner. */
    private final Map<Integer, FeedPosition> owned = new HashMap<>();

    /** Why a market has no instrument yet, by its symbol. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    private List<String> symbols = List.of();
    private VenueClient.@Nullable Options options;
    private VenueSession.@Nullable Shared shared;
    private volatile RecordCounters counters = new RecordCounters(RejectionListener.NONE);
    private boolean stopped;

    VenueFeed(Venue venue) {
        this.venue = venue;
    }

    @Override
    public String name() {
        return venue.profile().name();
    }

    @Override
    public void configure(Settings settings) {
        options = VenueClient.Options.from(settings, venue.profile());
        symbols = Feeds.markets(settings, name());
        if (symbols.size() > MAX_MARKETS || !symbols.stream().allMatch(SYMBOL.asMatchPredicate())) {
            settings.fault(
                    Feeds.SETTING,
                    "must list 1 to %s symbols separated by +, such as %s:%s, but is '%s:%s'"
                            .formatted(
                                    MAX_MARKETS, name(), venue.profile().example(), name(), String.join("+", symbols)));
        }
    }

    @Override
    public boolean waits() {
        return true;
    }

    /**
     * Waits briefly, so that the user learns of a wrong symbol. In a cluster it also waits for the books, since a
     * process that takes over a market without its book misses quotes. Other feeds must work while the venue is away.
     */
    @Override
    public Future<Void> start(FeedContext context) {
        VenueClient client = new VenueClient(context.node(), Objects.requireNonNull(options), Map.of());
        counters = new RecordCounters(context.rejections());
        shared = new VenueSession.Shared(
                context.node(),
                venue,
                client,
                new LiveIntake(context, name(), TradingCalendar.of(TradingCalendar.CONTINUOUS)),
                counters);
        Future<?> lookups = Future.join(
                symbols.stream().map(symbol -> list(symbol, client.backoff())).toList());
        Vertx vertx = context.node().vertx();
        Future<?> ready = lookups.transform(ended -> vertx.isClustered()
                ? Future.all(sessions.stream().map(VenueSession::firstBook).toList())
                : Future.succeededFuture());
        long seconds = vertx.isClustered() ? CLUSTER_START_SECONDS : START_SECONDS;
        // The timeout of a composite future would continue on another thread.
        return Future.any(ready, vertx.timer(seconds, TimeUnit.SECONDS)).mapEmpty();
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        FeedPosition position = after.orElse(FeedPosition.START);
        owned.put(partition, position);
        shared().intake().acquire(partition);
        sessionsOf(partition).forEach(session -> session.acquire(position));
        return Future.succeededFuture();
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        shared().intake().release(partition);
        owned.remove(partition);
        sessionsOf(partition).forEach(VenueSession::release);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        FeedPosition current = owned.get(partition);
        if (current == null) {
            return FeedPosition.START;
        }
        Map<String, Long> marks = new HashMap<>(current.marks());
        sessionsOf(partition).forEach(session -> marks.putAll(session.marks()));
        return new FeedPosition(marks);
    }

    @Override
    public void resume() {
        sessions.forEach(VenueSession::proceed);
    }

    @Override
    public FeedReport report() {
        return counters.report();
    }

    @Override
    public Optional<String> failure() {
        return failures.values().stream().findFirst();
    }

    @Override
    public Future<Void> stop() {
        stopped = true;
        List.copyOf(owned.keySet()).forEach(this::release);
        sessions.forEach(VenueSession::close);
        shared().intake().stop();
        return shared().client().close();
    }

    /** Adds the instrument of a market with the decimals of the venue. */
    private Future<?> list(String symbol, Backoff pauses) {
        Node node = shared().node();
        return shared().client()
                .get(venue.listing(symbol))
                .compose(listing -> node.instruments()
                        .addAll(List.of(listing.draft()))
                        .onSuccess(added -> {
                            failures.remove(symbol);
                            follow(listing, added.getFirst());
                        }))
                .onFailure(cause -> {
                    if (stopped) {
                        return;
                    }
                    String failure =
                            "%s %s: market lookup failed: %s".formatted(name(), symbol, VenueClient.reason(cause));
                    long pause = pauses.nextMillis();
                    failures.put(symbol, failure);
                    LOG.warn("{}, retrying in {} ms", failure, pause);
                    node.vertx().setTimer(pause, due -> list(symbol, pauses));
                });
    }

    private void follow(Listing listing, Instrument instrument) {
        if (stopped) {
            return;
        }
        VenueSession session = new VenueSession(shared(), listing, instrument);
        sessions.add(session);
        Optional.ofNullable(owned.get(partitionOf(instrument))).ifPresent(session::acquire);
    }

    private Stream<VenueSession> sessionsOf(int partition) {
        return sessions.stream().filter(session -> partitionOf(session.instrument()) == partition);
    }

    private int partitionOf(Instrument instrument) {
        return shared().node().partitions().of(instrument.id());
    }

    private VenueSession.Shared shared() {
        return Objects.requireNonNull(shared, "the feed is not started");
    }
}
