package dev.bourse.admin.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.platform.api.Api;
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
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Shows and changes the configuration that all processes share, for operators. */
final class ConfigurationCalls {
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
                () -> Problem.of(ErrorCode.NOT_CONFIGURED, "Redis is not configured for this gateway. Set redis.url"));
    }

    private static Future<Reply> answered(Future<Reply> answer) {
        return answer.recover(failure -> Future.failedFuture(
                failure instanceof RedisUnavailableException
                        ? Problem.of(ErrorCode.UNAVAILABLE, "Redis is not responding. Nothing was changed")
                        : failure));
    }

    private Future<Reply> read() {
        return service().read().map(current -> {
            List<Api.ConfigurationValue> values = new ArrayList<>();
            current.values()
                    .forEach((key, value) ->
                            values.add(new Api.ConfigurationValue().key(key).value(value)));
            return Reply.ok(
                    new Api.ConfigurationInForce().version(current.version()).values(values));
        });
    }

    private Future<Reply> history(Request request) {
        Parameters parameters = request.parameters();
        int limit = Pages.limit(parameters);
        return service().history(parameters.after().wholeOr(0), limit).map(changes -> {
            List<Api.ConfigurationHistoryChangesItem> all =
                    changes.stream().map(ConfigurationCalls::document).toList();
            return Reply.ok(new Api.ConfigurationHistory()
                    .changes(all)
                    .next(Pages.next(all, limit, Api.ConfigurationHistoryChangesItem::version)));
        });
    }

    private static Api.ConfigurationHistoryChangesItem document(ConfigurationChange change) {
        return new Api.ConfigurationHistoryChangesItem()
                .version(change.version())
                .time(TimeUnit.MILLISECONDS.toMicros(change.time().toEpochMilli()))
                .author(change.author())
                .values(change.values().stream()
                        .map(value -> new Api.ConfigurationHistoryChangesItemValuesItem()
                                .key(value.key())
                                .before(value.before().orElse(null))
                                .after(value.after().orElse(null)))
                        .toList());
    }

    private Future<Reply> change(Request request) {
        var body = new Body.ConfigurationUpdate(request.body());
        Map<String, Optional<String>> changes = new TreeMap<>();
        for (Body.ConfigurationValue each : body.values().list(Body.ConfigurationValue::new)) {
            String key = each.key().text();
            Optional<String> value = each.value().optional().map(String::strip);
            if (value.filter(text -> text.length() > MAX_VALUE_LENGTH).isPresent()) {
                throw each.value().invalid("a string of up to " + MAX_VALUE_LENGTH + " characters");
            }
            if (changes.put(key, value) != null) {
                throw Problem.of(ErrorCode.INVALID_FIELD, key + " is specified more than once")
                        .field("values");
            }
        }
        OptionalLong expected = body.version().isPresent()
                ? OptionalLong.of(body.version().whole(0, Long.MAX_VALUE))
                : OptionalLong.empty();
        return service().change(changes, request.principal().user(), expected).map(ConfigurationCalls::reply);
    }

    private static Reply reply(ChangeResult result) {
        return switch (result) {
            case Changed changed ->
                Reply.ok(
                        new Api.ConfigurationAnswer().version(changed.version()).notes(List.copyOf(changed.notes())));
            case Refused refused ->
                throw Problem.of(ErrorCode.INVALID_FIELD, String.join(". ", refused.faults()))
                        .field("values");
            case Conflict conflict -> throw Problem.of(ErrorCode.CONFLICT, conflict.message());
        };
    }
}
