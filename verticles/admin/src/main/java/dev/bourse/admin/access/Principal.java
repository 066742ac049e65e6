package dev.bourse.admin.access;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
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

    /** Returns true if the caller may make the call, by role and scope. */
    public boolean isAuthorized(Call call) {
        return call.allows(role) && scopes.contains(call.scope());
    }

    /** Rejects callers that may not make the call, with 401 if they are not authenticated and with 403 otherwise. */
    public void authorize(Call call) {
        if (call.allows(role)) {
            checkScope(call);
            return;
        }
        if (role == Role.PUBLIC) {
            throw Problem.of(ErrorCode.NOT_AUTHENTICATED, "This endpoint requires a session or a signed request")
                    .field("Authorization");
        }
        throw role.forbidden(call.roles().stream().map(Role::wireName).toList());
    }

    private void checkScope(Call call) {
        if (!scopes.contains(call.scope())) {
            throw Problem.of(
                            ErrorCode.SCOPE_MISSING,
                            call.scope() == Scope.CREDENTIALS
                                    ? "API keys cannot use this endpoint. Log in with a password"
                                    : "The API key does not have the scope "
                                            + call.scope().wireName())
                    .field("Bourse-Key");
        }
        if (call.scope() == Scope.TRADE && !limits.isNone() && !obeysKeyLimits(call)) {
            throw Problem.of(
                            ErrorCode.KEY_RESTRICTED, "An API key with limits may only place, change and cancel orders")
                    .field("Bourse-Key");
        }
    }

    /**
     * Keys with limits cannot make a new call until it is listed here. An allocation, for example, gives trades away.
     */
    private static boolean obeysKeyLimits(Call call) {
        return switch (call) {
            case PLACE_ORDER, PREVIEW_ORDER, ORDER_BATCH, REPLACE_ORDER, PLACE_PARENT_ORDER, CHANGE_PARENT_ORDER ->
                true;
            case CANCEL_AFTER, CANCEL_ORDER, CANCEL_ORDERS, CANCEL_ALL, CANCEL_PARENT_ORDER, CANCEL_PARENT_ORDERS ->
                true;
            default -> false;
        };
    }
}
