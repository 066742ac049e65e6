package dev.bourse.crashtest.search;

import dev.bourse.crashtest.search.ProgramAction.Trait;
import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrigger;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows at which of a program's actions a fault can have an effect, and gives it the values that suit the program. */
final class FaultTargets {
    /** Long enough that a program on a busy machine runs into it. */
    private static final String LONG = "2s";

    private static final Set<FaultKind> LENGTHENED = Set.of(
            FaultKind.FILL_BEFORE_ANSWER,
            FaultKind.LATE_REPORT,
            FaultKind.STREAM_SILENCE,
            FaultKind.RATE_LIMIT,
            FaultKind.WRONG_CLOCK,
            FaultKind.MAINTENANCE,
            FaultKind.HALT,
            FaultKind.FAILOVER);

    private final TrialResult rehearsal;
    private final RunRules rules;
    private final List<ProgramAction> actions;
    private final TrueOrder firstOrder;

    /** @param rehearsal a run without faults in which the program has placed an order */
    FaultTargets(TrialResult rehearsal, RunRules rules) {
        this.rehearsal = rehearsal;
        this.rules = rules;
        actions = ProgramAction.allOf(
                rehearsal.evidence(), rehearsal.baseline().conduct().orElseThrow());
        firstOrder = rehearsal.evidence().history().orders().getFirst();
    }

    /** Why a kind of fault is not tried with this program at all, whatever its actions are. */
    Optional<String> obstacle(FaultKind kind) {
        if (rules.timeObstacles().containsKey(kind)) {
            return Optional.of(rules.timeObstacles().get(kind));
        }
        if (kind.movesClock() && rules.clockSpeed().isEmpty()) {
            return Optional.of("the program does not follow the market's clock");
        }
        if ((kind == FaultKind.UNKNOWN_ORDER || kind == FaultKind.LATE_EXECUTION) && rules.isFast()) {
            return Optional.of("they need a clock at its normal speed");
        }
        if ((kind == FaultKind.WRONG_CLOCK || kind == FaultKind.DUST)
                && rehearsal.evidence().broker().isPresent()) {
            return Optional.of("a broker checks no timestamps, and sells any remainder");
        }
        if ((kind == FaultKind.KILL || kind == FaultKind.RESTART)
                && rehearsal.baseline().is(Lifetime.FINITE)
                && !rehearsal.evidence().life().keepsFiles()) {
            return Optional.of("the program ends by itself and keeps no files, so a second start is a new job");
        }
        return Optional.empty();
    }

    /** The actions that a kind of fault can hit, those of its default trigger first. */
    List<ProgramAction> of(FaultKind kind) {
        return actions.stream()
                .filter(action -> kind.triggers().contains(action.on()) && canHit(kind, action))
                // Programs check the answer to an order more often than that to a cancel.
                .sorted(Comparator.comparingInt(
                        action -> kind == FaultKind.REFUSAL && action.on() == FaultTrigger.CANCEL
                                ? -1
                                : kind.triggers().indexOf(action.on())))
                .toList();
    }

    boolean hasReports() {
        return actions.stream().anyMatch(action -> action.on() == FaultTrigger.REPORT);
    }

    private boolean canHit(FaultKind kind, ProgramAction action) {
        boolean isOrder = action.on() == FaultTrigger.ORDER && !action.is(Trait.PARTING);
        boolean trades = isOrder || action.on() == FaultTrigger.CANCEL || action.on() == FaultTrigger.REPLACE;
        boolean stops = action.is(Trait.STOP) || action.is(Trait.BRACKET);
        return switch (kind) {
            case FILL_BEFORE_ANSWER -> action.is(Trait.RESTING) || (hasReports() && !action.is(Trait.STOP));
            case FILL_CROSSES_CANCEL, FILL_CROSSES_REPLACE -> action.is(Trait.RESTING);
            case FILL_IN_PIECES -> !action.is(Trait.STOP);
            case STALE_ANSWER -> action.is(Trait.CHANGING);
            case UNKNOWN_ORDER -> action.is(Trait.FOLLOWED_UP);
            case WRONG_CLOCK -> action.on() != FaultTrigger.MARKET_QUERY;
            case MANUAL_CANCEL, VENUE_CANCEL -> isOrder && (action.is(Trait.RESTING) || stops);
            case STOP_FIRES -> isOrder && stops;
            case KILL, RESTART, HALT -> trades && !action.is(Trait.PARTING);
            // These change the world, and not a message. What matters is what the program holds at the time.
            case PRICE_JUMP,
                    MANUAL_TRADE,
                    DELISTING,
                    SPLIT,
                    OUTAGE,
                    MIDNIGHT,
                    CLOSE,
                    WEEKEND,
                    EARLY_CLOSE,
                    OPENING_GAP -> isOrder;
            case OVERNIGHT_SPLIT -> isOrder && action.is(Trait.WITH_ORDERS);
            case DIVIDEND -> isOrder && action.is(Trait.SHORT);
            default -> true;
        };
    }

    Fault killWithoutFills(ProgramAction action) {
        return read(Map.of("fault", "kill", "on", action.on().wireName(), "nth", action.nth(), "percent", 0));
    }

    Fault fault(FaultKind kind, FaultTrigger on, int nth) {
        Map<String, Object> item = new HashMap<>(Map.of("fault", kind.wireName(), "on", on.wireName(), "nth", nth));
        if (LENGTHENED.contains(kind)) {
            item.put("duration", LONG);
        }
        if (on == FaultTrigger.START) {
            item.put("symbol", firstOrder.symbol());
        }
        if (on == FaultTrigger.START && kind != FaultKind.DUST) {
            BigDecimal quantity = firstOrder.quantity();
            item.put(
                    "quantity",
                    AccountHistory.text(kind == FaultKind.LITTLE_MONEY ? quantity.divide(BigDecimal.TWO) : quantity));
        }
        return read(item);
    }

    private static Fault read(Map<String, Object> item) {
        return FaultScript.read(List.of(item)).faults().getFirst();
    }
}
