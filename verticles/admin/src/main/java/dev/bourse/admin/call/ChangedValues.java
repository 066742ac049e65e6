package dev.bourse.admin.call;

import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.FirmDocuments;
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
    private final ExchangeService exchange;

    ChangedValues(Users users, ExchangeService exchange) {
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
            case VERIFY, KILL_SWITCH, SET_CREDIT_LIMIT, LIQUIDATE ->
                account(text(request.parameters().account()));
            case DEPOSIT -> account(text(new Body.Deposit(request.body()).account()));
            case CHANGE_TRANSFER, ANSWER_PAYMENT ->
                transfer(text(request.parameters().id()));
            case CHANGE_PHASE ->
                exchange.model()
                        .instrument(text(request.parameters().symbol()))
                        .map(listed -> Documents.instrument(listed, exchange.model(), exchange.isPrefunded())
                                .json());
            default -> Optional.empty();
        };
    }

    boolean isMember(String user) {
        return users.user(user).flatMap(User::membership).isPresent();
    }

    private Optional<JsonObject> user(String name) {
        return users.user(name).map(ChangedValues::document);
    }

    private Optional<JsonObject> account(String number) {
        return number.matches("\\d{1,9}")
                ? exchange.model()
                        .account(Integer.parseInt(number))
                        .map(account -> account.isFirm()
                                ? FirmDocuments.summary(account).json()
                                : Documents.account(account, exchange.model()).json())
                : Optional.empty();
    }

    private Optional<JsonObject> transfer(String id) {
        return id.matches("\\d{1,18}")
                ? exchange.model()
                        .transfers()
                        .find(Long.parseLong(id))
                        .map(found -> Documents.transfer(found).json())
                : Optional.empty();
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
                        json.put("membership", FirmDocuments.membership(member).json()));
        return json;
    }

    private static String text(Field field) {
        return String.valueOf(field.orNull());
    }
}
