package dev.bourse.reporting.rest;

import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SafeRequests;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Finds the account of a trader. */
@FunctionalInterface
public interface AccountSource {
    /**
     * Returns the gateway's document of an account or a firm, with its number and legal name. Fails if the caller may
     * not read it.
     *
     * @param authorization the header of the caller's request, with a valid access token
     * @param wanted the number that the caller named, empty for the own account or firm
     */
    Future<JsonObject> account(String authorization, OptionalInt wanted);

    /**
     * Asks the gateway, which knows the accounts of all users.
     *
     * @param gateway its address, empty if it is unknown
     */
    static AccountSource of(Vertx vertx, Supplier<Optional<Origin>> gateway) {
        int timeoutMillis = 2_000;
        HttpClientAgent http = vertx.createHttpClient(new HttpClientOptions().setConnectTimeout(timeoutMillis));
        return (authorization, wanted) -> {
            String query = wanted.isPresent() ? "?account=" + wanted.getAsInt() : "";
            Optional<Origin> origin = gateway.get();
            if (origin.isEmpty()) {
                return Future.failedFuture(Problem.of(ErrorCode.SESSIONS_UNKNOWN));
            }
            RequestOptions get = new RequestOptions()
                    .setMethod(HttpMethod.GET)
                    .setAbsoluteURI(origin.get().text() + "/v1/account" + query)
                    .setSslOptions(origin.get().clientTls())
                    .setTimeout(timeoutMillis)
                    .putHeader(HttpHeaders.AUTHORIZATION, authorization);
            return SafeRequests.send(
                            vertx,
                            () -> http.request(get)
                                    .compose(request -> request.send()
                                            .compose(response -> response.body()
                                                    .map(body -> checked(response.statusCode(), body.toJsonObject())))))
                    .recover(failure -> Future.failedFuture(
                            failure instanceof Problem ? failure : Problem.of(ErrorCode.SESSIONS_UNKNOWN)));
        };
    }

    private static JsonObject checked(int status, JsonObject answer) {
        if (status == 200) {
            return answer;
        }
        throw switch (status) {
            case 400 ->
                Problem.of(ErrorCode.MISSING_PARAMETER, answer.getString("detail"))
                        .field("account");
            case 403 ->
                Problem.of(ErrorCode.NOT_ALLOWED, answer.getString("detail")).field("account");
            case 409 -> Problem.of(ErrorCode.NO_ACCOUNT);
            default -> Problem.of(ErrorCode.UNAVAILABLE, "The user's account could not be fetched from the gateway");
        };
    }
}
