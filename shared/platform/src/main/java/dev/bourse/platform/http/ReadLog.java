package dev.bourse.platform.http;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Puts the reads of reports and of the history into the gateway's audit log. A service has no credential for that. It
 * passes on the token of the user who reads, so it can record only reads, and only for users who have called it.
 */
@FunctionalInterface
public interface ReadLog {
    /** The operations that are recorded in this way. */
    List<String> CALLS = List.of(
            "queryHistory",
            "tradeHistory",
            "orderHistory",
            "customerReport",
            "taxReport",
            "journalReport",
            "settlementReport",
            "bestExecutionReport",
            "complianceReport",
            "reconciliationReport",
            "accountsByRisk",
            "turnover");

    /** For a service without a gateway, such as that of a restored archive. */
    ReadLog NONE = (authorization, client, read) -> Future.succeededFuture();

    /**
     * Completes when the read is in the log. Otherwise it fails with the {@link Problem} for the user.
     *
     * @param authorization the header of the user's request
     */
    Future<Void> record(String authorization, Address client, Api.ReportedRead read);

    /** @param gateway its address, empty if it is unknown */
    static ReadLog at(Vertx vertx, Supplier<Optional<Origin>> gateway) {
        GatewayClient http = new GatewayClient(vertx, gateway);
        return (authorization, client, read) -> http.send(
                        "/v1/audit/reads",
                        GatewayClient.onBehalfOf(client).add(HttpHeaders.AUTHORIZATION, authorization),
                        read.json(),
                        () -> Problem.of(
                                ErrorCode.AUDIT_UNAVAILABLE,
                                "The request cannot be recorded in the audit log, because the gateway or its"
                                        + " database is not responding"))
                .mapEmpty();
    }
}
