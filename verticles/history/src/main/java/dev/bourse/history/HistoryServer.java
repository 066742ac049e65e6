package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.JsonRows;
import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.shared.access.SessionReader;
import dev.bourse.shared.http.ApiRequest;
import dev.bourse.shared.http.BearerTokens;
import dev.bourse.shared.http.Contract;
import dev.bourse.shared.http.ContractRouter;
import dev.bourse.shared.http.Operations;
import dev.bourse.shared.http.Reply;
import dev.bourse.shared.http.problem.ErrorCode;
import dev.bourse.shared.http.problem.Problem;
import dev.bourse.shared.time.Clock;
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
 * data, but queries are expensive. Runs on one event loop, and queries on workers.
 */
final class HistoryServer {
    /** The group whose calls of the contract are answered here. */
    static final String GROUP = "history";

    /** More than the longest query needs. */
    private static final int MAX_BODY_BYTES = 128 * 1024;

    private static final long MAX_RESULT_BYTES = 8 << 20;

    /** Queries at a time, running or waiting. */
    private static final int MAX_QUERIES = 8;

    private final Vertx vertx;
    private final QueryLimits most;
    private final HistoryDatabase database;
    private final Clock clock;
    private int queries;

    HistoryServer(Vertx vertx, QueryLimits most, HistoryDatabase database, Clock clock) {
        this.vertx = vertx;
        this.most = most;
        this.database = database;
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
        long rows = body.get("limit") instanceof Number limit ? Math.min(limit.longValue(), most.rows()) : most.rows();
        QueryLimits limits = new QueryLimits(most.time(), most.megabytes(), most.threads(), rows);
        queries++;
        return vertx.executeBlocking(
                        () -> {
                            StringBuilder result = new StringBuilder();
                            database.queryUpTo(MAX_RESULT_BYTES, sql, limits, new JsonRows(result));
                            return Reply.ok(new JsonObject(result.toString()));
                        },
                        false)
                .recover(failure ->
                        Future.failedFuture(failure instanceof QueryException refused ? problem(refused) : failure))
                .onComplete(answered -> queries--);
    }

    private static Problem problem(QueryException refused) {
        String detail = String.valueOf(refused.getMessage());
        return switch (refused.reason()) {
            case INVALID -> Problem.of(ErrorCode.INVALID_FIELD, detail).field("sql");
            case TOO_EXPENSIVE -> Problem.of(ErrorCode.QUERY_TOO_EXPENSIVE, detail);
        };
    }
}
