package dev.bourse.gateway.users;

import dev.bourse.gateway.access.Scope;
import dev.bourse.gateway.users.identity.Key;
import dev.bourse.gateway.users.identity.Signatures;
import dev.bourse.gateway.users.identity.User;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;

/**
 * Users for programs that run in the gateway's process. Their names start with {@code ~}, so that nobody can register
 * them. Their passwords are unknown, and they sign requests with a key. Runs on the gateway's context.
 */
public final class InternalUsers {
    private static final String LABEL = "internal";
    private static final Set<Scope> SCOPES = Set.of(Scope.READ, Scope.TRADE, Scope.OPERATE);

    private final Users users;
    private final UserChanges changes;
    private final Passwords passwords;
    private final Signatures signatures;
    private final SecureRandom random;
    private final Clock clock;

    /** The key with which a program signs. */
    public record Credentials(String user, String key, Secret secret) {}

    public InternalUsers(
            Users users,
            UserChanges changes,
            Passwords passwords,
            Signatures signatures,
            SecureRandom random,
            Clock clock) {
        this.users = users;
        this.changes = changes;
        this.clock = clock;
        this.passwords = passwords;
        this.signatures = signatures;
        this.random = random;
    }

    /** Returns true if the user belongs to a program in this process. */
    public static boolean isInternal(String user) {
        return user.startsWith(Users.INTERNAL_PREFIX);
    }

    /** The credentials of a program. The first call creates its user and key. */
    public Future<Credentials> credentials(String name, Role role) {
        String user = Users.INTERNAL_PREFIX + name;
        Future<Void> created = users.user(user).isPresent()
                ? Future.succeededFuture()
                : changes.create(User.created(user, role, clock.millis(), passwords.unmatchable(), false));
        return created.compose(done -> {
                    User existing = users.user(user).orElseThrow();
                    if (existing.role() != role) {
                        return Future.failedFuture(
                                new IllegalStateException(user + " is " + existing.role() + ", not " + role));
                    }
                    if (!existing.credentials().keys().isEmpty()) {
                        return Future.succeededFuture(
                                existing.credentials().keys().getFirst().id());
                    }
                    Key key = new Key(RandomIds.next(random), LABEL, clock.millis(), SCOPES, List.of(), 0);
                    return changes.change(user, newest -> newest.withKey(key)).map(added -> key.id());
                })
                .map(key -> new Credentials(user, key, signatures.secretOf(key)));
    }
}
