package dev.bourse.standalone.participants;

import dev.bourse.gateway.GatewayEndpoint;
import dev.bourse.gateway.users.InternalUsers.Credentials;
import dev.bourse.gateway.users.identity.Signatures;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Calls the gateway over REST with signed requests, and opens its WebSockets. Runs on one Vert.x context. */
final class GatewayCalls {
    static final String SOCKETS = "/v1/stream";
    private static final int CONNECTIONS = 4;
    private static final int MAX_SOCKETS = 10_000;
    private static final Retry RETRY = new Retry(Duration.ofMillis(500), Duration.ofMillis(500), 40);

    private final Vertx vertx;
    private final Clock clock;
    private final GatewayEndpoint endpoint;
    private final HttpClient http;
    private final WebSocketClient sockets;
    private long nonces = 10_000_000;

    GatewayCalls(Vertx vertx, Clock clock, GatewayEndpoint endpoint) {
        this.vertx = vertx;
        this.clock = clock;
        this.endpoint = endpoint;
        http = vertx.createHttpClient(endpoint.clientOptions(), new PoolOptions().setHttp1MaxSize(CONNECTIONS));
        WebSocketClientOptions options = new WebSocketClientOptions().setMaxConnections(MAX_SOCKETS);
        endpoint.certificate().ifPresent(certificate -> {
            options.setSsl(true).setVerifyHost(false);
            options.setTrustOptions(new PemTrustOptions().addCertPath(certificate.toString()));
        });
        sockets = vertx.createWebSocketClient(options);
    }

    /**
     * Makes a call, and repeats it if the gateway is temporarily not able to answer. Fails with a {@link RejectedCall}.
     */
    Future<JsonObject> call(Credentials caller, String method, String path, @Nullable JsonObject body) {
        String text = body == null ? "" : body.encode();
        return RETRY.call(
                vertx,
                failure -> failure instanceof RejectedCall rejected && rejected.isTemporary(),
                () -> callOnce(caller, method, path, text));
    }

    WebSocketClient sockets() {
        return sockets;
    }

    GatewayEndpoint endpoint() {
        return endpoint;
    }

    /** Returns a message that logs in over a WebSocket. */
    JsonObject login(Credentials caller) {
        String timestamp = String.valueOf(clock.micros());
        String nonce = nonce();
        return new JsonObject()
                .put("type", "login")
                .put("key", caller.key())
                .put("timestamp", timestamp)
                .put("nonce", nonce)
                .put("signature", caller.secret().sign(Signatures.text("GET", SOCKETS, timestamp, nonce, new byte[0])));
    }

    void close() {
        http.close();
        sockets.close();
    }

    private Future<JsonObject> callOnce(Credentials caller, String method, String path, String body) {
        String timestamp = String.valueOf(clock.micros());
        String nonce = nonce();
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        RequestOptions options = new RequestOptions()
                .setHost(endpoint.host())
                .setPort(endpoint.port())
                .setMethod(HttpMethod.valueOf(method))
                .setURI(path)
                .putHeader("Bourse-Key", caller.key())
                .putHeader("Bourse-Timestamp", timestamp)
                .putHeader("Bourse-Nonce", nonce)
                .putHeader(
                        "Bourse-Signature",
                        caller.secret().sign(Signatures.text(method, path, timestamp, nonce, bytes)));
        if (bytes.length > 0) {
            options.putHeader("Content-Type", "application/json");
        }
        return http.request(options)
                .compose(request -> request.send(Buffer.buffer(bytes))
                        .compose(response -> response.body().map(answer -> {
                            JsonObject json = answer.toJsonObject();
                            if (response.statusCode() >= 400) {
                                throw new RejectedCall(method + " " + path, response.statusCode(), json);
                            }
                            return json;
                        })));
    }

    private String nonce() {
        return "n-" + clock.millis() + "-" + ++nonces;
    }
}
