package dev.bourse.gateway.backoffice.alerts;

import dev.bourse.gateway.backoffice.alerts.AlertBook.Outcome;
import dev.bourse.gateway.backoffice.alerts.AlertBook.Webhook;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The documents of alerts in the API, and the stored one, which has further fields. */
final class AlertJson {
    private static final String LABEL = "webhook";

    private final EncryptionKey key;
    private final SecureRandom random;

    AlertJson(Secret secret, SecureRandom random) {
        key = EncryptionKey.of(secret, "alerts");
        this.random = random;
    }

    static JsonObject document(AlertBook book, AlertBook.Limits limits) {
        JsonObject json = new JsonObject()
                .put("alerts", array(book.alerts(), AlertJson::document))
                .put(
                        "firings",
                        array(book.firings(), each -> withDelivery(each).put("seen", each.number() <= book.seen())))
                .put("maxAlerts", limits.alerts());
        book.webhook().ifPresent(webhook -> json.put("webhook", document(webhook)));
        return json;
    }

    static JsonObject document(Alert alert) {
        JsonObject json =
                text(new JsonObject().put("id", alert.id()).put("symbol", alert.symbol()), "missing", alert.missing());
        return switch (alert.condition()) {
            case Alert.OnPrice(Alert.Direction direction, BigDecimal price) ->
                json.put("type", "price")
                        .put("direction", Fields.word(direction))
                        .put("price", price.toPlainString());
            case Alert.OnSignal(String engine, String signalClass, boolean repeats) ->
                text(text(json.put("type", "signal"), "engine", engine), "class", signalClass)
                        .put("repeat", repeats);
        };
    }

    /** The alert as it appears in a webhook. */
    static JsonObject document(Firing firing) {
        Firing.Cause cause = firing.cause();
        JsonObject json = new JsonObject()
                .put("id", firing.id())
                .put("number", firing.number())
                .put("alert", document(firing.alert()))
                .put("time", cause.time());
        text(json, "price", cause.price());
        return cause.signal().isEmpty() ? json : json.put("signal", new JsonObject(cause.signal()));
    }

    /** Without path and query, which many receivers use as their password. */
    static JsonObject document(Webhook webhook) {
        URI url = URI.create(webhook.url());
        JsonObject json = new JsonObject().put("origin", url.getScheme() + "://" + url.getRawAuthority());
        webhook.last().ifPresent(outcome -> json.put("last", document(outcome)));
        return json;
    }

    static JsonObject document(Outcome outcome) {
        return JsonObject.of(
                "time", outcome.timeMillis() * 1_000, "delivered", outcome.delivered(), "result", outcome.result());
    }

    /** The document {@code MarketCondition}, with which the analysis is asked. */
    static JsonObject condition(Alert alert, long searchTime) {
        JsonObject json = document(alert)
                .put("startTime", alert.startTime())
                .put("searchTime", searchTime)
                .put("splitTime", alert.splitTime());
        json.remove("id");
        json.remove("repeat");
        json.remove("missing");
        return json;
    }

    String write(AlertBook book) {
        JsonObject json = new JsonObject()
                .put("alerts", array(book.alerts(), AlertJson::stored))
                .put(
                        "firings",
                        array(
                                book.firings(),
                                each -> withDelivery(each)
                                        .put("alert", stored(each.alert()))
                                        .put("due", each.delivery().dueMillis())))
                .put("seen", book.seen())
                .put("minute", book.minute().startMillis())
                .put("requests", book.minute().requests());
        book.webhook().ifPresent(webhook -> json.put("webhook", encrypt(webhook)));
        return json.encode();
    }

    /** A webhook that an earlier secret of the gateways has encrypted is lost. */
    AlertBook read(String content) {
        JsonObject json = new JsonObject(content);
        Optional<Webhook> webhook =
                Optional.ofNullable(json.getBinary("webhook")).flatMap(this::decrypt);
        AlertBook book = new AlertBook(
                list(json.getJsonArray("alerts"), AlertJson::alert),
                list(json.getJsonArray("firings"), AlertJson::firing),
                json.getLong("seen"),
                webhook,
                new AlertBook.Minute(json.getLong("minute"), json.getInteger("requests")));
        return webhook.isPresent() ? book : book.withoutWebhook();
    }

    private byte[] encrypt(Webhook webhook) {
        byte[] nonce = new byte[EncryptionKey.NONCE_BYTES];
        random.nextBytes(nonce);
        JsonObject json = document(webhook).put("url", webhook.url()).put("secret", webhook.secret());
        return key.encrypt(json.toBuffer().getBytes(), LABEL, nonce);
    }

    private Optional<Webhook> decrypt(byte[] encrypted) {
        return key.decrypt(encrypted, LABEL)
                .map(bytes -> Buffer.buffer(bytes).toJsonObject())
                .map(json -> new Webhook(
                        json.getString("url"),
                        json.getString("secret"),
                        Optional.ofNullable(json.getJsonObject("last"))
                                .map(last -> new Outcome(
                                        last.getLong("time") / 1_000,
                                        last.getBoolean("delivered"),
                                        last.getString("result")))));
    }

    private static JsonObject stored(Alert alert) {
        return document(alert).put("startTime", alert.startTime()).put("splitTime", alert.splitTime());
    }

    private static JsonObject withDelivery(Firing firing) {
        Firing.Delivery delivery = firing.delivery();
        JsonObject json = JsonObject.of("status", Fields.word(delivery.status()), "attempts", delivery.attempts());
        return document(firing).put("delivery", text(json, "result", delivery.result()));
    }

    private static Alert alert(JsonObject json) {
        Alert.Condition condition = json.containsKey("price")
                ? new Alert.OnPrice(
                        Alert.Direction.valueOf(json.getString("direction").toUpperCase(Locale.ROOT)),
                        new BigDecimal(json.getString("price")))
                : new Alert.OnSignal(
                        json.getString("engine", ""), json.getString("class", ""), json.getBoolean("repeat"));
        return new Alert(
                json.getString("id"),
                json.getString("symbol"),
                condition,
                json.getLong("startTime"),
                json.getLong("splitTime"),
                json.getString("missing", ""));
    }

    private static Firing firing(JsonObject json) {
        JsonObject delivery = json.getJsonObject("delivery");
        return new Firing(
                json.getLong("number"),
                json.getString("id"),
                alert(json.getJsonObject("alert")),
                cause(json),
                new Firing.Delivery(
                        Firing.Status.valueOf(delivery.getString("status").toUpperCase(Locale.ROOT)),
                        delivery.getInteger("attempts"),
                        json.getLong("due"),
                        delivery.getString("result", "")));
    }

    /** Reads the fields that a firing has in common with the answer of the analysis. */
    static Firing.Cause cause(JsonObject json) {
        JsonObject signal = json.getJsonObject("signal");
        return new Firing.Cause(
                json.getLong("time"), json.getString("price", ""), signal == null ? "" : signal.encode());
    }

    private static JsonObject text(JsonObject json, String name, String text) {
        return text.isEmpty() ? json : json.put(name, text);
    }

    private static <T> JsonArray array(List<T> items, Function<T, JsonObject> writer) {
        return new JsonArray(items.stream().map(writer).toList());
    }

    static <T> List<T> list(JsonArray items, Function<JsonObject, T> reader) {
        return items.stream().map(item -> reader.apply((JsonObject) item)).toList();
    }
}
