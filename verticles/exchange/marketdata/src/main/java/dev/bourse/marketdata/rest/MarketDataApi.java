package dev.bourse.marketdata.rest;

import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Function;

/** The REST API of market data, described by its OpenAPI contract. For one event loop. */
public final class MarketDataApi {
    /** The group whose calls of the contract are answered here. */
    public static final String GROUP = "marketdata";

    private final InstrumentLookup lookup;
    private final MarketQueries history;
    private final Entitlements entitlements;

    /** @param history answers queries that the newest snapshots cannot answer */
    public MarketDataApi(InstrumentLookup lookup, MarketQueries history, Entitlements entitlements) {
        this.lookup = lookup;
        this.history = history;
        this.entitlements = entitlements;
    }

    /** The handlers of all operations. */
    public Operations operations(Contract contract) {
        return new Operations(contract)
                .put("marketInstruments", answering(this::instruments))
                .put("orderBookL1", answering(query -> book(query, 1)))
                .put("orderBookL2", answering(query -> book(query, query.depth())))
                .put("orderBookL3", answering(this::orders))
                .put("candles", answering(this::candles))
                .put("trades", answering(this::trades))
                .put("volumeProfile", answering(this::volumeProfile));
    }

    /** The number of further requests that a request for a book counts as, because of its size. */
    public static int extraRequests(RoutingContext context) {
        return new Query(new ApiRequest(Requests.parameters(context))).extraRequests();
    }

    private Operations.Handler answering(Function<Query, Future<ApiDocument>> answers) {
        return request -> {
            history.outage().ifPresent(problem -> {
                throw problem;
            });
            Query query = new Query(request);
            query.check(entitlements.of(request.authorization()));
            return answers.apply(query).map(Reply::ok);
        };
    }

    private Future<ApiDocument> instruments(Query query) {
        List<InstrumentSnapshot> found =
                lookup.search(query.request().text(Parameters.SEARCH).orElse(null));
        return Future.succeededFuture(new Api.InstrumentPage(Pages.byPosition(
                "instruments",
                found.size(),
                query.whole(Parameters.AFTER, 0),
                query.number(Parameters.LIMIT, 100),
                at -> MarketDataDocuments.instrument(found.get(at)))));
    }

    private Future<ApiDocument> book(Query query, int depth) {
        InstrumentSnapshot snapshot = lookup.instrument(query.symbol());
        return query.isHistorical()
                ? history.books(snapshot.definition(), query, depth)
                : Future.succeededFuture(MarketDataDocuments.book(snapshot, depth));
    }

    private Future<ApiDocument> orders(Query query) {
        InstrumentSnapshot snapshot = lookup.instrument(query.symbol());
        if (query.isHistorical()) {
            throw Problem.of(
                            ErrorCode.NO_LONGER_KEPT,
                            "Historical order books are only available by"
                                    + " price level, at /v1/marketdata/orderBook/L2")
                    .field(query.request().text(Parameters.START_TIME).isPresent() ? "startTime" : "endTime")
                    .allowed("omitted");
        }
        return history.orders(snapshot.definition(), query.depth());
    }

    private Future<ApiDocument> candles(Query query) {
        return history.candles(lookup.instrument(query.symbol()).definition(), query);
    }

    private Future<ApiDocument> volumeProfile(Query query) {
        return history.volumeProfile(lookup.instrument(query.symbol()).definition());
    }

    private Future<ApiDocument> trades(Query query) {
        return history.trades(lookup.instrument(query.symbol()).definition(), query);
    }
}
