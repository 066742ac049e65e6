package dev.bourse.crashtest.search;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultSite;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Knows at which of a program's actions a fault can have an effect, and gives it the values that suit the program. */
final class FaultTargets {

    private final RunRules rules;
    private final List<ProgramAction> actions;
    private final ProgramProfile program;
    private final List<Fault> setup;

    /** @param rehearsal a baseline run in which the program has placed an order */
    FaultTargets(TrialResult rehearsal, Baseline all, RunRules rules) {

        this.rules = rules;
        setup = rehearsal.trial().faults();
        actions = ProgramAction.allOf(
                rehearsal.evidence(), rehearsal.baseline().runs().getFirst(), all);
        TrueOrder firstOrder = rehearsal.evidence().history().orders().getFirst();
        program = new ProgramProfile(
                firstOrder.symbol(),
                firstOrder.quantity(),
                actions.stream().anyMatch(action -> action.on() == FaultTrigger.REPORT),
                rehearsal.evidence().broker().isPresent(),
                rules.isFast(),
                rehearsal.baseline().is(Lifetime.FINITE)
                        && !rehearsal.evidence().life().keepsFiles());
    }

    /** Why a kind of fault is not tried with this program at all, whatever its actions are. */
    Optional<String> obstacle(FaultKind kind) {
        if (rules.timeObstacles().containsKey(kind)) {
            return Optional.of(rules.timeObstacles().get(kind));
        }
        if (kind.movesClock() && rules.clockSpeed().isEmpty()) {
            return Optional.of("the bot does not follow the market clock");
        }
        return kind.obstacle(program);
    }

    /** A kind of fault at each action that it can hit, starting with its preferred trigger. */
    List<SearchPlan.Single> of(FaultKind kind) {
        List<SearchPlan.Single> singles = new ArrayList<>();
        Comparator<ProgramAction> byTrigger = Comparator.comparingInt(action ->
                action.on() == kind.preferredTrigger() ? -1 : kind.triggers().indexOf(action.on()));
        for (ProgramAction action : actions.stream().sorted(byTrigger).toList()) {
            FaultSite site = new FaultSite(action.on(), action.traits(), program);
            if (kind.canHit(site)) {
                Fault fault = kind.at(action.on(), action.nth(), program);
                singles.add(new SearchPlan.Single(fault, action, setup));
                new TreeMap<>(kind.variants(fault, site))
                        .forEach((difference, variant) ->
                                singles.add(new SearchPlan.Single(variant, action.with(difference), setup)));
            }
        }
        return singles;
    }

    ProgramProfile program() {
        return program;
    }
}
