package dev.bourse.history;

import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.QueryProcess;
import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.cluster.ConditionChecks;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.PublishedEngines;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.ReadAdmission;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.FairPool.Shares;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;

/**
 * Serves {@code /v1/history} by the OpenAPI contract, to every user with an access token. Queries are expensive. A user
 * has one of the {@link QueryProcesses} at a time, and an address never has all of them. Runs on one event loop.
 */
final class HistoryServer {
    /** The group whose calls of the contract are answered here. */
    static final String GROUP = "history";

    /** More than the longest query needs. */
    private static final int MAX_BODY_BYTES = 128 * 1024;

    /** Queries that run or wait, or whose answer the client has not read. */
    private static final Shares UNFINISHED = new Shares(64, 16, 4);

    private final Vertx vertx;
    private final HistoryOptions options;
    private final QueryProcesses processes;
    private final ReadLog log;
    private final Node node;

    HistoryServer(Vertx vertx, HistoryOptions options, QueryProcesses processes, ReadLog log, Node node) {
        this.vertx = vertx;
        this.options = options;
        this.processes = processes;
        this.log = log;
        this.node = node;
    }

    Future<Router> router(SessionReader reader) {
        ReadAdmission admission =
                new ReadAdmission(options.requests(), reader, log, node.clock(), new FairPool("queries", UNFINISHED));
        FairPool turns = new FairPool(
                "queries", new Shares(processes.count(), processes.count() - 1, 1), UNFINISHED.forAnyAddress());
        return Contract.read(vertx, GROUP).map(contract -> {
            PublishedEngines published =
                    new PublishedEngines(vertx, new ConditionChecks(node, vertx.getOrCreateContext())::published);
            ContractRouter.Service operations = (id, context) -> new Operations(contract)
                    .put("queryHistory", request -> {
                        AccessToken caller = admission.authenticate(request.authorization());
                        contract.authorize("queryHistory", caller.role());
                        boolean seesAll = caller.role() == Role.OPERATOR
                                || AccessPolicy.modeOf(context) == AccessPolicy.Mode.LOCAL;
                        return (seesAll ? Future.succeededFuture(FormulaFilter.SHOW_ALL) : published.filter())
                                .compose(formulas ->
                                        query(caller, formulas, new Body.HistoryQuery(Fields.of(request.body()))));
                    })
                    .answer(id, context);
            BodyHandler bodies = BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES);
            Router router = Router.router(vertx);
            router.post("/v1/history/query").handler(context -> {
                // Only users can make the server keep a body.
                admission.authenticate(context.request().getHeader(HttpHeaders.AUTHORIZATION));
                bodies.handle(context);
            });
            router.route()
                    .subRouter(ContractRouter.create(
                            vertx, contract, admission.guard(contract, operation -> turns, operations)));
            return router;
        });
    }

    private Future<Reply> query(AccessToken caller, FormulaFilter formulas, Body.HistoryQuery body) {
        QueryLimits max = options.query();
        long rows = Math.min(body.limit().wholeOr(max.rows()), max.rows());
        return processes
                .query(
                        new QueryProcess.User(caller.user(), caller.role() == Role.OPERATOR, formulas),
                        body.sql().string(),
                        new QueryLimits(max.time(), max.megabytes(), max.threads(), rows))
                .map(Reply::ok)
                .recover(failure ->
                        Future.failedFuture(failure instanceof QueryException refused ? problem(refused) : failure));
    }

    private static Problem problem(QueryException refused) {
        String detail = String.valueOf(refused.getMessage());
        return switch (refused.reason()) {
            case INVALID -> Problem.of(ErrorCode.INVALID_FIELD, detail).field("sql");
            case TOO_EXPENSIVE -> Problem.of(ErrorCode.QUERY_TOO_EXPENSIVE, detail);
            case UNCONFINED -> Problem.of(ErrorCode.NOT_ALLOWED, detail);
        };
    }
}
