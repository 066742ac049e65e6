package dev.bourse.chaos;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A scenario of any kind, as the command runs it.
 *
 * @param options the options of the command that apply to it, beside {@code --short}
 * @param obstacle why it cannot run on this machine, empty if it can
 */
record SuiteEntry(String name, Set<String> options, Supplier<Optional<String>> obstacle, Body body) {
    /** Runs a scenario. */
    interface Body {
        /** Returns the faults in its result. */
        List<String> run(RunContext context) throws Exception;
    }

    /**
     * All scenarios, in the order in which they run.
     *
     * @param release the unpacked release from which the upgrade starts
     * @param bots the checkouts that the user has named
     */
    static List<SuiteEntry> all(Optional<Path> release, List<RealBot> bots) {
        List<SuiteEntry> all = new ArrayList<>();
        for (Scenario each : Scenario.all()) {
            all.add(new SuiteEntry(
                    each.name(),
                    each.needs() == Scenario.Needs.VENUES
                            ? Set.of("--seconds")
                            : Set.of("--seed", "--seconds", "--rate", "--symbols"),
                    each::impossible,
                    context -> each.run(context).faults()));
        }
        all.add(OverlappingFaults.entry(OverlappingFaults.NAME, 1));
        for (ExchangeScenario each : ExchangeScenario.all()) {
            all.add(new SuiteEntry(
                    each.name(),
                    Set.of("--seed", "--orders"),
                    each.obstacle(),
                    context -> each.run(context).faults()));
        }
        all.add(new SuiteEntry(
                UpgradeScenario.NAME,
                Set.of("--seed", "--orders", "--from"),
                CoreBuild::impossible,
                context -> UpgradeScenario.run(context, release).faults()));
        for (FixScenario each : FixScenario.all()) {
            all.add(new SuiteEntry(each.name(), Set.of(), CppSeller::impossible, each::run));
        }
        for (String name : SiteLoss.NAMES) {
            all.add(new SuiteEntry(name, Set.of(), Optional::empty, context -> SiteLoss.run(name, context)));
        }
        all.add(new SuiteEntry(BotPair.SCENARIO, Set.of("--seed"), BotPair::impossible, BotPair::runAll));
        all.add(new SuiteEntry(BotMutant.SCENARIO, Set.of("--seed"), BotPair::impossible, BotMutant::runAll));
        all.add(new SuiteEntry(
                RealBotRun.SCENARIO,
                Set.of("--seed", "--freqtrade", "--hummingbot"),
                () -> RealBotRun.impossible(bots),
                context -> RealBotRun.runAll(bots, context)));
        return List.copyOf(all);
    }
}
