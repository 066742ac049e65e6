package dev.bourse.admin.users;

import static dev.bourse.platform.api.ApiDocument.unlessZero;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.ExchangeView;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.UserDocuments;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Creates, lists and revokes the API keys of a user. The secret of a key is returned once, and never stored. */
final class KeyCalls {
    /** The end of the year 9999, in microseconds since 1970 UTC. */
    private static final long MAX_EXPIRE_TIME = 253_402_300_799_000_000L;

    private final Users users;
    private final UserChanges changes;
    private final Signatures signatures;
    private final SecureRandom random;
    private final Clock clock;
    private final ExchangeView exchange;

    KeyCalls(
            Users users,
            UserChanges changes,
            Signatures signatures,
            SecureRandom random,
            Clock clock,
            ExchangeView exchange) {
        this.users = users;
        this.changes = changes;
        this.signatures = signatures;
        this.random = random;
        this.clock = clock;
        this.exchange = exchange;
    }

    void addTo(Calls calls) {
        calls.putIndependent(Call.CREATE_KEY, this::createKey)
                .putIndependent(Call.KEYS, this::keys)
                .putIndependent(Call.REVOKE_KEY, this::revokeKey);
    }

    private Future<Reply> createKey(Request request) {
        var body = new Body.NewKey(request.body());
        User user = own(request.principal());
        if (user.credentials().keys().size() >= User.MAX_KEYS) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_KEYS,
                    "A user can have at most " + User.MAX_KEYS + " API keys. Revoke one first");
        }
        long now = clock.millis();
        Set<Scope> scopes = scopes(body, user);
        Key key = new Key(
                RandomIds.next(random),
                body.label().textOr(""),
                now,
                scopes,
                networks(body),
                body.expireTime().isPresent() ? body.expireTime().whole(1_000 * now + 1, MAX_EXPIRE_TIME) / 1_000 : 0,
                limits(body, scopes));
        return changes.change(user.name(), newest -> newest.withKey(key))
                .map(added -> Reply.created(new Api.KeyWithSecret()
                        .with(document(key))
                        .secret(signatures.secretOf(key.id()).text())));
    }

    private Future<Reply> keys(Request request) {
        return Future.succeededFuture(Reply.ok(new Api.Keys().keys(keys(own(request.principal())))));
    }

    private Future<Reply> revokeKey(Request request) {
        return revoke(own(request.principal()), request.parameters().key().text(), changes);
    }

    /** Revokes a key of a user, which also closes its connections. */
    static Future<Reply> revoke(User user, String key, UserChanges changes) {
        if (user.key(key).isEmpty()) {
            throw Problem.of(ErrorCode.UNKNOWN_KEY, "The user has no API key with this ID")
                    .field("key");
        }
        return changes.change(user.name(), newest -> newest.withoutKey(key)).map(revoked -> Reply.ok(new JsonObject()));
    }

    /** The keys of a user, without their secrets. */
    static List<Api.Key> keys(User user) {
        return user.credentials().keys().stream().map(KeyCalls::document).toList();
    }

    private User own(Principal principal) {
        return users.user(principal.user()).orElseThrow();
    }

    /** The requested scopes. The default is all scopes that the role can use, except to withdraw. */
    private static Set<Scope> scopes(Body.NewKey body, User user) {
        EnumSet<Scope> allowed = switch (user.role()) {
            case TRADER -> EnumSet.of(Scope.READ, Scope.TRADE, Scope.WITHDRAW);
            case OPERATOR -> EnumSet.of(Scope.READ, Scope.OPERATE);
            case AUDITOR, PUBLIC, BANK, IDENTITY -> EnumSet.of(Scope.READ);
        };
        if (!body.scopes().isPresent()) {
            allowed.remove(Scope.WITHDRAW);
            return allowed;
        }
        user.membership().ifPresent(member -> allowed.add(Scope.OPERATE));
        EnumSet<Scope> requested = EnumSet.noneOf(Scope.class);
        for (String wireName : body.scopes().texts()) {
            requested.add(Scope.ofKey(wireName)
                    .filter(allowed::contains)
                    .orElseThrow(() -> body.scopes()
                            .invalid("a subset of "
                                    + allowed.stream().map(Scope::wireName).toList())));
        }
        if (requested.isEmpty()) {
            throw body.scopes().invalid("at least one scope");
        }
        return requested;
    }

    /** A key that can withdraw or manage a firm would get around limits on its orders. */
    private KeyLimits limits(Body.NewKey body, Set<Scope> scopes) {
        if (!body.limits().isPresent()) {
            return KeyLimits.NONE;
        }
        if (!scopes.contains(Scope.TRADE) || !Set.of(Scope.READ, Scope.TRADE).containsAll(scopes)) {
            throw body.scopes().invalid("trade, with or without read, for a key with limits");
        }
        KeyLimits limits = exchange.keyLimits(body.limits());
        if (limits.isNone()) {
            throw body.limits().invalid("an object with at least one limit");
        }
        return limits;
    }

    private static List<Network> networks(Body.NewKey body) {
        if (!body.addresses().isPresent()) {
            return List.of();
        }
        return body.addresses().texts().stream()
                .map(text -> {
                    try {
                        return Network.parse(text);
                    } catch (IllegalArgumentException invalid) {
                        throw body.addresses()
                                .invalid("IP addresses or CIDR blocks such as 10.0.0.0/8 or 2001:db8::/32");
                    }
                })
                .toList();
    }

    private static Api.Key document(Key key) {
        return new Api.Key()
                .key(key.id())
                .label(key.label())
                .creationTime(key.createdMillis() * 1_000)
                .scopes(Arrays.stream(Scope.values())
                        .filter(key.scopes()::contains)
                        .map(Scope::wireName)
                        .toList())
                .addresses(key.networks().stream().map(Network::toString).toList())
                .limits(UserDocuments.document(key.limits()).orElse(null))
                .expireTime(unlessZero(key.expiresMillis() * 1_000));
    }
}
