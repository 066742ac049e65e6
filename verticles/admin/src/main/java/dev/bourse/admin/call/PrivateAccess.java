package dev.bourse.admin.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.request.Call;

/** What a private service allows without a login. A new endpoint is denied until it is listed here. */
public final class PrivateAccess {
    private PrivateAccess() {}

    /**
     * Rejects an anonymous request, unless it leads to a login.
     *
     * @param forwarded whether the request came through a proxy. Other groups connect directly to check sessions
     */
    public static void check(Call call, Principal caller, boolean forwarded) {
        boolean isOpen = switch (call) {
            case LOG_IN, REFRESH, ACCEPT_INVITATION, CONTRACT -> true;
            case ENDED_SESSIONS, CHECK_CALLERS -> !forwarded;
            default -> false;
        };
        if (!isOpen && caller.role() == Role.PUBLIC) {
            throw AccessPolicy.loginRequired();
        }
    }
}
