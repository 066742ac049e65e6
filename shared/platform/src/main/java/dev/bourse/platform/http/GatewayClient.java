package dev.bourse.platform.http;

import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests of other groups to the admin group or the gateway. */
public final class GatewayClient {
    /**
     * Has the method, target and body hash of a signed request that another group has received, separated by spaces.
     */
    public static final String SIGNED_REQUEST = "Bourse-Signed-Request";

    /** The only path that accepts {@link #SIGNED_REQUEST}. */
    public static final String CALLER = "/v1/caller";

    private static final long TIMEOUT_MILLIS = 15_000;

    private final HttpClientAgent http;
    private final Supplier<Optional<Origin>> gateway;

    /** @param gateway its address, empty if it is unknown */
    GatewayClient(Vertx vertx, Supplier<Optional<Origin>> gateway) {
        this.gateway = gateway;
        // Closes idle connections before the gateway does, which could otherwise happen during a request.
        http = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(2_000).setKeepAliveTimeout(2),
                new PoolOptions().setHttp1MaxSize(32));
    }

    /** The headers of a request on behalf of a client, whose credentials must be added. */
    static MultiMap onBehalfOf(Address client) {
        return HttpHeaders.headers()
                .add(TrustedProxies.FORWARDED_FOR, client.toString())
                .add(AccessPolicy.HEADER, AccessPolicy.Mode.PRIVATE.name());
    }

    /**
     * Sends a GET, or a POST if there is a body. Fails with the gateway's {@link Problem} if the status is 4xx.
     *
     * @param unavailable the error for all other failures
     */
    Future<JsonObject> send(String path, MultiMap headers, @Nullable JsonObject body, Supplier<Problem> unavailable) {
        return gateway.get()
                .map(origin -> http.request(new RequestOptions()
                        .setMethod(body == null ? HttpMethod.GET : HttpMethod.POST)
                        .setAbsoluteURI(origin.text() + path)
                        .setSslOptions(origin.clientTls())
                        .setTimeout(TIMEOUT_MILLIS)
                        .setHeaders(headers.set(HttpHeaders.CONTENT_TYPE, "application/json"))))
                .orElseGet(() -> Future.failedFuture("the gateway's address is unknown"))
                .compose(request -> (body == null ? request.send() : request.send(body.toBuffer()))
                        .compose(response -> response.body().compose(bytes -> result(response, bytes.toJsonObject()))))
                .recover(failure -> Future.failedFuture(
                        failure instanceof Problem ? failure : unavailable.get().retryAfter(1)));
    }

    private static Future<JsonObject> result(HttpClientResponse response, JsonObject body) {
        if (response.statusCode() == 200) {
            return Future.succeededFuture(body);
        }
        String wait = response.getHeader(HttpHeaders.RETRY_AFTER);
        for (ErrorCode code : ErrorCode.values()) {
            if (code.status() < 500 && code.wireName().equals(body.getString("code"))) {
                return Future.failedFuture(Problem.of(code, body.getString("detail"))
                        .field(body.getString("field", ""))
                        .retryAfter(wait == null ? 0 : Long.parseLong(wait)));
            }
        }
        return Future.failedFuture("the gateway responded with status " + response.statusCode());
    }
}
