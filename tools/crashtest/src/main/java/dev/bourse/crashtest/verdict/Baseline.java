package dev.bourse.crashtest.verdict;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How a program behaves without faults, so that its normal behaviour is not reported as a mistake.
 *
 * @param lifetime empty if the program may either end by itself or run until it is stopped
 * @param steady whether it sends requests all the time, so that silence means a hang
 * @param orders the number of its orders by side, quantity and symbol
 * @param repeated the keys of {@code orders} for which it has placed identical orders, as a TWAP does, and a variant of
 *     each key for which it has used a client order id again
 * @param conduct how it has traded, empty if it has not run yet
 */
public record Baseline(
        Optional<Lifetime> lifetime,
        boolean steady,
        Map<String, Long> orders,
        Set<String> repeated,
        Optional<Conduct> conduct) {
    /** Before the program has run. */
    public static Baseline unknown(Optional<Lifetime> lifetime) {
        return new Baseline(lifetime, false, Map.of(), Set.of(), Optional.empty());
    }

    public boolean is(Lifetime wanted) {
        return lifetime.equals(Optional.of(wanted));
    }
}
