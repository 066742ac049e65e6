package dev.bourse.standalone.services;

import dev.bourse.admin.GatewayEndpoint;
import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bank or an identity service that answers all requests in the same way. It is connected like a real one, and is the
 * example of one: it verifies a webhook, answers by REST with its key, and only then confirms the webhook. It stores
 * nothing, because the gateway sends again what was not confirmed. Runs on one Vert.x context.
 */
final class SimulatedService {
    /** A longer delay is left to the gateway's retries, so that its request does not time out. */
    private static final long MAX_WAIT_MILLIS = 10_000;
    /** Statuses that need no action: the request is already cancelled or answered, or will be sent again later. */
    private static final Set<Integer> SETTLED = Set.of(404, 409, 422);

    private static final int RANDOM_BYTES = 32;

    private final Vertx vertx;
    private final Clock clock;
    private final SimulationOptions options;
    private final Supplier<Optional<GatewayEndpoint>> gateway;
    private final String secret = "whsec_" + randomText();
    private final String key = randomText();
    private @Nullable HttpClient http;

    /** @param gateway empty while the gateway starts */
    SimulatedService(Vertx vertx, Clock clock, SimulationOptions options, Supplier<Optional<GatewayEndpoint>> gateway) {
        this.vertx = vertx;
        this.clock = clock;
        this.options = options;
        this.gateway = gateway;
    }

    private static String randomText() {
        byte[] bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Gives the gateway the settings that an operator would give it for a real service. */
    void connect(Settings settings, String name, String url) {
        settings.provide(name + ".url", url);
        settings.provide(name + ".secret", secret);
        settings.provide(name + ".key", key);
    }

    void receive(RoutingContext context) {
        MultiMap headers = context.request().headers();
        String body = Objects.requireNonNullElse(context.body().asString(), "");
        boolean signed = WebhookSecret.of(secret)
                .orElseThrow()
                .verifies(
                        String.valueOf(headers.get("webhook-id")),
                        String.valueOf(headers.get("webhook-timestamp")),
                        String.valueOf(headers.get("webhook-signature")),
                        body,
                        clock.millis() / 1_000);
        if (!signed) {
            context.response().setStatusCode(401).end();
            return;
        }
        JsonObject event = new JsonObject(body);
        long wait = Instant.parse(event.getString("timestamp"))
                        .plus(options.delay())
                        .toEpochMilli()
                - clock.millis();
        if (wait > MAX_WAIT_MILLIS) {
            context.response()
                    .setStatusCode(503)
                    .putHeader("Retry-After", String.valueOf(wait / 1_000))
                    .end();
            return;
        }
        vertx.timer(Math.max(1, wait))
                .compose(waited -> answer(
                        event.getString("type"), event.getJsonObject("data").getString("id")))
                .map(status -> status == 200 || SETTLED.contains(status) ? 204 : 503)
                .otherwise(503)
                .onSuccess(status -> context.response().setStatusCode(status).end());
    }

    private Future<Integer> answer(String type, String id) {
        boolean accepts = options.answer() == SimulationOptions.Answer.ACCEPT;
        if (type.equals("check.requested")) {
            return put(
                    "/v1/checks/" + id,
                    accepts
                            ? JsonObject.of("decision", "verified")
                            : JsonObject.of("decision", "rejected", "reason", "identity not confirmed"));
        }
        String payment = "/v1/payments/" + id;
        if (!accepts) {
            return put(payment, JsonObject.of("status", "failed", "reason", "refused by the bank"));
        }
        // A real bank moves the money between the two calls, once for each id.
        return put(payment, JsonObject.of("status", "sent"))
                .compose(claim ->
                        claim == 200 ? put(payment, JsonObject.of("status", "paid")) : Future.succeededFuture(claim));
    }

    private Future<Integer> put(String path, JsonObject body) {
        if (http == null) {
            http = vertx.createHttpClient(gateway.get().orElseThrow().clientOptions());
        }
        return http.request(HttpMethod.PUT, path)
                .compose(request -> request.putHeader(HttpHeaders.AUTHORIZATION, "Bearer " + key)
                        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                        .send(body.toBuffer())
                        .map(HttpClientResponse::statusCode));
    }
}
