package dev.bourse.gateway.binary;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;

/**
 * One user's share of the commands in flight, over all its binary connections. It is the same as in
 * {@code CallsInProgress}, and cancels again have their own. Not thread-safe.
 */
final class UserQuota {
    private final int share;
    private int orders;
    private int cancels;

    UserQuota(int share) {
        this.share = share;
    }

    /** @throws Problem if the user has used its share */
    void require(int commands, boolean onlyCancels) {
        if ((onlyCancels ? cancels : orders) + commands > share) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS,
                            "A user can have at most " + share + (onlyCancels ? " cancels" : " commands")
                                    + " in flight. Retry when one has completed")
                    .retryAfter(1);
        }
    }

    /** Counts commands that were sent, or with a negative number those that have ended. */
    void add(int commands, boolean onlyCancels) {
        if (onlyCancels) {
            cancels += commands;
        } else {
            orders += commands;
        }
    }

    boolean isUnused() {
        return orders == 0 && cancels == 0;
    }
}
