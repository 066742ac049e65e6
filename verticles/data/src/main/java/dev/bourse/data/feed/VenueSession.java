package dev.bourse.data.feed;

import dev.bourse.data.record.RecordCounters;
import dev.bourse.data.record.RecordVerdict;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.venue.JsonValue;
import dev.bourse.data.venue.Listing;
import dev.bourse.data.venue.TradeSequence;
import dev.bourse.data.venue.Venue;
import dev.bourse.data.venue.VenueBook;
import dev.bourse.data.venue.VenueEvent;
import dev.bourse.data.venue.VenueMarket;
import dev.bourse.shared.bus.Stage;
import dev.bourse.shared.cluster.Node;
import dev.bourse.shared.flow.Backoff;
import dev.bourse.shared.http.ExactJson;
import dev.bourse.shared.http.problem.Problem;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.telemetry.Counter;
import dev.bourse.shared.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one market of a venue while this process owns its partition. Requests what the WebSocket has missed, and
 * answers queries for the book. Runs on the context of the data verticle.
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
    private final MessageConsumer<Integer> queries;
    private final Repair tradeRepair;
    private final Repair bookRepair;
    private final Counter reconnects;
    private final Counter bookResets;
    private final Counter recovered;
    private final Counter missed;

    /** What all markets of a feed use. */
    record Shared(Node node, Venue venue, VenueClient client, LiveIntake intake, RecordCounters counters) {}

    /** Connects, and continues after a position. */
    VenueSession(Shared feed, Listing listing, Instrument instrument, FeedPosition after) {
        String venue = feed.venue().profile().name();
        Telemetry telemetry = feed.node().telemetry();
        this.feed = feed;
        this.listing = listing;
        name = venue + " " + listing.symbol();
        vertx = feed.node().vertx();
        reconnects =
                telemetry.counter("venue.reconnects", "Connections to a venue that failed or ended", "venue", venue);
        bookResets = telemetry.counter(
                "venue.book.resets", "Books that needed a new snapshot after a check", "venue", venue);
        recovered = telemetry.counter(
                "venue.trades.recovered", "Missing trades that were fetched from a venue", "venue", venue);
        missed = telemetry.counter("venue.trades.missed", "Missing trades that could not be fetched", "venue", venue);
        trades = new TradeSequence(after.mark(listing.symbol()), after.mark(timeMark()), this::missed);
        market = new VenueMarket(
                instrument, trades, feed.counters(), () -> feed.node().clock().millis() + LiveFeed.AHEAD_MILLIS);
        snapshot = feed.venue().snapshot(listing.symbol());
        tradeRepair = new Repair();
        bookRepair = new Repair();
        queries =
                vertx.eventBus().consumer(Stage.venueBook(instrument.id()), query -> query.reply(books(query.body())));
        connection = new VenueConnection(vertx, feed.client(), feed.venue().subscription(listing.symbol()), this);
        connection.open();
    }

    /** The id and the time of the last trade that was passed on. */
    Map<String, Long> marks() {
        return Map.of(listing.symbol(), trades.lastId(), timeMark(), trades.lastTime());
    }

    Future<Void> close() {
        connection.close();
        return queries.unregister();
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
            // The message may have been a change of the book.
            feed.counters().count(RecordVerdict.MALFORMED, bytes.getBytes(), 0, bytes.length());
            connection.reconnect(String.valueOf(invalid.getMessage()));
            return;
        }
        events.forEach(this::apply);
        proceed();
    }

    @Override
    public void lost(String reason, long pauseMillis) {
        LOG.warn("{}: {}, connecting again in {} ms", name, reason, pauseMillis);
        reconnects.increment();
        market.disconnected();
    }

    /** Offers the ticks that are due, and requests what is missing. */
    void proceed() {
        if (!connection.isOpen()) {
            return;
        }
        market.drain(tick -> feed.intake().offer(tick, () -> {}) == TickIntake.Result.ACCEPTED);
        if (trades.hasGap()) {
            tradeRepair.run(this::fetchTrades);
        }
        if (!market.book().isValid()) {
            snapshot.ifPresent(request -> bookRepair.run(() -> fetchBook(request)));
        }
    }

    private void apply(VenueEvent event) {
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
        return feed.client()
                .get(feed.venue().tradesAfter(listing.symbol(), trades.lastId(), trades.lastTime()))
                .onFailure(failure -> trades.fillFailed())
                .map(page -> {
                    recovered.add(trades.fill(page));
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
        LOG.warn("{}: trades {} to {} cannot be fetched, continuing without them", name, first, last);
        missed.add(last - first + 1);
    }

    private String timeMark() {
        return listing.symbol() + "@time";
    }

    private JsonArray books(int depth) {
        VenueBook book = market.book();
        if (!book.isValid()) {
            return JsonArray.of();
        }
        JsonObject document = JsonObject.of("venue", feed.venue().profile().name());
        if (book.time() > 0) {
            document.put("time", book.time() * 1_000);
        }
        List<VenueEvent.Level> bids = book.bids(depth);
        List<VenueEvent.Level> asks = book.asks(depth);
        UnaryOperator<VenueEvent.Level> aligned =
                market.aligning(Stream.concat(bids.stream(), asks.stream()).toList());
        return JsonArray.of(document.put("bids", levels(bids.stream().map(aligned)))
                .put("asks", levels(asks.stream().map(aligned))));
    }

    private static JsonArray levels(Stream<VenueEvent.Level> levels) {
        return new JsonArray(levels.map(level -> JsonObject.of(
                        "price",
                        level.price().toPlainString(),
                        "quantity",
                        level.size().toPlainString()))
                .toList());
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
                // A gap may have been given up.
                proceed();
            });
        }

        private void finish() {
            running = false;
            proceed();
        }
    }
}
