package dev.bourse.reporting.rest;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.BearerTokens;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/reports} by the OpenAPI contract, to users with an access token. Runs on one event loop. */
public final class ReportingApi {
    /** The group whose calls of the contract are answered here. */
    public static final String GROUP = "reporting";

    private final SessionReader sessions;
    private final Clock clock;

    public ReportingApi(SessionReader sessions, Clock clock) {
        this.sessions = sessions;
        this.clock = clock;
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
            inMemory.forEach((operation, handler) -> operations.put(operation, forStaff(handler)));
            stored.ifPresent(reports -> reports.addTo(operations, this));
            return ContractRouter.create(vertx, contract, (operation, context) -> {
                role(context.request().getHeader("Authorization"));
                if (stored.isEmpty() && !inMemory.containsKey(operation)) {
                    throw Problem.of(
                            ErrorCode.NOT_CONFIGURED,
                            "This process has no database, and only answers /v1/reports/live");
                }
                return operations.answer(operation, context);
            });
        });
    }

    /** The caller's role. Throws a {@link Problem} without a valid access token. */
    Role role(@Nullable String authorization) {
        return BearerTokens.require(sessions, authorization, clock.millis()).role();
    }

    /** Allows a call for operators and auditors only. */
    Operations.Handler forStaff(Operations.Handler handler) {
        return request -> {
            Role role = role(request.authorization());
            if (role != Role.OPERATOR && role != Role.AUDITOR) {
                throw Problem.of(
                        ErrorCode.NOT_ALLOWED,
                        "The role " + role.word() + " may not make this call, allowed are operator and auditor");
            }
            return handler.answer(request);
        };
    }
}
