package dev.bourse.gateway.entry;

import dev.bourse.admin.call.Contexts;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Responses;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The query model of another process, over HTTP. The endpoint is not part of the public API, and needs a token that is
 * derived from the gateways' secret.
 */
public final class RemoteQueryModel implements QueryModel {
    private static final String PATH = "/internal/model";
    private static final String WHAT = "the query of order entry";

    private final Context context;
    private final HttpClient client;
    private final Origin gateway;
    private final Secret secret;
    private final long timeoutMillis;

    /** A record, so that the bytes name the query's type. */
    record Envelope(Query query) {}

    public RemoteQueryModel(Context context, Origin gateway, Secret secret, Duration timeout) {
        this.context = context;
        this.gateway = gateway;
        this.secret = secret;
        timeoutMillis = timeout.toMillis();
        // A new connection for each query lets a load balancer route around a failed gateway.
        client = context.owner().createHttpClient(new HttpClientOptions().setKeepAlive(false));
    }

    /** Serves a model. A request without the token continues to the public routes, which reject and count it. */
    public static void serve(Router router, Secret secret, QueryModel model) {
        byte[] expected = authorization(secret).getBytes(StandardCharsets.UTF_8);
        router.post(PATH).handler(request -> {
            String given = String.valueOf(request.request().getHeader(HttpHeaders.AUTHORIZATION));
            if (!MessageDigest.isEqual(expected, given.getBytes(StandardCharsets.UTF_8))) {
                request.next();
                return;
            }
            request.request()
                    .body()
                    .compose(body -> model.fetch(ByteSnapshot.load(WHAT, Envelope.class, body.getBytes())
                            .query()))
                    .onSuccess(result -> request.end(Buffer.buffer(result)))
                    .onFailure(failure -> Responses.fail(request, Responses.problem(failure, 0)));
        });
    }

    @Override
    public Future<byte[]> fetch(Query query) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(gateway + PATH)
                .setSslOptions(gateway.clientTls())
                .setTimeout(timeoutMillis)
                .putHeader(HttpHeaders.AUTHORIZATION, authorization(secret));
        Buffer body = Buffer.buffer(ByteSnapshot.save(WHAT, new Envelope(query)));
        return Contexts.call(
                        context,
                        () -> client.request(options)
                                .compose(request -> request.send(body)
                                        .compose(RemoteQueryModel::read)
                                        .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                                        .onFailure(_ -> request.reset())))
                .recover(failure -> Future.failedFuture(new VertxException(
                        "the query to sessions.gateway " + gateway + " failed: " + failure.getMessage(), failure)));
    }

    private static Future<byte[]> read(HttpClientResponse response) {
        return response.body()
                .compose(body -> response.statusCode() == 200
                        ? Future.succeededFuture(body.getBytes())
                        : Future.failedFuture("status " + response.statusCode() + ", " + body));
    }

    private static String authorization(Secret secret) {
        return "Bearer " + secret.derive("query-model").text();
    }
}
