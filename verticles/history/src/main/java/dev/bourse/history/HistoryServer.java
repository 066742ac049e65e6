package dev.bourse.history;

import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.QueryProcess;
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
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /v1/history} by the OpenAPI contract, to every user with an access token. All tables have public market
 * data, but queries are expensive. Runs on one event loop, and queries in a {@link QueryProcess}.
 */
final class HistoryServer {
    /** The group whose calls of the contract are answered here. */
    static final String GROUP = "history";

    /** More than the longest query needs. */
    private static final int MAX_BODY_BYTES = 128 * 1024;

    /** Time without a query after which their process ends. */
    private static final long IDLE_MILLIS = 60_000;

    /** Queries at a time, running or waiting. */
    private static final int MAX_QUERIES = 8;

    private final Vertx vertx;
    private final QueryLimits max;
    private final QueryProcess process;
    private final Clock clock;
    private int queries;
    private long idleTimer = -1;

    HistoryServer(Vertx vertx, QueryLimits max, QueryProcess process, Clock clock) {
        this.vertx = vertx;
        this.max = max;
        this.process = process;
        this.clock = clock;
    }

    Future<Router> router(SessionReader reader) {
        return Contract.read(vertx, GROUP).map(contract -> {
            Operations operations = new Operations(contract).put("queryHistory", this::query);
            Router router = Router.router(vertx);
            router.route().handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES));
            router.route().subRouter(ContractRouter.create(vertx, contract, (operation, context) -> {
                BearerTokens.require(reader, context.request().getHeader(HttpHeaders.AUTHORIZATION), clock.millis());
                return operations.answer(operation, context);
            }));
            return router;
        });
    }

    private Future<Reply> query(ApiRequest request) {
        if (queries == MAX_QUERIES) {
            return Future.failedFuture(Problem.of(ErrorCode.OVERLOADED).retryAfter(1));
        }
        Map<String, @Nullable Object> body = Objects.requireNonNull(request.body());
        String sql = String.valueOf(body.get("sql"));
        long rows = body.get("limit") instanceof Number limit ? Math.min(limit.longValue(), max.rows()) : max.rows();
        QueryLimits limits = new QueryLimits(max.time(), max.megabytes(), max.threads(), rows);
        queries++;
        return vertx.executeBlocking(() -> Reply.ok(new JsonObject(process.query(sql, limits))))
                .recover(failure ->
                        Future.failedFuture(failure instanceof QueryException refused ? problem(refused) : failure))
                .onComplete(answered -> answered());
    }

    private void answered() {
        queries--;
        vertx.cancelTimer(idleTimer);
        idleTimer = vertx.setTimer(
                IDLE_MILLIS,
                due -> vertx.executeBlocking(() -> {
                    process.close();
                    return true;
                }));
    }

    private static Problem problem(QueryException refused) {
        String detail = String.valueOf(refused.getMessage());
        return switch (refused.reason()) {
            case INVALID -> Problem.of(ErrorCode.INVALID_FIELD, detail).field("sql");
            case TOO_EXPENSIVE -> Problem.of(ErrorCode.QUERY_TOO_EXPENSIVE, detail);
        };
    }
}
