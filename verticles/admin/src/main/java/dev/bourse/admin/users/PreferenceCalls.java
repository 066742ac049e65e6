package dev.bourse.admin.users;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.PreferenceStore.Document;
import dev.bourse.admin.users.PreferenceChange.Operation;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.EncodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps documents for the page of a user, such as layouts and watchlists. Only that user can read them. */
final class PreferenceCalls {
    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_DEPTH = 16;
    private static final int MAX_ATTEMPTS = 10;
    private static final int REMEMBERED_MERGES = 64;
    private static final Document EMPTY = new Document("{}", List.of());
    private static final double PER_SECOND = 5;
    private static final int BURST = 100;
    private static final int REMEMBERED = 10_000;

    private final Vertx vertx;
    private final PreferenceStore store;
    private final Users users;
    private final Clock clock;
    private final TokenBuckets<String> rates = new TokenBuckets<>(PER_SECOND, BURST, REMEMBERED);

    PreferenceCalls(Vertx vertx, PreferenceStore store, Users users, Clock clock) {
        this.vertx = vertx;
        this.store = store;
        this.users = users;
        this.clock = clock;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.PREFERENCES, this::names)
                .putIndependent(Call.PREFERENCE, this::read)
                .putIndependent(Call.SAVE_PREFERENCE, this::save)
                .putIndependent(Call.MERGE_PREFERENCE, this::merge)
                .putIndependent(Call.DELETE_PREFERENCE, this::delete);
    }

    private Future<Reply> names(Request request) {
        return store.versions(admit(request))
                .map(versions -> Reply.ok(new Api.PreferenceNames()
                        .names(List.copyOf(versions.keySet()))
                        .versions(new JsonObject(new LinkedHashMap<String, Object>(versions)))));
    }

    private Future<Reply> read(Request request) {
        return store.read(admit(request), name(request))
                .map(found -> found.map(document -> reply(request, document)).orElse(Reply.ok(named(request))));
    }

    private Future<Reply> save(Request request) {
        var body = new Body.PreferenceContent(request.body());
        admit(request);
        decoded(body.content());
        String content = body.content().string();
        return update(request, present -> Future.succeededFuture(new Document(content, present.merges())), MAX_ATTEMPTS)
                .map(saved -> Reply.ok(named(request)));
    }

    private Future<Reply> merge(Request request) {
        var body = new Body.PreferenceMerge(request.body());
        admit(request);
        String id = body.id().text();
        List<PreferenceChange> changes = body.changes().list(item -> change(new Body.PreferenceChange(item)));
        // A hundred changes of a large document take milliseconds, so they run on a worker.
        return update(
                        request,
                        present -> vertx.executeBlocking(() -> merged(present, id, changes), false),
                        MAX_ATTEMPTS)
                .map(saved -> reply(request, saved));
    }

    /** If another write comes first, through any gateway, the change is applied again to its result. */
    private Future<Document> update(Request request, Function<Document, Future<Document>> change, int attempts) {
        String user = request.principal().user();
        String name = name(request);
        int maxBytes = users.isVerified(user) ? PreferenceStore.MAX_BYTES : PreferenceStore.MAX_UNVERIFIED_BYTES;
        if (attempts == 0) {
            throw Problem.of(ErrorCode.OVERLOADED, "Other requests keep changing " + name + ". Retry the request")
                    .retryAfter(1);
        }
        return store.read(user, name)
                .compose(present -> change.apply(present.orElse(EMPTY))
                        .compose(next -> store.replace(user, name, present, next, maxBytes)
                                .compose(outcome -> switch (outcome) {
                                    case SAVED -> Future.succeededFuture(next);
                                    case FULL -> full(user, name, maxBytes);
                                    case OUTDATED -> update(request, change, attempts - 1);
                                })));
    }

    private Future<Document> full(String user, String name, int maxBytes) {
        return store.versions(user)
                .compose(saved -> Future.failedFuture(Problem.of(
                        ErrorCode.TOO_MANY_PREFERENCES,
                        saved.size() >= PreferenceStore.MAX_DOCUMENTS && !saved.containsKey(name)
                                ? "You have reached the limit of " + saved.size() + " preferences. Delete one first"
                                : "Your preferences are limited to " + maxBytes / 1024 + " KiB in total"
                                        + (users.isVerified(user) ? "" : " until you are verified"))));
    }

    private static Document merged(Document present, String id, List<PreferenceChange> changes) {
        if (present.merges().contains(id)) {
            return present;
        }
        Object document = plain(present.content());
        for (PreferenceChange change : changes) {
            document = change.applyTo(document);
        }
        String content;
        try {
            content = Json.encode(document);
        } catch (EncodeException tooDeep) {
            throw Problem.of(ErrorCode.INVALID_FIELD, "The changes nest the document too deeply")
                    .field("changes");
        }
        if (content.length() > PreferenceStore.MAX_LENGTH) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_PREFERENCES,
                            "The document would have " + content.length() + " characters, but the limit is "
                                    + PreferenceStore.MAX_LENGTH)
                    .field("changes");
        }
        return new Document(
                content,
                Stream.concat(present.merges().stream(), Stream.of(id))
                        .skip(Math.max(0, present.merges().size() + 1 - REMEMBERED_MERGES))
                        .toList());
    }

    private static PreferenceChange change(Body.PreferenceChange fields) {
        Operation operation = fields.operation().choice(List.of(Operation.values()));
        List<String> path = fields.path().texts();
        if (path.isEmpty()) {
            throw fields.path().invalid("a list of 1 to " + MAX_DEPTH + " strings");
        }
        if (operation == Operation.REMOVE && fields.content().isPresent()) {
            throw fields.content().invalid("omitted for a removal");
        }
        Object content = operation == Operation.REMOVE ? null : decoded(fields.content());
        if (operation == Operation.ORDER
                && !(content instanceof List<?> ids
                        && ids.stream()
                                        .filter(String.class::isInstance)
                                        .distinct()
                                        .count()
                                == ids.size())) {
            throw fields.content().invalid("an array of unique IDs");
        }
        return new PreferenceChange(operation, path, content);
    }

    private static @Nullable Object decoded(Field content) {
        try {
            return plain(content.string());
        } catch (DecodeException notJson) {
            throw content.invalid("a string containing JSON");
        }
    }

    private static @Nullable Object plain(String json) {
        Object value = Json.decodeValue(json);
        if (value instanceof JsonObject object) {
            return object.getMap();
        }
        return value instanceof JsonArray array ? array.getList() : value;
    }

    private static Reply reply(Request request, Document document) {
        return Reply.ok(named(request).content(document.content()).version(document.version()));
    }

    private Future<Reply> delete(Request request) {
        return store.delete(admit(request), name(request)).map(Reply.ok(named(request)));
    }

    /**
     * Applies the rate limit, and returns the user's name. Each call reaches the database, so the limit is far below
     * that of orders.
     */
    private String admit(Request request) {
        String user = request.principal().user();
        rates.admit(user, clock.monotonicNanos());
        return user;
    }

    private static Api.Preference named(Request request) {
        return new Api.Preference().name(name(request));
    }

    private static String name(Request request) {
        return request.parameters().name().text(MAX_NAME_LENGTH);
    }
}
