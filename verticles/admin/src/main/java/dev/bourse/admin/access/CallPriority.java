package dev.bourse.admin.access;

import dev.bourse.platform.request.Call;
import java.util.List;
import java.util.Map;

/** Identifies the calls that must get through under overload or after a client has used up its rate limit. */
public final class CallPriority {
    private CallPriority() {}

    /**
     * Returns true if the call cancels orders, or stops trading or withdrawals. Such calls have reserves that no other
     * call can use up.
     */
    public static boolean cancels(Call call) {
        return switch (call) {
            case CANCEL_ORDER,
                    CANCEL_ORDERS,
                    CANCEL_ALL,
                    CANCEL_AFTER,
                    CANCEL_PARENT_ORDER,
                    CANCEL_PARENT_ORDERS,
                    CANCEL_ACCOUNT_ORDER,
                    CANCEL_INSTRUMENT,
                    KILL_SWITCH,
                    FREEZE_WITHDRAWALS,
                    FREEZE_MARKET_WITHDRAWALS,
                    HALT_MARKET -> true;
            default -> false;
        };
    }

    /**
     * Returns true for cancels and for calls that lock an attacker out. They pass even if the attacker has used up the
     * rate limit.
     */
    public static boolean isProtective(Call call) {
        return switch (call) {
            case LOG_OUT, CHANGE_PASSWORD, REVOKE_KEY, CANCEL_TRANSFER, END_SESSIONS, REVOKE_USER_KEY, CHANGE_USER ->
                true;
            default -> cancels(call);
        };
    }

    /**
     * Returns true if the call has its own rate limit instead of the limit of the client's address. Such calls carry no
     * access token, so other clients at the same address could otherwise use up the user's limit.
     */
    public static boolean limitsItself(Call call) {
        return call == Call.LOG_IN || call == Call.REFRESH;
    }

    /** As {@link #cancels(Call)}, and also true for a batch of nothing but cancels. The body need not be valid. */
    public static boolean cancels(Call call, Map<?, ?> body) {
        return call == Call.ORDER_BATCH
                ? body.get("commands") instanceof List<?> commands
                        && commands.stream()
                                .allMatch(
                                        command -> command instanceof Map<?, ?> fields && fields.containsKey("cancel"))
                : cancels(call);
    }
}
