package dev.bourse.reporting.rest;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.ReadAdmission;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.FairPool.Shares;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/reports} by the OpenAPI contract, to users with an access token. Runs on one event loop. */
public final class ReportingApi {
    /** The group whose calls of the contract are answered here. */
    public static final String GROUP = "reporting";

    /** Calls that run or wait, or whose answer the client has not read. */
    private static final Shares UNFINISHED = new Shares(128, 32, 8);

    private static final String REPORTS = "reports";

    private final ReadAdmission admission;
    private final FairPool inDatabase;
    /** A pool of their own, so that the live reports do not wait for the database. */
    private final FairPool inReplica = new FairPool(REPORTS, new Shares(4, 2, 1), UNFINISHED.forAnyAddress());

    /**
     * @param connections the number of database connections. A user gets a quarter of them, and an address three
     *     quarters
     */
    public ReportingApi(int requests, SessionReader sessions, ReadLog log, Clock clock, int connections) {
        admission = new ReadAdmission(requests, sessions, log, clock, new FairPool(REPORTS, UNFINISHED));
        inDatabase = new FairPool(
                REPORTS,
                new Shares(connections, Math.max(1, connections * 3 / 4), Math.max(1, connections / 4)),
                UNFINISHED.forAnyAddress());
    }

    /**
     * Creates the router of all operations. Fails if the contract cannot be read.
     *
     * @param stored empty if the process has no database, so that only the live reports are answered
     */
    public Future<Router> router(Vertx vertx, LiveReports live, Optional<StoredReports> stored) {
        return Contract.read(vertx, GROUP).map(contract -> {
            Operations operations = new Operations(contract);
            Map<String, Operations.Handler> inMemory = live.handlers();
            inMemory.forEach(operations::put);
            stored.ifPresent(reports -> reports.addTo(operations, this));
            Function<String, FairPool> pools = operation -> inMemory.containsKey(operation) ? inReplica : inDatabase;
            return ContractRouter.create(vertx, contract, admission.guard(contract, pools, (operation, context) -> {
                if (stored.isEmpty() && !inMemory.containsKey(operation)) {
                    throw Problem.of(
                            ErrorCode.NOT_CONFIGURED, "This process has no database and only serves /v1/reports/live");
                }
                contract.authorize(operation, role(context.request().getHeader(HttpHeaders.AUTHORIZATION)));
                return operations.answer(operation, context);
            }));
        });
    }

    /** The caller's role. Throws a {@link Problem} without a valid access token. */
    Role role(@Nullable String authorization) {
        return admission.authenticate(authorization).role();
    }
}
