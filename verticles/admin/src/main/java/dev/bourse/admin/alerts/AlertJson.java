package dev.bourse.admin.alerts;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.admin.alerts.AlertBook.Outcome;
import dev.bourse.admin.alerts.AlertBook.Webhook;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.EncryptionKey;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.ConditionChecks;
import dev.bourse.platform.http.SignalDocument;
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

    static Api.AlertList document(AlertBook book, AlertBook.Limits limits) {
        return new Api.AlertList()
                .alerts(book.alerts().stream().map(AlertJson::document).toList())
                .firings(book.firings().stream()
                        .map(each -> withDelivery(each).seen(each.number() <= book.seen()))
                        .toList())
                .maxAlerts(limits.alerts())
                .webhook(book.webhook().map(AlertJson::document).orElse(null));
    }

    static Api.Alert document(Alert alert) {
        Api.Alert json = new Api.Alert()
                .id(alert.id())
                .symbol(unlessEmpty(alert.symbol()))
                .missing(unlessEmpty(alert.missing()));
        return switch (alert.condition()) {
            case Alert.OnPrice(Alert.Direction direction, BigDecimal price) ->
                json.type("price").direction(direction).price(price);
            case Alert.OnSignal(String engine, String signalClass, boolean repeats) ->
                json.type("signal")
                        .engine(unlessEmpty(engine))
                        .class_(unlessEmpty(signalClass))
                        .repeat(repeats);
            case Alert.OnScan scan -> json.type("scan").scan(scan.scan()).name(unlessEmpty(scan.name()));
        };
    }

    /** The firing as it appears in a webhook. */
    static Api.Firing document(Firing firing) {
        Firing.Cause cause = firing.cause();
        Api.Firing json = new Api.Firing()
                .id(firing.id())
                .number(firing.number())
                .alert(document(firing.alert()))
                .time(cause.time())
                .symbols(cause.symbols().isEmpty() ? null : cause.symbols())
                .price(unlessEmpty(cause.price()));
        return cause.signal().isEmpty() ? json : json.signal(SignalDocument.parse(cause.signal()));
    }

    /** Without path and query, which many receivers use as their password. */
    static Api.AlertWebhook document(Webhook webhook) {
        URI url = URI.create(webhook.url());
        Api.AlertWebhook json = new Api.AlertWebhook().origin(url.getScheme() + "://" + url.getRawAuthority());
        webhook.last().ifPresent(outcome -> json.last(document(outcome)));
        return json;
    }

    static Api.WebhookOutcome document(Outcome outcome) {
        return new Api.WebhookOutcome()
                .time(outcome.timeMillis() * 1_000)
                .delivered(outcome.delivered())
                .result(outcome.result());
    }

    /**
     * The condition of a scan. Anybody can register users or open demo accounts, so those who are not verified and demo
     * users have one share of the work together.
     */
    static Api.MarketCondition condition(String scan, String user, Users users) {
        Api.MarketCondition json = new Api.MarketCondition().type("scan").scan(scan);
        boolean isKnown =
                users.isVerified(user) && !users.user(user).orElseThrow().isDemo();
        json.json().put(ConditionChecks.OWNER, isKnown ? user : "");
        return json;
    }

    /** The condition as it is sent to the analysis. */
    static Api.MarketCondition condition(AlertRound.Waiting waiting, Users users) {
        Alert alert = waiting.alert();
        Api.MarketCondition json = new Api.MarketCondition()
                .symbol(alert.symbol())
                .startTime(alert.startTime())
                .searchTime(waiting.searchTime())
                .splitTime(alert.splitTime());
        return switch (alert.condition()) {
            case Alert.OnPrice onPrice ->
                json.type("price")
                        .direction(onPrice.direction())
                        .price(onPrice.price().toPlainString());
            case Alert.OnSignal onSignal ->
                json.type("signal").engine(unlessEmpty(onSignal.engine())).class_(unlessEmpty(onSignal.signalClass()));
            case Alert.OnScan onScan -> condition(onScan.scan(), waiting.user(), users);
        };
    }

    String write(AlertBook book) {
        JsonObject json = new JsonObject()
                .put("alerts", array(book.alerts(), each -> stored(each).json()))
                .put(
                        "firings",
                        array(
                                book.firings(),
                                each -> withDelivery(each)
                                        .alert(stored(each.alert()))
                                        .json()
                                        .put("due", each.delivery().dueMillis())))
                .put("seen", book.seen())
                .put("minute", book.minute().startMillis())
                .put("requests", book.minute().requests());
        book.webhook().ifPresent(webhook -> json.put("webhook", encrypt(webhook)));
        return json.encode();
    }

    /** Drops a webhook that was encrypted with an earlier secret of the gateways, since it cannot be decrypted. */
    AlertBook read(String content) {
        JsonObject json = new JsonObject(content);
        Optional<Webhook> webhook =
                Optional.ofNullable(json.getBinary("webhook")).flatMap(this::decrypt);
        AlertBook book = new AlertBook(
                list(json.getJsonArray("alerts"), each -> alert(new Api.Alert(each))),
                list(json.getJsonArray("firings"), each -> firing(new Api.Firing(each))),
                json.getLong("seen"),
                webhook,
                new AlertBook.Minute(json.getLong("minute"), json.getInteger("requests")));
        return webhook.isPresent() ? book : book.withoutWebhook();
    }

    private byte[] encrypt(Webhook webhook) {
        byte[] nonce = new byte[EncryptionKey.NONCE_BYTES];
        random.nextBytes(nonce);
        JsonObject json = document(webhook).secret(webhook.secret()).json().put("url", webhook.url());
        return key.encrypt(json.toBuffer().getBytes(), LABEL, nonce);
    }

    private Optional<Webhook> decrypt(byte[] encrypted) {
        return key.decrypt(encrypted, LABEL)
                .map(bytes -> new Api.AlertWebhook(Buffer.buffer(bytes).toJsonObject()))
                .map(stored -> new Webhook(
                        stored.json().getString("url"),
                        stored.secret().orElseThrow(),
                        stored.last().map(last -> new Outcome(last.time() / 1_000, last.delivered(), last.result()))));
    }

    private static Api.Alert stored(Alert alert) {
        Api.Alert stored = document(alert);
        stored.json().put("startTime", alert.startTime()).put("splitTime", alert.splitTime());
        if (alert.condition() instanceof Alert.OnScan scan) {
            stored.json().put("inside", new JsonArray(scan.inside()));
        }
        return stored;
    }

    private static Api.Firing withDelivery(Firing firing) {
        Firing.Delivery delivery = firing.delivery();
        return document(firing)
                .delivery(new Api.FiringDelivery()
                        .status(delivery.status())
                        .attempts(delivery.attempts())
                        .result(unlessEmpty(delivery.result())));
    }

    private static Alert alert(Api.Alert stored) {
        Alert.Condition condition = switch (stored.type()) {
            case "price" ->
                new Alert.OnPrice(
                        Alert.Direction.valueOf(stored.direction().orElseThrow().toUpperCase(Locale.ROOT)),
                        stored.price().orElseThrow());
            case "scan" ->
                new Alert.OnScan(
                        stored.scan().orElseThrow(),
                        stored.name().orElse(""),
                        stored.json().getJsonArray("inside").stream()
                                .map(String::valueOf)
                                .toList());
            default ->
                new Alert.OnSignal(
                        stored.engine().orElse(""),
                        stored.class_().orElse(""),
                        stored.repeat().orElseThrow());
        };
        return new Alert(
                stored.id(),
                stored.symbol().orElse(""),
                condition,
                stored.json().getLong("startTime"),
                stored.json().getLong("splitTime"),
                stored.missing().orElse(""));
    }

    private static Firing firing(Api.Firing stored) {
        Api.FiringDelivery delivery = stored.delivery();
        return new Firing(
                stored.number(),
                stored.id(),
                alert(stored.alert()),
                cause(stored.json()),
                new Firing.Delivery(
                        Firing.Status.valueOf(delivery.status().toUpperCase(Locale.ROOT)),
                        (int) delivery.attempts(),
                        stored.json().getLong("due"),
                        delivery.result().orElse("")));
    }

    /** Reads the fields that a firing has in common with the answer of the analysis. */
    static Firing.Cause cause(JsonObject json) {
        Api.Firing firing = new Api.Firing(json);
        return new Firing.Cause(
                firing.time(),
                firing.price().map(BigDecimal::toPlainString).orElse(""),
                firing.signal().map(signal -> signal.json().encode()).orElse(""),
                firing.symbols());
    }

    private static <T> JsonArray array(List<T> items, Function<T, JsonObject> writer) {
        return new JsonArray(items.stream().map(writer).toList());
    }

    private static <T> List<T> list(JsonArray items, Function<JsonObject, T> reader) {
        return items.stream().map(item -> reader.apply((JsonObject) item)).toList();
    }
}
