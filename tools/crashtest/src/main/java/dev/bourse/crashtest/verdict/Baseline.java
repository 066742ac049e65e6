package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.sandbox.fault.FaultTrait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a program behaves without faults, so that its normal behaviour is not reported as a mistake.
 *
 * @param lifetime empty if the program may either end by itself or run until it is stopped
 * @param steady whether it sends requests all the time, so that silence means a hang
 * @param orders the number of its orders by side, quantity and symbol
 * @param repeated the keys of {@code orders} for which it has placed identical orders, as a TWAP does, and a variant of
 *     each key for which it has used a client order id again
 * @param runs how it has traded in each run without faults, empty if it has not run yet
 * @param filled runs in which a resting order was filled without a race, which show what it does with that position
 */
public record Baseline(
        Optional<Lifetime> lifetime,
        boolean steady,
        Map<String, Long> orders,
        Set<String> repeated,
        List<Conduct> runs,
        List<TrialResult> filled) {
    /** Before the program has run. */
    public static Baseline unknown(Optional<Lifetime> lifetime) {
        return new Baseline(lifetime, false, Map.of(), Set.of(), List.of(), List.of());
    }

    public boolean is(Lifetime wanted) {
        return lifetime.equals(Optional.of(wanted));
    }

    /** Adds a further run. One without orders says nothing about the program's trading, and is left out. */
    Baseline with(TrialResult run) {
        Baseline other = run.baseline();
        if (!run.trial().faults().isEmpty()) {
            return run.failed() || !run.evidence().met(FaultTrait.BASELINE)
                    ? this
                    : new Baseline(
                            lifetime,
                            steady,
                            orders,
                            repeated,
                            runs,
                            Stream.concat(filled.stream(), Stream.of(run)).toList());
        }
        Map<String, Long> most = new HashMap<>(orders);
        other.orders.forEach((size, count) -> most.merge(size, count, Math::max));
        Set<String> allRepeated = new HashSet<>(repeated);
        allRepeated.addAll(other.repeated);
        return new Baseline(
                lifetime.filter(other::is),
                steady && other.steady,
                most,
                allRepeated,
                run.evidence().traded()
                        ? Stream.concat(runs.stream(), other.runs.stream()).toList()
                        : runs,
                filled);
    }

    /** The baseline for a run so far. After its first fill, a program may be done, or wait for its exit order. */
    Baseline forRun(Evidence evidence) {
        if (runs.stream().allMatch(Conduct::hasFills)
                || evidence.history().orders().stream().noneMatch(TrueOrder::traded)) {
            return this;
        }
        boolean sameLifetime = filled.stream()
                .filter(run -> run.baseline().is(Lifetime.FINITE)
                        || run.evidence().history().orders().stream().anyMatch(TrueOrder::open))
                .allMatch(run -> run.baseline().lifetime.equals(lifetime));
        return new Baseline(
                lifetime.filter(_ -> sameLifetime),
                steady && filled.stream().allMatch(run -> run.baseline().steady),
                orders,
                repeated,
                runs,
                filled);
    }

    List<Conduct> filledRuns() {
        return filled.stream().map(run -> run.baseline().runs.getFirst()).toList();
    }

    /** The runs that show what the program does with a position. Forced fills count only if others are not the rule. */
    List<Conduct> runsWithFills() {
        return runs.stream().allMatch(Conduct::hasFills)
                ? runs
                : Stream.concat(runs.stream().filter(Conduct::hasFills), filledRuns().stream())
                        .toList();
    }

    /** Whether the program sells what the account started with in any run, as a market maker does. */
    public boolean needsInventory() {
        return Stream.concat(runs.stream(), filledRuns().stream()).anyMatch(Conduct::needsInventory);
    }
}
