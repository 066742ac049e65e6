package dev.bourse.chaos;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.telemetry.LoggingOptions;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code ./bourse chaos}: runs all or selected scenarios and prints a table. The exit code is 2 if a result is wrong.
 */
public final class ChaosCommand {
    private static final List<String> USAGE = List.of(
            "usage: ./bourse chaos [--seconds=N] [--seed=N] [--only=NAME,...] [--rate=N] [--symbols=N]"
                    + " [--orders=N] [--folder=FOLDER]",
            "",
            "  --seconds=60    duration of the ticks in each scenario",
            "  --rate=100000   ticks a second",
            "  --symbols=512   instruments",
            "  --orders=5000   orders a second, for the exchange",
            "  --seed=1        seed of the ticks, the orders and the random faults",
            "  --folder=FOLDER folder of the ticks, the expected results and all logs, default logs/chaos",
            "  --only=NAME     runs only these scenarios:");

    private static final int HEAP_MEGABYTES = 512;

    private ChaosCommand() {}

    /** Runs the scenarios and prints their results. */
    public static void main(String[] arguments) {
        System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.SLF4JLogDelegateFactory");
        System.setProperty("hazelcast.logging.type", "slf4j");
        // Members join and leave all the time, which the observer's own log does not need to report.
        Logging.configure(LoggingOptions.from(Settings.of(Map.of("log.level", "error")), true));
        System.exit(run(Arrays.asList(arguments), System.out, System.err));
    }

    private static int run(List<String> arguments, PrintStream out, PrintStream err) {
        Map<String, String> given = new LinkedHashMap<>();
        for (String argument : arguments) {
            if (!argument.matches("--(seconds|seed|rate|symbols|orders)=\\d{1,9}|--(only|folder)=.+")) {
                boolean help = argument.equals("--help") || argument.equals("-h");
                usage(help ? out : err);
                return help ? 0 : 1;
            }
            int equals = argument.indexOf('=');
            given.put(argument.substring(2, equals), argument.substring(equals + 1));
        }
        long seed = number(given, "seed", 1);
        List<Scenario> chosen = Scenario.all(seed).stream()
                .filter(scenario -> isSelected(given, scenario.name()))
                .toList();
        List<ExchangeScenario> ofExchange = ExchangeScenario.all().stream()
                .filter(scenario -> isSelected(given, scenario.name()))
                .toList();
        List<FixScenario> ofFix = FixScenario.all().stream()
                .filter(scenario -> isSelected(given, scenario.name()))
                .toList();
        if (chosen.isEmpty() && ofExchange.isEmpty() && ofFix.isEmpty()) {
            usage(err);
            return 1;
        }
        boolean good = chosen.isEmpty() || analysis(given, seed, chosen, out);
        for (FixScenario scenario : ofFix) {
            good &= fix(scenario, folder(given), out);
        }
        ExchangeSuite exchange =
                new ExchangeSuite(groupCommands(), folder(given), (int) number(given, "orders", 5_000), seed);
        return (ofExchange.isEmpty() || exchange.run(ofExchange, out::println)) && good ? 0 : 2;
    }

    private static boolean analysis(Map<String, String> given, long seed, List<Scenario> chosen, PrintStream out) {
        TickFile ticks = new TickFile(
                (int) number(given, "symbols", 512),
                (int) number(given, "rate", 100_000),
                (int) number(given, "seconds", 60),
                seed);
        return run(new Suite(groupCommands(), ticks, folder(given), out::println), chosen, out);
    }

    private static boolean fix(FixScenario scenario, Path folder, PrintStream out) {
        Optional<String> impossible = CppSeller.impossible();
        if (impossible.isPresent()) {
            out.println(scenario.name() + ": SKIPPED: " + impossible.get());
            return true;
        }
        List<String> faults = scenario.run(groupCommands(), folder, out::println);
        out.println(scenario.name() + (faults.isEmpty() ? ": exact" : ": WRONG: " + String.join(", ", faults)));
        return faults.isEmpty();
    }

    private static boolean isSelected(Map<String, String> given, String name) {
        return !given.containsKey("only")
                || Arrays.asList(given.getOrDefault("only", "").split(",")).contains(name);
    }

    private static GroupCommands groupCommands() {
        return GroupCommands.of(HEAP_MEGABYTES);
    }

    private static Path folder(Map<String, String> given) {
        return Path.of(given.getOrDefault("folder", "logs/chaos"));
    }

    private static boolean run(Suite suite, List<Scenario> chosen, PrintStream out) {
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

    private static long number(Map<String, String> given, String name, long fallback) {
        return given.containsKey(name) ? Long.parseLong(given.getOrDefault(name, "")) : fallback;
    }

    private static void usage(PrintStream to) {
        USAGE.forEach(to::println);
        to.println(Scenario.all(0).stream()
                .map(Scenario::name)
                .collect(Collectors.joining(", ", "                  ", ",")));
        to.println(FixScenario.all().stream()
                .map(FixScenario::name)
                .collect(Collectors.joining(", ", "                  ", ",")));
        to.println(ExchangeScenario.all().stream()
                .map(ExchangeScenario::name)
                .collect(Collectors.joining(", ", "                  ", "")));
    }
}
