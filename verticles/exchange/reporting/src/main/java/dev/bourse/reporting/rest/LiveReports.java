package dev.bourse.reporting.rest;

import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import dev.bourse.reporting.live.Replica;
import dev.bourse.reporting.live.ReplicaAsset;
import dev.bourse.reporting.live.RiskRow;
import dev.bourse.reporting.live.TurnoverRow;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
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

    private Operations.Handler answering(BiFunction<Replica, ApiRequest, ApiDocument> query) {
        return request -> submit(known -> Reply.ok(query.apply(known, request)));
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

    private static Api.AccountRisks accountsByRisk(Replica replica, ApiRequest request) {
        ReplicaAsset asset = request.text(Parameters.ASSET)
                .map(symbol -> replica.asset(symbol)
                        .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "There is no asset '" + symbol + "'")
                                .field("asset")))
                .or(() -> replica.quotes().stream().findFirst())
                .orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ASSET, "No instrument is listed yet"));
        return new Api.AccountRisks()
                .asset(asset.symbol())
                .accounts(replica.topByRisk(asset, request.number(Parameters.LIMIT, 20)).stream()
                        .map(row -> document(row, asset))
                        .toList())
                .sequence(replica.number())
                .since(replica.since())
                .time(replica.time());
    }

    private static Api.Turnovers turnover(Replica replica, ApiRequest request) {
        boolean day = request.text(Parameters.PERIOD).orElse("day").equals("day");
        return new Api.Turnovers()
                .period(day ? "day" : "all")
                .instruments(replica.turnover(day).stream()
                        .limit(request.number(Parameters.LIMIT, 100))
                        .map(LiveReports::document)
                        .toList())
                .sequence(replica.number())
                .since(replica.since())
                .time(replica.time());
    }

    private static Api.AccountRisk document(RiskRow row, ReplicaAsset quote) {
        return new Api.AccountRisk()
                .account(String.valueOf(row.account()))
                .risk(amount(row.risk(), quote))
                .exposure(amount(row.exposure(), quote))
                .holdings(amount(row.holdings(), quote))
                .openBuys(amount(row.openBuys(), quote))
                .cash(amount(row.cash(), quote))
                .openOrders(row.openOrders());
    }

    private static Api.Turnover document(TurnoverRow row) {
        return new Api.Turnover()
                .symbol(row.symbol())
                .asset(row.quote().symbol())
                .turnover(amount(row.turnover(), row.quote()))
                .volume(amount(row.volume(), row.base()))
                .trades(row.trades());
    }

    private static BigDecimal amount(BigInteger units, ReplicaAsset asset) {
        return new BigDecimal(units, asset.decimals());
    }
}
