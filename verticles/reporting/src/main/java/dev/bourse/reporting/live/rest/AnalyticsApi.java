package dev.bourse.reporting.live.rest;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.BearerTokens;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.live.replica.Replica;
import dev.bourse.reporting.live.replica.ReplicaAsset;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Serves {@code /v1/analytics} by the OpenAPI contract, to operators and auditors with an access token of the gateway.
 * Runs on one event loop.
 */
public final class AnalyticsApi {
    /** The group whose calls of the contract are answered here. */
    public static final String GROUP = "analytics";

    private final Vertx vertx;
    private final ModelHost<Replica> replica;
    private final SessionReader sessions;
    private final Clock clock;

    public AnalyticsApi(Vertx vertx, ModelHost<Replica> replica, SessionReader sessions, Clock clock) {
        this.vertx = vertx;
        this.replica = replica;
        this.sessions = sessions;
        this.clock = clock;
    }

    /** Creates the router of all operations. Fails if the contract cannot be read. */
    public Future<Router> router() {
        return Contract.read(vertx, GROUP).map(contract -> {
            Operations operations = new Operations(contract)
                    .put("accountsByRisk", answering(AnalyticsApi::accountsByRisk))
                    .put("turnover", answering(AnalyticsApi::turnover));
            return ContractRouter.create(vertx, contract, (operation, context) -> {
                authorise(context.request());
                return operations.answer(operation, context);
            });
        });
    }

    private void authorise(HttpServerRequest request) {
        Role role = BearerTokens.require(sessions, request.getHeader(HttpHeaders.AUTHORIZATION), clock.millis())
                .role();
        if (role != Role.OPERATOR && role != Role.AUDITOR) {
            throw Problem.of(
                    ErrorCode.NOT_ALLOWED,
                    "The role " + role.word() + " may not make this call, allowed are operator and auditor");
        }
    }

    private Operations.Handler answering(BiFunction<Replica, ApiRequest, JsonObject> query) {
        return request -> submit(known -> query.apply(known, request)
                        .put("sequence", known.number())
                        .put("since", known.since())
                        .put("time", known.time()))
                .map(Reply::ok);
    }

    private <T> Future<T> submit(Function<Replica, T> query) {
        Optional<String> failure = replica.failure();
        if (failure.isPresent()) {
            return Future.failedFuture(Problem.of(ErrorCode.OUTPUTS_ENDED, failure.get()));
        }
        Context context = vertx.getOrCreateContext();
        Promise<T> promise = Promise.promise();
        boolean accepted = replica.ask(
                query,
                answer -> context.runOnContext(ignored -> promise.complete(answer)),
                fault -> context.runOnContext(ignored -> promise.fail(fault)));
        return accepted
                ? promise.future()
                : Future.failedFuture(
                        Problem.of(ErrorCode.OVERLOADED, "Too many queries are waiting. Retry in a moment"));
    }

    private static JsonObject accountsByRisk(Replica replica, ApiRequest request) {
        ReplicaAsset asset = request.text("asset")
                .map(symbol -> replica.asset(symbol)
                        .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "There is no asset '" + symbol + "'")
                                .field("asset")))
                .or(() -> replica.quotes().stream().findFirst())
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "No instrument is listed yet"));
        JsonArray rows = new JsonArray();
        replica.topByRisk(asset, request.number("limit", 20))
                .forEach(row -> rows.add(AnalyticsDocuments.risk(row, asset)));
        return new JsonObject().put("asset", asset.symbol()).put("accounts", rows);
    }

    private static JsonObject turnover(Replica replica, ApiRequest request) {
        boolean day = request.text("period").orElse("day").equals("day");
        JsonArray rows = new JsonArray();
        replica.turnover(day).stream()
                .limit(request.number("limit", 100))
                .forEach(row -> rows.add(AnalyticsDocuments.turnover(row)));
        return new JsonObject().put("period", day ? "day" : "all").put("instruments", rows);
    }
}
