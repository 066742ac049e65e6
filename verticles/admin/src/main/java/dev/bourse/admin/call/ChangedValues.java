package dev.bourse.admin.call;

import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserDocuments;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Reads the values that a call changes, before and after the call, for the audit log. The answers of other calls have
 * the fields {@code before} and {@code after} already.
 */
final class ChangedValues {
    private final Users users;
    private final ExchangeView exchange;

    ChangedValues(Users users, ExchangeView exchange) {
        this.users = users;
        this.exchange = exchange;
    }

    /** The current value of the data that a call changes. Empty if there is none, or if the call changes nothing. */
    Optional<JsonObject> of(Call call, Request request) {
        return switch (call) {
            case CREATE_KEY, REVOKE_KEY, CHANGE_PASSWORD, CONFIRM_SECOND_FACTOR, REMOVE_SECOND_FACTOR ->
                user(request.principal().user());
            case CREATE_USER, ADD_MEMBER -> user(text(new Body.NewUser(request.body()).user()));
            case CHANGE_USER,
                    CHANGE_MEMBER,
                    CHANGE_ROLE,
                    ATTACH_ACCOUNT,
                    DETACH_ACCOUNT,
                    RESET_PASSWORD,
                    RESET_SECOND_FACTOR,
                    END_SESSIONS,
                    REVOKE_USER_KEY -> user(text(request.parameters().user()));
            default -> exchange.changedValue(call, request);
        };
    }

    boolean isMember(String user) {
        return users.user(user).flatMap(User::membership).isPresent();
    }

    private Optional<JsonObject> user(String name) {
        return users.user(name).map(ChangedValues::document);
    }

    private static JsonObject document(User user) {
        JsonObject json = new JsonObject()
                .put("role", user.role().wireName())
                .put("enabled", user.enabled())
                .put("secondFactor", user.credentials().secondFactor().isPresent())
                .put(
                        "keys",
                        new JsonArray(
                                user.credentials().keys().stream().map(Key::id).toList()))
                // A higher number means that the sessions have ended.
                .put("sessionGeneration", user.credentials().generation());
        user.claim().map(AccountClaim::account).ifPresent(account -> json.put("account", account));
        user.membership()
                .ifPresent(member ->
                        json.put("membership", UserDocuments.membership(member).json()));
        return json;
    }

    private static String text(Field field) {
        return String.valueOf(field.orNull());
    }
}
