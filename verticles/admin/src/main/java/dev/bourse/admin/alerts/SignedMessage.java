package dev.bourse.admin.alerts;

import dev.bourse.platform.access.WebhookSecret;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A webhook in the form of Standard Webhooks.
 *
 * @param id is the same in all attempts
 */
public record SignedMessage(String id, String body) {
    /** A message about something that happened at a time. */
    public static SignedMessage of(String id, String type, long timeMicros, JsonObject data) {
        String timestamp = Instant.EPOCH.plus(timeMicros, ChronoUnit.MICROS).toString();
        return new SignedMessage(
                id,
                JsonObject.of("type", type, "timestamp", timestamp, "data", data)
                        .encode());
    }

    /** Turns the request into one delivery attempt of the body, with a signature for each secret. */
    public RequestOptions sign(RequestOptions request, List<WebhookSecret> secrets, long nowMillis) {
        long seconds = nowMillis / 1_000;
        String signatures =
                secrets.stream().map(secret -> secret.sign(id, seconds, body)).collect(Collectors.joining(" "));
        return request.setMethod(HttpMethod.POST)
                .setFollowRedirects(false)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader("webhook-id", id)
                .putHeader("webhook-timestamp", String.valueOf(seconds))
                .putHeader("webhook-signature", signatures);
    }
}
