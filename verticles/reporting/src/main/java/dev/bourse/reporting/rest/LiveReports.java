package dev.bourse.reporting.rest;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.reporting.live.Replica;
import dev.bourse.reporting.live.ReplicaAsset;
import dev.bourse.reporting.live.RiskRow;
import dev.bourse.reporting.live.TurnoverRow;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Answers {@code /v1/reports/live} from the replica in this process. Amounts are decimal strings. */
public final class LiveReports {
    private final Vertx vertx;
    private final ModelHost<Replica> replica;

    public LiveReports(Vertx vertx, ModelHost<Replica> replica) {
        this.vertx = vertx;
        this.replica = replica;
    }

    /** The handlers by their operation in the contract. They do not check the caller's role. */
    Map<String, Operations.Handler> handlers() {
        return Map.of(
                "accountsByRisk", answering(LiveReports::accountsByRisk),
                "turnover", answering(LiveReports::turnover));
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
        replica.topByRisk(asset, request.number("limit", 20)).forEach(row -> rows.add(document(row, asset)));
        return new JsonObject().put("asset", asset.symbol()).put("accounts", rows);
    }

    private static JsonObject turnover(Replica replica, ApiRequest request) {
        boolean day = request.text("period").orElse("day").equals("day");
        JsonArray rows = new JsonArray();
        replica.turnover(day).stream().limit(request.number("limit", 100)).forEach(row -> rows.add(document(row)));
        return new JsonObject().put("period", day ? "day" : "all").put("instruments", rows);
    }

    private static JsonObject document(RiskRow row, ReplicaAsset quote) {
        return new JsonObject()
                .put("account", String.valueOf(row.account()))
                .put("risk", amount(row.risk(), quote))
                .put("exposure", amount(row.exposure(), quote))
                .put("holdings", amount(row.holdings(), quote))
                .put("openBuys", amount(row.openBuys(), quote))
                .put("cash", amount(row.cash(), quote))
                .put("openOrders", row.openOrders());
    }

    private static JsonObject document(TurnoverRow row) {
        return new JsonObject()
                .put("symbol", row.symbol())
                .put("asset", row.quote().symbol())
                .put("turnover", amount(row.turnover(), row.quote()))
                .put("volume", amount(row.volume(), row.base()))
                .put("trades", row.trades());
    }

    private static String amount(BigInteger units, ReplicaAsset asset) {
        return new BigDecimal(units, asset.decimals()).toPlainString();
    }
}
