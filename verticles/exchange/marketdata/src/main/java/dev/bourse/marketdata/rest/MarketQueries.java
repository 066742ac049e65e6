package dev.bourse.marketdata.rest;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.market.bar.Period;
import dev.bourse.market.bar.Split;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.BookHistory;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.marketdata.trade.TradeRing;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.bus.CandleJson;
import dev.bourse.platform.bus.TradeCandleRequest;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries that the newest snapshots cannot answer: past books, orders, candles and trades. The market's thread
 * only copies data. The event loop writes the documents, and the history has the candles that are no longer in memory.
 */
public final class MarketQueries {
    private static final Logger LOG = LoggerFactory.getLogger(MarketQueries.class);
    private static final long HISTORY_TIMEOUT_MILLIS = 10_000;
    /** Estimates to settle per round. The history answers eight requests at a time, and clients need most of those. */
    private static final int MAX_SETTLED = 2;

    private final MarketReader reader;
    private final EventBus cluster;
    private final Vertx vertx;
    /** Belongs to the market's thread. */
    private int settleRounds;

    /** @param vertx answers arrive on the caller's context of this Vert.x */
    public MarketQueries(MarketReader reader, EventBus cluster, Vertx vertx) {
        this.reader = reader;
        this.cluster = cluster;
        this.vertx = vertx;
    }

    /** The error for all requests after the outputs have ended. The market data is no longer current then. */
    public Optional<Problem> outage() {
        return reader.failure().map(why -> Problem.of(ErrorCode.OUTPUTS_ENDED, why));
    }

    private record Books(List<BookSnapshot> books, boolean complete) {}

    private record Trades(List<Trade> trades, boolean complete) {}

    private record Series(List<Candle> candles, boolean complete) {}

    private record InMemory(
            List<Candle> candles,
            long oldest,
            boolean overwritten,
            boolean exact,
            List<String> symbols,
            List<Split> splits) {}

    private record Unsettled(InstrumentDefinition of, Candles.Estimate estimate, TradeCandleRequest request) {
        static Unsettled of(InstrumentMarket market, Candles.Estimate estimate) {
            InstrumentDefinition of = market.definition();
            return new Unsettled(
                    of,
                    estimate,
                    new TradeCandleRequest(
                            of.symbol(),
                            estimate.period(),
                            estimate.start(),
                            estimate.start() + 1,
                            1,
                            factors(of.ticks()),
                            market.symbols(),
                            market.splits()));
        }
    }

    private record RestingOrder(long id, boolean buy, long price, long displayed) {}

    private record Orders(long number, long time, List<RestingOrder> orders) {}

    Future<ApiDocument> books(InstrumentDefinition of, Query query, int depth) {
        int limit = query.books();
        return queryMarket(market -> {
                    BookHistory history = market(market, of).history();
                    boolean complete = query.from() >= market.completeSince()
                            && (!history.hasOverwritten() || query.from() >= history.oldest());
                    return new Books(history.between(query.from(), query.to(), limit), complete);
                })
                .map(found -> {
                    if (found.books.isEmpty() && !found.complete) {
                        throw Problem.of(ErrorCode.NO_LONGER_KEPT, "Order books for that time are no longer available")
                                .field("startTime")
                                .allowed("a time no earlier than the oldest available order book");
                    }
                    return MarketDataDocuments.books(of, found.books, found.complete, depth);
                });
    }

    Future<ApiDocument> orders(InstrumentDefinition of, int depth) {
        return queryMarket(market -> {
                    InstrumentMarket instrument = market(market, of);
                    List<RestingOrder> orders = new ArrayList<>();
                    for (boolean side : new boolean[] {true, false}) {
                        instrument
                                .book()
                                .visit(
                                        side,
                                        depth,
                                        (id, buy, price, displayed) ->
                                                orders.add(new RestingOrder(id, buy, price, displayed)));
                    }
                    return new Orders(instrument.number(), instrument.time(), orders);
                })
                .map(found -> {
                    List<Api.BookOrder> bids = new ArrayList<>();
                    List<Api.BookOrder> asks = new ArrayList<>();
                    for (RestingOrder order : found.orders) {
                        (order.buy ? bids : asks)
                                .add(MarketDataDocuments.order(of, order.id, order.price, order.displayed));
                    }
                    return new Api.OrderBookL3()
                            .symbol(of.symbol())
                            .sequence(found.number)
                            .time(found.time)
                            .bids(bids)
                            .asks(asks);
                });
    }

    Future<ApiDocument> trades(InstrumentDefinition of, Query query) {
        int limit = query.number(Parameters.LIMIT, 100);
        long after = query.whole(Parameters.AFTER, -1);
        return queryMarket(market -> {
                    TradeRing ring = market(market, of).trades();
                    List<Trade> found = after < 0
                            ? ring.between(query.from(), query.to(), limit)
                            : ring.after(after, query.from(), query.to(), limit);
                    boolean complete = ring.oldest() == 0
                            ? query.from() >= market.completeSince()
                            : ring.get(ring.oldest()).time() < query.from()
                                    || ring.get(ring.oldest()).matchId() <= after;
                    return new Trades(found, complete);
                })
                .map(found -> {
                    List<Api.Trade> trades = new ArrayList<>();
                    found.trades.forEach(trade -> trades.add(MarketDataDocuments.trade(of, trade)));
                    Api.Trades page = new Api.Trades()
                            .symbol(of.symbol())
                            .complete(found.complete)
                            .trades(trades);
                    return after < 0 ? page : page.next(Pages.next(trades, limit, Api.Trade::id));
                });
    }

