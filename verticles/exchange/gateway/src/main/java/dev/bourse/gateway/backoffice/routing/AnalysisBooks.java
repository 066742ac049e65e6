package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SafeRequests;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The books that the feeds of the analysis keep of other venues. */
@FunctionalInterface
public interface AnalysisBooks {
    /** For a gateway that is outside the cluster and knows no web process. */
    AnalysisBooks NONE = symbol -> Future.failedFuture("the setting routing.web is missing");

    /** The books for a venue's symbol, as in {@code GET /v1/analysis/books}. */
    Future<JsonArray> of(String symbol);

    /** Asks the feeds directly. The answers arrive on the given context. */
    static AnalysisBooks ofCluster(Node node, Context context, Duration timeout) {
        DeliveryOptions options = new DeliveryOptions().setSendTimeout(timeout.toMillis());
        return symbol -> node.instruments()
                .universe()
                .bySymbol(symbol)
                .map(instrument -> Future.<JsonArray>future(promise -> node.vertx()
                        .eventBus()
                        .<JsonArray>request(Stage.venueBook(instrument.id()), VenueQuotes.DEPTH, options)
                        .map(answer -> answer.body())
                        .onComplete(books -> context.runOnContext(back -> promise.handle(books)))))
                .orElseGet(() -> Future.failedFuture("no feed in this cluster subscribes to the market"));
    }

    /** Asks a web process, for a gateway outside the cluster. */
    static AnalysisBooks ofWeb(Vertx vertx, Origin web, Duration timeout) {
        HttpClientAgent http = vertx.createHttpClient();
        return symbol -> {
            String url = "%s/v1/analysis/books/%s?depth=%s"
                    .formatted(web, URLEncoder.encode(symbol, StandardCharsets.UTF_8), VenueQuotes.DEPTH);
            RequestOptions get = new RequestOptions()
                    .setAbsoluteURI(url)
                    .setSslOptions(web.clientTls())
                    .setTimeout(timeout.toMillis());
            return SafeRequests.send(
                            vertx,
                            () -> http.request(get)
                                    .compose(request -> request.send()
                                            .expecting(HttpResponseExpectation.SC_OK)
                                            .compose(HttpClientResponse::body)))
                    .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .map(body -> body.toJsonObject().getJsonArray("books"));
        };
    }
}
