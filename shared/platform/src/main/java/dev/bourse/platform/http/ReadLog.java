package dev.bourse.platform.http;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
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
        // Closes idle connections before the gateway does, which could otherwise happen during a request.
        HttpClientAgent http = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(2_000).setKeepAliveTimeout(2),
                new PoolOptions().setHttp1MaxSize(32));
        return (authorization, client, read) -> gateway.get()
                .map(origin -> http.request(new RequestOptions()
                                .setMethod(HttpMethod.POST)
                                .setAbsoluteURI(origin.text() + "/v1/audit/reads")
                                .setSslOptions(origin.clientTls())
                                .setTimeout(15_000)
                                .putHeader(HttpHeaders.AUTHORIZATION, authorization)
                                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                                .putHeader("X-Forwarded-For", client.toString()))
                        .compose(request -> request.send(read.json().toBuffer())
                                .compose(response -> response.body().compose(body -> outcome(response, body)))))
                .orElseGet(() -> Future.failedFuture("the gateway's address is unknown"))
                .recover(failure -> Future.failedFuture(
                        failure instanceof Problem
                                ? failure
                                : Problem.of(
                                                ErrorCode.AUDIT_UNAVAILABLE,
                                                "The request cannot be recorded in the audit log, because"
                                                        + " the gateway is not responding")
                                        .retryAfter(1)));
    }

    private static Future<Void> outcome(HttpClientResponse response, Buffer body) {
        if (response.statusCode() == 200) {
            return Future.succeededFuture();
        }
        JsonObject refusal = body.toJsonObject();
        ErrorCode code = ErrorCode.AUDIT_UNAVAILABLE;
        for (ErrorCode known : ErrorCode.values()) {
            if (known.status() < 500 && known.wireName().equals(refusal.getString("code"))) {
                code = known;
            }
        }
        String wait = response.getHeader(HttpHeaders.RETRY_AFTER);
        return Future.failedFuture(Problem.of(
                        code, "The gateway did not record the request in the audit log. " + refusal.getString("detail"))
                .retryAfter(wait == null ? 0 : Long.parseLong(wait)));
    }
}
