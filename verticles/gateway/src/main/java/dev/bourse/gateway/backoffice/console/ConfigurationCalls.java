package dev.bourse.gateway.backoffice.console;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.config.store.ChangeResult;
import dev.bourse.platform.config.store.ChangeResult.Changed;
import dev.bourse.platform.config.store.ChangeResult.Conflict;
import dev.bourse.platform.config.store.ChangeResult.Refused;
import dev.bourse.platform.config.store.ConfigurationChange;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.redis.RedisUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Shows and changes the configuration that all processes share, for operators. */
final class ConfigurationCalls {
    private static final int MAX_KEY_LENGTH = 64;
    private static final int MAX_VALUE_LENGTH = 4_096;

    private final Optional<ConfigurationService> configuration;

    /** @param configuration empty if the gateway has no Redis */
    ConfigurationCalls(Optional<ConfigurationService> configuration) {
        this.configuration = configuration;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.CONFIGURATION, request -> answered(read()))
                .putIndependent(Call.CHANGE_CONFIGURATION, request -> answered(change(request)))
                .putIndependent(Call.CONFIGURATION_HISTORY, request -> answered(history(request)));
    }

    private ConfigurationService service() {
        return configuration.orElseThrow(
                () -> Problem.of(ErrorCode.NOT_CONFIGURED, "The gateway has no Redis. Set redis.url"));
    }

    private static Future<Reply> answered(Future<Reply> answer) {
        return answer.recover(failure -> Future.failedFuture(
                failure instanceof RedisUnavailableException
                        ? Problem.of(ErrorCode.UNAVAILABLE, "Redis does not respond. Nothing was changed")
                        : failure));
    }

    private Future<Reply> read() {
        return service().read().map(current -> {
            JsonArray values = new JsonArray();
            current.values()
                    .forEach((key, value) ->
                            values.add(new JsonObject().put("key", key).put("value", value)));
            return Reply.ok(new JsonObject().put("version", current.version()).put("values", values));
        });
    }

    private Future<Reply> history(Request request) {
        Fields parameters = request.parameters();
        int limit = (int) parameters.whole("limit", 1, 1_000, 100);
        return service()
                .history(parameters.whole("after", 0, Long.MAX_VALUE, 0), limit)
                .map(changes -> {
                    JsonArray all = new JsonArray();
                    changes.forEach(change -> all.add(document(change)));
                    return Reply.ok(Pages.byKey(JsonObject.of("changes", all), "changes", "version", limit));
                });
    }

    private static JsonObject document(ConfigurationChange change) {
        JsonArray values = new JsonArray();
        change.values().forEach(value -> {
            JsonObject document = new JsonObject().put("key", value.key());
            value.before().ifPresent(text -> document.put("before", text));
            value.after().ifPresent(text -> document.put("after", text));
            values.add(document);
        });
        return new JsonObject()
                .put("version", change.version())
                .put("time", TimeUnit.MILLISECONDS.toMicros(change.time().toEpochMilli()))
                .put("author", change.author())
                .put("values", values);
    }

    private Future<Reply> change(Request request) {
        Fields body = request.body();
        Map<String, Optional<String>> changes = new TreeMap<>();
        for (Object item : (List<?>) body.value("values")) {
            Fields each = value(item);
            String key = each.text("key", MAX_KEY_LENGTH);
            Optional<String> value = each.has("value")
                    ? Optional.of(String.valueOf(each.value("value")).strip())
                    : Optional.empty();
            if (value.filter(text -> text.length() > MAX_VALUE_LENGTH).isPresent()) {
                throw each.invalid("value", "a text of up to " + MAX_VALUE_LENGTH + " characters");
            }
            if (changes.put(key, value) != null) {
                throw Problem.of(ErrorCode.INVALID_FIELD, key + " is given twice. Give it once")
                        .field("values");
            }
        }
        OptionalLong expected =
                body.has("version") ? OptionalLong.of(body.whole("version", 0, Long.MAX_VALUE)) : OptionalLong.empty();
        return service().change(changes, request.principal().user(), expected).map(ConfigurationCalls::reply);
    }

    @SuppressWarnings("unchecked")
    private static Fields value(Object item) {
        return new Fields((Map<String, Object>) item);
    }

    private static Reply reply(ChangeResult result) {
        return switch (result) {
            case Changed changed ->
                Reply.ok(new JsonObject()
                        .put("version", changed.version())
                        .put("notes", new JsonArray(List.copyOf(changed.notes()))));
            case Refused refused ->
                throw Problem.of(ErrorCode.INVALID_FIELD, String.join(". ", refused.faults()))
                        .field("values");
            case Conflict conflict -> throw Problem.of(ErrorCode.CONFLICT, conflict.message());
        };
    }
}
