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
 * @param limits what the credential may trade
 */
public record Principal(String user, Role role, String credential, Set<Scope> scopes, KeyLimits limits) {
    private static final Set<Scope> ALL = Set.of(Scope.values());

    public Principal {
        scopes = Set.copyOf(scopes);
    }

    /** A caller without limits of its own. */
    public Principal(String user, Role role, String credential, Set<Scope> scopes) {
        this(user, role, credential, scopes, KeyLimits.NONE);
    }

    /** A user with a session, which has all scopes. */
    public static Principal ofSession(String user, Role role, String session) {
        return new Principal(user, role, "session:" + session, ALL);
    }

    /** An operator whose proposal another one has approved. */
    public static Principal ofProposal(String user, long proposal) {
        return new Principal(user, Role.OPERATOR, "proposal:" + proposal, ALL);
    }

    /** A caller that is not authenticated. */
    public static final Principal PUBLIC = new Principal("", Role.PUBLIC, "", ALL);
}
