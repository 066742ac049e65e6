package dev.bourse.platform.http.socket;

import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;

/**
 * Limits the subscriptions of one connection.
 *
 * @param most subscriptions of any kind
 */
public record SubscriptionLimit(int most) {
    /** Each of these costs time and memory for every instrument, and needs no login. */
    static final int MOST_WILDCARDS = 16;

    /** @throws Problem if a connection with the present subscriptions may not add this one */
    public void check(List<SymbolPattern> present, SymbolPattern added) {
        if (present.size() >= most) {
            throw Problem.of(ErrorCode.TOO_MANY_SUBSCRIPTIONS, "At most " + most + " subscriptions are allowed");
        }
        if (!added.isLiteral()
                && present.stream().filter(each -> !each.isLiteral()).count() >= MOST_WILDCARDS) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_SUBSCRIPTIONS,
                    "At most " + MOST_WILDCARDS + " subscriptions with * or ? are allowed");
        }
    }
}
