package dev.bourse.gateway.users;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.port.PreferenceStore;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Keeps documents for the page of a user, such as layouts, drawings and alerts. Only that user can read them. */
final class PreferenceCalls {
    private static final int MAX_NAME_LENGTH = 64;
    private static final double PER_SECOND = 5;
    private static final int BURST = 100;
    private static final int REMEMBERED = 10_000;

    private final PreferenceStore store;
    private final Users users;
    private final Clock clock;
    private final TokenBuckets<String> rates = new TokenBuckets<>(PER_SECOND, BURST, REMEMBERED);

    PreferenceCalls(PreferenceStore store, Users users, Clock clock) {
        this.store = store;
        this.users = users;
        this.clock = clock;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.PREFERENCES, this::names)
                .putIndependent(Call.PREFERENCE, this::read)
                .putIndependent(Call.SAVE_PREFERENCE, this::save)
                .putIndependent(Call.DELETE_PREFERENCE, this::delete);
    }

    private Future<Reply> names(Request request) {
        return store.names(admit(request)).map(names -> Reply.ok(JsonObject.of("names", new JsonArray(names))));
    }

    private Future<Reply> read(Request request) {
        return store.read(admit(request), name(request)).map(content -> {
            JsonObject answer = named(request);
            content.ifPresent(text -> answer.put("content", text));
            return Reply.ok(answer);
        });
    }

    private Future<Reply> save(Request request) {
        String user = admit(request);
        String content = String.valueOf(request.body().value("content"));
        try {
            Json.decodeValue(content);
        } catch (DecodeException notJson) {
            throw request.body().invalid("content", "JSON as text");
        }
        int maxBytes = users.isVerified(user) ? PreferenceStore.MAX_BYTES : PreferenceStore.MAX_UNVERIFIED_BYTES;
        return store.save(user, name(request), content, maxBytes).map(saved -> {
            if (!saved) {
                throw Problem.of(ErrorCode.TOO_MANY_PREFERENCES);
            }
            return Reply.ok(named(request));
        });
    }

    private Future<Reply> delete(Request request) {
        return store.delete(admit(request), name(request)).map(Reply.ok(named(request)));
    }

    /** Returns the user. Each call reaches the database, so the limit is far below that of orders. */
    private String admit(Request request) {
        String user = request.principal().user();
        rates.admit(user, clock.monotonicNanos());
        return user;
    }

    private static JsonObject named(Request request) {
        return new JsonObject().put("name", name(request));
    }

    private static String name(Request request) {
        return request.parameters().text("name", MAX_NAME_LENGTH);
    }
}
