package dev.bourse.admin.store.database;

import dev.bourse.admin.access.FirmRole;
import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.KycDocument;
import dev.bourse.admin.identity.SecondFactor;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.UserCredentials;
import dev.bourse.admin.store.UserDocuments;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.limit.Network;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts users to JSON and back. */
final class UserJson {
    private UserJson() {}

    static String write(User user) {
        UserCredentials credentials = user.credentials();
        JsonObject json = new JsonObject()
                .put("user", user.name())
                .put("role", user.role().wireName())
                .put("version", user.version())
                .put("created", user.createdMillis())
                .put("hash", credentials.passwordHash())
                .put("enabled", user.enabled())
                .put("generation", credentials.generation())
                .put("registered", user.registered())
                .put(
                        "keys",
                        new JsonArray(
                                credentials.keys().stream().map(UserJson::key).toList()))
                .put("addresses", new JsonArray(credentials.addresses()));
        credentials.signInName().ifPresent(name -> json.put("signInName", name));
        credentials.secondFactor().ifPresent(factor -> json.put("secondFactor", secondFactor(factor)));
        user.claim()
                .ifPresent(claim -> json.put(
                        "claim",
                        new JsonObject()
                                .put("account", claim.account())
                                .put("time", claim.timeMillis())
                                .put("legalName", claim.legalName())
                                .put("documents", documents(claim.documents()))
                                .put("decision", claim.decision())
                                .put("operator", claim.operator())
                                .put("reason", claim.reason())));
        user.membership()
                .ifPresent(member -> json.put(
                        "membership",
                        new JsonObject()
                                .put("firm", member.firm())
                                .put("role", member.role().name())
                                .put(
                                        "accounts",
                                        new JsonArray(member.accounts().stream()
                                                .sorted()
                                                .toList()))));
        return json.encode();
    }

    /** @throws RuntimeException of any type if the JSON is not a valid user */
    static User read(JsonObject json) {
        JsonObject claim = json.getJsonObject("claim");
        return new User(
                text(json, "user"),
                Role.ofUser(text(json, "role")).orElseThrow(),
                json.getLong("version"),
                json.getLong("created"),
                json.getBoolean("enabled"),
                json.getBoolean("registered"),
                new UserCredentials(
                        text(json, "hash"),
                        json.getLong("generation"),
                        objects(json, "keys").stream().map(UserJson::key).toList(),
                        texts(json, "addresses"),
                        Optional.ofNullable(json.getJsonObject("secondFactor")).map(UserJson::secondFactor),
                        Optional.ofNullable(json.getString("signInName"))),
                claim == null
                        ? Optional.ofNullable(json.getJsonObject("membership")).map(UserJson::membership)
                        : Optional.of(claim(claim)));
    }

    private static JsonObject key(Key key) {
        JsonObject json = new JsonObject()
                .put("key", key.id())
                .put("label", key.label())
                .put("created", key.createdMillis())
                .put(
                        "scopes",
                        new JsonArray(key.scopes().stream()
                                .map(Scope::wireName)
                                .sorted()
                                .toList()))
                .put(
                        "networks",
                        new JsonArray(
                                key.networks().stream().map(Network::toString).toList()))
                .put("expires", key.expiresMillis());
        return UserDocuments.addTo(json, key.limits());
    }

    private static Key key(JsonObject json) {
        return new Key(
                text(json, "key"),
                text(json, "label"),
                json.getLong("created"),
                texts(json, "scopes").stream()
                        .map(wireName -> Scope.ofKey(wireName).orElseThrow())
                        .collect(Collectors.toSet()),
                texts(json, "networks").stream().map(Network::parse).toList(),
                json.getLong("expires"),
                UserDocuments.of(json));
    }

    private static JsonObject secondFactor(SecondFactor factor) {
        JsonArray guesses = new JsonArray();
        new TreeMap<>(factor.guesses())
                .forEach((source, each) ->
                        guesses.add(JsonObject.of("source", source, "wrong", each.wrong(), "last", each.lastMillis())));
        JsonArray repeatable = new JsonArray();
        new TreeMap<>(factor.repeatable())
                .forEach((hash, until) -> repeatable.add(JsonObject.of("hash", hash, "until", until)));
        return new JsonObject()
                .put("secret", factor.secret())
                .put("recoveryCodes", new JsonArray(factor.recoveryCodes()))
                .put("spent", new JsonArray(factor.spent().stream().sorted().toList()))
                .put("lastStep", factor.lastStep())
                .put("guesses", guesses)
                .put("repeatable", repeatable);
    }

    private static SecondFactor secondFactor(JsonObject json) {
        return new SecondFactor(
                text(json, "secret"),
                texts(json, "recoveryCodes"),
                Set.copyOf(texts(json, "spent")),
                json.getLong("lastStep"),
                objects(json, "guesses").stream()
                        .collect(Collectors.toMap(
                                each -> text(each, "source"),
                                each -> new SecondFactor.FailedAttempts(
                                        each.getInteger("wrong"), each.getLong("last")))),
                objects(json, "repeatable").stream()
                        .collect(Collectors.toMap(each -> text(each, "hash"), each -> each.getLong("until"))));
    }

    private static FirmMembership membership(JsonObject json) {
        return new FirmMembership(
                json.getInteger("firm"),
                FirmRole.valueOf(text(json, "role")),
                texts(json, "accounts").stream().map(Integer::valueOf).collect(Collectors.toSet()));
    }

    private static AccountClaim claim(JsonObject json) {
        return new AccountClaim(
                json.getInteger("account"),
                json.getLong("time"),
                text(json, "legalName"),
                objects(json, "documents").stream().map(UserJson::document).toList(),
                text(json, "decision"),
                text(json, "operator"),
                text(json, "reason"));
    }

    private static JsonArray documents(List<KycDocument> documents) {
        JsonArray array = new JsonArray();
        documents.forEach(document -> array.add(new JsonObject()
                .put("type", document.type())
                .put("country", document.country())
                .put("expires", document.expires())
                .put("fileName", document.fileName())
                .put("bytes", document.bytes())
                .put("sha256", document.sha256())));
        return array;
    }

    private static KycDocument document(JsonObject json) {
        return new KycDocument(
                text(json, "type"),
                text(json, "country"),
                text(json, "expires"),
                text(json, "fileName"),
                json.getLong("bytes"),
                text(json, "sha256"));
    }

    private static List<JsonObject> objects(JsonObject json, String name) {
        return json.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> texts(JsonObject json, String name) {
        return json.getJsonArray(name).stream().map(String::valueOf).toList();
    }

    private static String text(JsonObject json, String name) {
        String text = json.getString(name);
        if (text == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return text;
    }
}
