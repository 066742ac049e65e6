package dev.bourse.gateway.access;

import dev.bourse.platform.access.Role;
import java.util.Set;

/**
 * An authenticated caller.
 *
 * @param user the user's name, empty for the public
 * @param role the user's role
 * @param credential {@code session:ID} or {@code key:ID}, empty for the public. Rate limits count by it
 * @param scopes what the credential may be used for
 */
public record Principal(String user, Role role, String credential, Set<Scope> scopes) {
    private static final Set<Scope> ALL = Set.of(Scope.values());

    public Principal {
        scopes = Set.copyOf(scopes);
    }

    /** A user with a session, which has all scopes. */
    public static Principal ofSession(String user, Role role, String session) {
        return new Principal(user, role, "session:" + session, ALL);
    }

    /** A caller that is not authenticated. */
    public static final Principal PUBLIC = new Principal("", Role.PUBLIC, "", ALL);
}
