package dev.bourse.admin.alerts;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.ConditionChecks;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.http.Origin;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The analysis, which knows the trades and signals of all instruments, whether the exchange lists them or not. */
@FunctionalInterface
public interface AnalysisChecks {
    /** For a gateway that is outside the cluster and knows no web process. */
    AnalysisChecks NONE = conditions -> Future.failedFuture("the setting routing.web is missing");

    long TIMEOUT_MILLIS = 5_000;

    /** One result for each condition, as in {@code POST /v1/analysis/checks}. */
    Future<List<Api.ConditionResult>> check(List<Api.MarketCondition> conditions);

    /** The version of each engine whose formula is published, by engine ID. */
    default Future<JsonObject> published() {
        return Future.succeededFuture(JsonObject.of());
    }

    /** Asks the owners of the states directly. The answers arrive on the given context. */
    static AnalysisChecks ofCluster(Node node, Context context) {
        ConditionChecks owners = new ConditionChecks(node, context);
        return of(owners::check, owners::published);
    }

    /** Asks a web process, for a gateway outside the cluster. */
    static AnalysisChecks ofWeb(Vertx vertx, Context context, Supplier<Future<Origin>> web) {
        HttpClientAgent http = vertx.createHttpClient();
        BiFunction<String, Buffer, Future<JsonObject>> send = (path, body) -> Future.<Origin>future(
                        found -> web.get().onComplete(origin -> context.runOnContext(back -> found.handle(origin))))
                .compose(origin -> http.request(new RequestOptions()
                        .setMethod(body.length() == 0 ? HttpMethod.GET : HttpMethod.POST)
                        .setAbsoluteURI(origin + "/v1/analysis/" + path)
                        .setSslOptions(origin.clientTls())
                        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .setTimeout(TIMEOUT_MILLIS)))
                .compose(request -> request.send(body)
                        .expecting(HttpResponseExpectation.SC_OK)
                        .compose(HttpClientResponse::body)
                        .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .onFailure(late -> request.reset()))
                .map(Buffer::toJsonObject);
        return of(
                conditions -> send.apply(
                                "checks",
                                new Api.MarketConditions()
                                        .conditions(withoutOwners(conditions))
                                        .json()
                                        .toBuffer())
                        .map(body -> new Api.ConditionResults(body).results()),
                () -> send.apply("engines", Buffer.buffer())
                        .map(body -> body.getJsonObject("published", JsonObject.of())));
    }

    private static AnalysisChecks of(AnalysisChecks checks, Supplier<Future<JsonObject>> published) {
        return new AnalysisChecks() {
            @Override
            public Future<List<Api.ConditionResult>> check(List<Api.MarketCondition> conditions) {
                return checks.check(conditions);
            }

            @Override
            public Future<JsonObject> published() {
                return published.get();
            }
        };
    }

    /** Web does not know a gateway outside the cluster, so all its scans count for its address. */
    private static List<Api.MarketCondition> withoutOwners(List<Api.MarketCondition> conditions) {
        conditions.forEach(condition -> condition.json().remove(ConditionChecks.OWNER));
        return conditions;
    }
}
