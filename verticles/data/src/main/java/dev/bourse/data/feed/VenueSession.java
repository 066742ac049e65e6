package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.vendor.VendorFields;
import dev.bourse.data.venue.Listing;
import dev.bourse.data.venue.QuoteSequence;
import dev.bourse.data.venue.TradeSequence;
import dev.bourse.data.venue.Venue;
import dev.bourse.data.venue.VenueBook;
import dev.bourse.data.venue.VenueEvent;
import dev.bourse.data.venue.VenueMarket;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one market of a venue. While this process owns its partition, the session passes on ticks, requests missing
 * trades and answers queries for the book. Otherwise it stands by, with the book and the recent trades and quotes. Runs
 * on the context of the data verticle.
 */
final class VenueSession implements VenueConnection.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(VenueSession.class);

    private final Shared feed;
    private final Listing listing;
    private final String name;
    private final Vertx vertx;
    private final TradeSequence trades;
    private final VenueMarket market;
    private final VenueConnection connection;
    private final Optional<Venue.Request<VenueEvent.Levels>> snapshot;
    private final Instrument instrument;
    private final QuoteSequence quotes;
    private final Repair tradeRepair;
    private final Repair bookRepair;
    private final VenueMetrics metrics;
    private final Counter bookResets;
    private final Promise<Void> firstBook = Promise.promise();

    /** Null while the session stands by. */
    private @Nullable MessageConsumer<Integer> queries;

    /** Counts the times that this process became the owner. */
    private int term;

    /** What all markets of a feed use. */
    record Shared(Node node, Venue venue, VenueClient client, LiveIntake intake, RecordCounters counters) {}

    /** Connects, and stands by. */
    VenueSession(Shared feed, Listing listing, Instrument instrument) {
        String venue = feed.venue().profile().name();
        Telemetry telemetry = feed.node().telemetry();
        this.feed = feed;
        this.listing = listing;
        this.instrument = instrument;
        name = venue + " " + listing.symbol();
        vertx = feed.node().vertx();
        metrics = VenueMetrics.of(telemetry, venue);
        bookResets = telemetry.counter(
                "venue.book.resets", "Order books resynchronized after a failed consistency check", "venue", venue);
        trades = new TradeSequence(0, 0, this::missed);
        Counter quoteGaps = telemetry.counter(
                "venue.quote.gaps", "Quote queue overflows, which drop the oldest quotes", "venue", venue);
        quotes = new QuoteSequence(quoteGaps::increment);
        market = new VenueMarket(
                instrument,
                trades,
                quotes,
                feed.counters(),
                () -> feed.node().clock().millis() + VendorFields.AHEAD_MILLIS);
        snapshot = feed.venue().snapshot(listing.symbol());
        tradeRepair = new Repair();
        bookRepair = new Repair();
        connection = new VenueConnection(vertx, feed.client(), feed.venue().subscription(listing.symbol()), this);
        connection.open();
    }

    Instrument instrument() {
        return instrument;
    }

    /** Completes when the first book has arrived, or the first connection has failed. */
    Future<Void> firstBook() {
        return firstBook.future();
    }

    /** Passes on the ticks after a position. */
    void acquire(FeedPosition after) {
        term++;
        trades.continueAfter(after.mark(listing.symbol()), after.mark(mark("time")));
        quotes.continueAfter(new QuoteSequence.Place(
                after.mark(mark("quote-time")), after.mark(mark("quote")), after.mark(mark("quote-levels"))));
        queries = vertx.eventBus()
                .consumer(
                        Stage.venueBook(instrument.id()),
                        query -> query.reply(bookDocument(feed.venue(), market, connection.latency(), query.body())));
        vertx.runOnContext(acquired -> proceed());
    }

    /** Stops passing on ticks and answering queries, and stands by. */
    Future<Void> release() {
        MessageConsumer<Integer> former = queries;
        queries = null;
        return former == null ? Future.succeededFuture() : former.unregister();
    }

    /** The last trade and the last quote that were passed on. */
    Map<String, Long> marks() {
        return Map.of(
                listing.symbol(),
                trades.lastId(),
                mark("time"),
                trades.lastTime(),
                mark("quote-time"),
                quotes.last().time(),
                mark("quote"),
                quotes.last().number(),
                mark("quote-levels"),
                quotes.last().levels());
    }

    void close() {
        connection.close();
    }

    @Override
    public void connected() {
        LOG.info("{}: connected", name);
        trades.connected();
        proceed();
    }

    @Override
    public void message(String text) {
        Buffer bytes = Buffer.buffer(text);
        List<? extends VenueEvent> events;
        try {
            events = feed.venue().read(listing, JsonValue.of(ExactJson.parse(bytes)));
        } catch (IllegalArgumentException | Problem invalid) {
            // Reconnects, because the message may have been a change of the book.
            feed.counters().count(RecordVerdict.MALFORMED, bytes.getBytes(), 0, bytes.length());
            connection.reconnect(String.valueOf(invalid.getMessage()));
            return;
        }
        events.forEach(this::apply);
        proceed();
    }

    @Override
    public void lost(String reason, long pauseMillis) {
        LOG.warn("{}: {}, reconnecting in {} ms", name, reason, pauseMillis);
        metrics.reconnects().increment();
        market.disconnected();
        firstBook.tryComplete();
    }

    /** Offers the ticks that are due, and requests missing trades or a missing book. */
    void proceed() {
        if (!connection.isOpen()) {
            return;
        }
        if (isOwner()) {
            market.drain(tick -> feed.intake().offer(tick) == TickIntake.Result.ACCEPTED);
            if (trades.hasGap()) {
                tradeRepair.run(this::fetchTrades);
            }
        }
        if (market.book().isValid()) {
            firstBook.tryComplete();
        } else {
            snapshot.ifPresent(request -> bookRepair.run(() -> fetchBook(request)));
        }
    }

    private boolean isOwner() {
        return queries != null;
    }

    private void apply(VenueEvent event) {
        if (!isOwner() && !(event instanceof VenueEvent.Levels)) {
            if (event instanceof VenueEvent.Trade trade) {
                market.standBy(trade);
            }
            return;
        }
        market.apply(event).ifPresent(fault -> {
            bookResets.increment();
            if (snapshot.isPresent()) {
                LOG.info("{}: {}, requesting a snapshot", name, fault);
            } else {
                connection.reconnect(fault);
            }
        });
    }

    private Future<Boolean> fetchTrades() {
        int asked = term;
        return feed.client()
                .get(feed.venue().tradesAfter(listing.symbol(), trades.lastId(), trades.lastTime()))
                .onFailure(failure -> trades.fillFailed())
                .map(page -> {
                    // Ignores a page that an earlier term requested, because it would look like a gap in the history.
                    metrics.recovered().add(isOwner() && asked == term ? trades.fill(page) : 0);
                    return !trades.hasGap();
                });
    }

    private Future<Boolean> fetchBook(Venue.Request<VenueEvent.Levels> request) {
        return feed.client().get(request).map(levels -> {
            if (connection.isOpen()) {
                apply(levels);
            }
            return market.book().isValid();
        });
    }

    private void missed(long first, long last) {
        LOG.warn("{}: cannot backfill trades {} to {}, continuing without them", name, first, last);
        metrics.missed().add(last - first + 1);
    }

    private String mark(String part) {
        return listing.symbol() + "@" + part;
    }

    /** Sends one request at a time, with growing pauses while the answers do not help. */
    private final class Repair {
        private final Backoff pauses = feed.client().backoff();
        private boolean running;

        void run(Supplier<Future<Boolean>> request) {
            if (running) {
                return;
            }
            running = true;
            request.get().onComplete(helped -> {
                if (helped.succeeded() && helped.result()) {
                    pauses.reset();
                    finish();
                    return;
                }
                long pause = pauses.nextMillis();
                if (helped.failed() && connection.isOpen()) {
                    LOG.warn(
                            "{}: request failed: {}, retrying in {} ms",
                            name,
                            VenueClient.reason(helped.cause()),
                            pause);
                }
                vertx.setTimer(pause, due -> finish());
                // A gap may have been skipped.
                proceed();
            });
        }

        private void finish() {
            running = false;
            proceed();
        }
    }

    /** The answer to a query for the book of a market: one book, or none while it is invalid. */
    private static JsonArray bookDocument(Venue venue, VenueMarket market, OptionalLong latency, int depth) {
        VenueBook book = market.book();
        if (!book.isValid()) {
            return JsonArray.of();
        }
        Api.VenueBook document = new Api.VenueBook().venue(venue.profile().name());
        if (book.time() > 0) {
            document.time(book.time() * 1_000);
        }
        latency.ifPresent(document::latencyMicros);
        List<VenueEvent.Level> bids = book.bids(depth);
        List<VenueEvent.Level> asks = book.asks(depth);
        UnaryOperator<VenueEvent.Level> aligned =
                market.aligning(Stream.concat(bids.stream(), asks.stream()).toList());
        document.bids(levels(bids.stream().map(aligned)))
                .asks(levels(asks.stream().map(aligned)));
        return JsonArray.of(document.json());
    }

    private static List<Api.VenueLevel> levels(Stream<VenueEvent.Level> levels) {
        return levels.map(level -> new Api.VenueLevel().price(level.price()).quantity(level.size()))
                .toList();
    }
}
