package dev.bourse.chaos;

import dev.bourse.chaos.seed.SeededSimulation;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.telemetry.LoggingOptions;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bourse chaos}: runs all or selected scenarios and prints a table. */
@Command(
        name = "bourse chaos",
        showDefaultValues = true,
        exitCodeOnInvalidInput = 1,
        description = {
            "Kills, pauses and disconnects processes under load, and checks the results.",
            "With --seeds, it simulates whole clusters in one thread instead.",
            "The exit code is 2 if a result is wrong."
        })
public final class ChaosCommand implements Callable<Integer> {
    private static final int HEAP_MEGABYTES = 512;

    private final PrintStream out = System.out;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = Names.class,
            description = "Runs only these scenarios: ${COMPLETION-CANDIDATES}.")
    private @Nullable List<String> only;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of the ticks in each scenario.")
    private int seconds = 60;

    @Option(names = "--rate", paramLabel = "N", description = "Ticks a second.")
    private int rate = 100_000;

    @Option(names = "--symbols", paramLabel = "N", description = "Instruments.")
    private int symbols = 512;

    @Option(names = "--orders", paramLabel = "N", description = "Orders a second, for the exchange.")
    private int orders = 5_000;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of the ticks, the orders and the random faults. With --seeds, the first one.")
    private long seed = 1;

    @Option(names = "--seeds", paramLabel = "N", description = "Runs this many seeds of each simulation.")
    private @Nullable Long seeds;

    @Option(
            names = "--from",
            paramLabel = "FOLDER",
            description = "An unpacked release from which the scenario upgrade starts.")
    private @Nullable Path from;

    @Option(names = "--trace", description = "Prints what happens in a simulation.")
    private boolean trace;

    @Option(
            names = "--folder",
            paramLabel = "FOLDER",
            description = "Folder of the ticks, the expected results and all logs.")
    private Path folder = Path.of("logs", "chaos");

    /** The names of all scenarios. */
    static final class Names implements Iterable<String> {
        static final List<String> ALL = Stream.of(
                        Scenario.all(0).stream().map(Scenario::name),
                        FixScenario.all().stream().map(FixScenario::name),
                        SiteLoss.NAMES.stream(),
                        ExchangeScenario.all().stream().map(ExchangeScenario::name),
                        Stream.of(UpgradeScenario.NAME, BotPair.SCENARIO))
                .flatMap(names -> names)
                .toList();
        static final List<String> SIMULATIONS =
                SeedSuite.ALL.stream().map(SeededSimulation::name).toList();

        @Override
        public Iterator<String> iterator() {
            return Stream.concat(ALL.stream(), SIMULATIONS.stream()).iterator();
        }
    }

    /** Runs the scenarios and prints their results. */
    public static void main(String[] arguments) {
        // The invariants are assertions. This applies to all classes that are not loaded yet.
        ChaosCommand.class.getClassLoader().setPackageAssertionStatus("dev.bourse", true);
        Application.prepareLibraries();
        // Members join and leave all the time, which the observer's own log does not need to report.
        Logging.configure(LoggingOptions.from(Settings.of(Map.of("log.level", "error")), true));
        System.exit(CommandLines.of(new ChaosCommand()).execute(arguments));
    }

    @Override
    public Integer call() {
        if (seeds != null || trace || (only != null && only.stream().anyMatch(Names.SIMULATIONS::contains))) {
            return simulate() ? 0 : 2;
        }
        List<String> names = Objects.requireNonNullElse(only, Names.ALL);
        requireAll(names, Names.ALL);
        List<Scenario> ofAnalysis = Scenario.all(seed).stream()
                .filter(scenario -> names.contains(scenario.name()))
                .toList();
        List<ExchangeScenario> ofExchange = ExchangeScenario.all().stream()
                .filter(scenario -> names.contains(scenario.name()))
                .toList();
        boolean good = ofAnalysis.isEmpty() || analysis(ofAnalysis);
        for (FixScenario scenario : FixScenario.all()) {
            good &= !names.contains(scenario.name()) || fix(scenario);
        }
        for (String name : SiteLoss.NAMES) {
            good &= !names.contains(name) || SiteLoss.run(name, HEAP_MEGABYTES, folder, out::println);
        }
        good &= !names.contains(BotPair.SCENARIO) || BotPair.runAll(seed, folder, out::println);
        ExchangeSuite exchange = new ExchangeSuite(HEAP_MEGABYTES, folder, orders, seed);
        good &= !names.contains(UpgradeScenario.NAME)
                || UpgradeScenario.run(exchange, Optional.ofNullable(from), out::println);
        return (ofExchange.isEmpty() || exchange.run(ofExchange, out::println)) && good ? 0 : 2;
    }

    private static void requireAll(List<String> names, List<String> allowed) {
        StartFailure.unlessEmpty(names.stream()
                .filter(name -> !allowed.contains(name))
                .map(name -> "--only: '" + name + "' is not allowed, allowed are " + String.join(", ", allowed))
                .toList());
    }

    private boolean simulate() {
        List<String> names = Objects.requireNonNullElse(only, Names.SIMULATIONS);
        requireAll(names, Names.SIMULATIONS);
        long count = Objects.requireNonNullElse(seeds, 1L);
        if (count < 1) {
            throw new StartFailure("--seeds: '" + count + "' is not allowed, allowed is 1 or more");
        }
        boolean good = true;
        for (SeededSimulation simulation : SeedSuite.ALL) {
            good &= !names.contains(simulation.name()) || new SeedSuite(out, trace).run(simulation, seed, count);
        }
        return good;
    }

    private boolean fix(FixScenario scenario) {
        Optional<String> impossible = CppSeller.impossible();
        if (impossible.isPresent()) {
            out.println(scenario.name() + ": SKIPPED: " + impossible.get());
            return true;
        }
        List<String> faults = scenario.run(HEAP_MEGABYTES, folder, out::println);
        out.println(scenario.name() + (faults.isEmpty() ? ": exact" : ": WRONG: " + String.join(", ", faults)));
        return faults.isEmpty();
    }

    private boolean analysis(List<Scenario> chosen) {
        Suite suite = new Suite(HEAP_MEGABYTES, new TickFile(symbols, rate, seconds, seed), folder, out::println);
        Suite.Prepared prepared = suite.prepare();
        List<ScenarioResult> results = new ArrayList<>();
        for (Scenario scenario : chosen) {
            Optional<String> impossible = scenario.impossible(suite.folder());
            if (impossible.isPresent()) {
                out.println(scenario.name() + ": SKIPPED: " + impossible.get());
            } else {
                ScenarioResult result = prepared.run(scenario);
                results.add(result);
                Suite.table(List.of(result)).forEach(out::println);
            }
        }
        out.println();
        Suite.table(results).forEach(out::println);
        return results.stream().allMatch(ScenarioResult::good);
    }
}
