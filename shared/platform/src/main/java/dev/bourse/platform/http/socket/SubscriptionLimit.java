package dev.bourse.platform.http.socket;

import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;

/**
 * Limits the subscriptions of one connection.
 *
 * @param max subscriptions of any kind
 */
public record SubscriptionLimit(int max) {
    /** Each wildcard subscription costs time and memory for every instrument, and needs no login. */
    static final int MAX_WILDCARDS = 16;

    /** @throws Problem if a connection with the present subscriptions may not add this one */
    public void check(List<SymbolPattern> present, SymbolPattern added) {
        if (present.size() >= max) {
            throw Problem.of(ErrorCode.TOO_MANY_SUBSCRIPTIONS, "At most " + max + " subscriptions are allowed");
        }
        if (!added.isLiteral()
                && present.stream().filter(each -> !each.isLiteral()).count() >= MAX_WILDCARDS) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_SUBSCRIPTIONS,
                    "At most " + MAX_WILDCARDS + " subscriptions with * or ? are allowed");
        }
    }
}