    Future<ApiDocument> volumeProfile(InstrumentDefinition of) {
        return queryMarket(market -> market(market, of).profile().copy())
                .map(profile -> MarketDataDocuments.volumeProfile(of, profile));
    }

    Future<ApiDocument> candles(InstrumentDefinition of, Query query) {
        Period period =
                Period.ofSeconds(query.number(Parameters.RESOLUTION, 60)).orElseThrow();
        int limit = query.number(Parameters.LIMIT, 500);
        return queryMarket(market -> {
                    InstrumentMarket instrument = market(market, of);
                    CandleRing ring = instrument.candles().ring(period);
                    long oldest = ring.size() == 0
                            ? market.completeSince()
                            : ring.newest(ring.size() - 1).start();
                    boolean overwritten = ring.hasOverwritten() || market.since() > 0;
                    return new InMemory(
                            ring.between(query.from(), query.to()),
                            oldest,
                            overwritten,
                            instrument.candles().estimates().isEmpty(),
                            instrument.symbols(),
                            instrument.splits());
                })
                .compose(found -> {
                    int missing = limit - found.candles.size();
                    boolean older = found.overwritten && missing > 0 && query.from() < found.oldest;
                    return older
                            ? withHistory(
                                            new TradeCandleRequest(
                                                    of.symbol(),
                                                    period,
                                                    query.from(),
                                                    Math.min(query.to(), found.oldest),
                                                    missing,
                                                    factors(of.ticks()),
                                                    found.symbols,
                                                    found.splits),
                                            found.candles)
                                    .map(series -> new Series(series.candles, series.complete && found.exact))
                            : Future.succeededFuture(new Series(found.candles, found.exact));
                })
                .map(series -> {
                    List<Candle> candles = series.candles;
                    List<Api.Candle> array = new ArrayList<>();
                    candles.subList(Math.max(0, candles.size() - limit), candles.size())
                            .forEach(candle -> array.add(MarketDataDocuments.candle(of, candle)));
                    return new Api.Candles()
                            .symbol(of.symbol())
                            .resolution(period.seconds())
                            .complete(series.complete)
                            .candles(array);
                });
    }

    /**
     * Asks the history for the prices of some candles that are estimates since an amendment. What it cannot answer yet
     * is left for a later call.
     */
    public Future<?> settleEstimates() {
        return queryMarket(market -> {
                    List<Unsettled> all = new ArrayList<>();
                    market.instruments()
                            .forEach(each -> each.candles()
                                    .estimates()
                                    .forEach(estimate -> all.add(Unsettled.of(each, estimate))));
                    // Rotate, so that an estimate that the history can never settle does not block the others.
                    Collections.rotate(all, -MAX_SETTLED * settleRounds++);
                    return List.copyOf(all.subList(0, Math.min(all.size(), MAX_SETTLED)));
                })
                .compose(some -> Future.join(some.stream().map(this::settle).toList()));
    }

    private Future<?> settle(Unsettled unsettled) {
        return withHistory(unsettled.request, List.of())
                .compose(series -> queryMarket(market -> {
                    series.candles.forEach(
                            recorded -> market(market, unsettled.of).settle(unsettled.estimate, recorded));
                    return true;
                }));
    }

    private static SortedMap<Long, Integer> factors(TickHistory ticks) {
        SortedMap<Long, Integer> factors = new TreeMap<>();
        ticks.changes()
                .forEach(
                        change -> factors.put(change.output(), ticks.divisor() / ticks.divisorAt(change.output() - 1)));
        return factors;
    }

    /** Puts the candles of the history before the newer ones. Without its answer, the series is incomplete. */
    private Future<Series> withHistory(TradeCandleRequest request, List<Candle> newer) {
        return cluster.<JsonArray>request(
                        TradeCandleRequest.ADDRESS,
                        request.json(),
                        new DeliveryOptions().setSendTimeout(HISTORY_TIMEOUT_MILLIS))
                .map(answer -> answer.body().stream().map(fields -> CandleJson.decode((JsonArray) fields)))
                .map(older -> new Series(Stream.concat(older, newer.stream()).toList(), true))
                .onFailure(failure -> LOG.debug("the history service did not respond to {}", request, failure))
                .otherwise(new Series(newer, false));
    }

    private static InstrumentMarket market(MarketModel market, InstrumentDefinition of) {
        InstrumentMarket instrument = Objects.requireNonNull(market.instrument(of.id()));
        if (instrument.definition().ticks().divisor() != of.ticks().divisor()) {
            throw Problem.of(ErrorCode.OVERLOADED, "The tick size has just changed. Try again in a moment");
        }
        return instrument;
    }

    private <T> Future<T> queryMarket(Function<MarketModel, T> query) {
        Context context = vertx.getOrCreateContext();
        Promise<T> promise = Promise.promise();
        boolean accepted = reader.ask(
                query,
                answer -> context.runOnContext(back -> promise.complete(answer)),
                fault -> context.runOnContext(back -> promise.fail(fault)));
        return accepted
                ? promise.future()
                : Future.failedFuture(
                        Problem.of(ErrorCode.OVERLOADED, "Too many queries are waiting. Try again in a moment"));
    }
}
