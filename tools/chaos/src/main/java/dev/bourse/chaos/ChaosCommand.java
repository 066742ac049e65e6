package dev.bourse.chaos;

import dev.bourse.chaos.seed.SeededSimulation;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.telemetry.LoggingOptions;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code bourse chaos}: runs all or selected scenarios and prints a table. */
@Command(
        name = "bourse chaos",
        showDefaultValues = true,
        exitCodeOnInvalidInput = 1,
        description = {
            "Kill, pause and disconnect processes under load, and verify the results.",
            "With --seeds, simulate whole clusters in a single thread instead.",
            "The exit code is 2 if a scenario fails, stalls or is inconclusive."
        })
public final class ChaosCommand implements Callable<Integer> {
    /** The options that apply to some scenarios only. */
    private static final List<String> SPECIFIC =
            List.of("--seconds", "--rate", "--symbols", "--orders", "--seed", "--from", "--freqtrade", "--hummingbot");

    private static final String CLASSES = "classes";

    /** The derived topics need this many. */
    private static final int MIN_SYMBOLS = 5;

    private final PrintStream out = System.out;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = Names.class,
            description = "Run only these scenarios: ${COMPLETION-CANDIDATES}.")
    private @Nullable List<String> only;

    @Option(names = "--short", description = "Run each scenario at its smallest useful size.")
    private boolean isShort;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long to send ticks (default: at least 60, or just long enough for the faults with"
                    + " --short).")
    private @Nullable Integer seconds;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Ticks per second (default: 100000, or 1000 with --short).")
    private @Nullable Integer rate;

    @Option(
            names = "--symbols",
            paramLabel = "N",
            description = "Number of instruments (default: 512, or 32 with --short).")
    private @Nullable Integer symbols;

    @Option(
            names = "--orders",
            paramLabel = "N",
            description = "Orders per second in exchange scenarios (default: 5000, or 300 with --short).")
    private @Nullable Integer orders;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed for ticks, orders and faults. With --seeds, this is the first seed.")
    private long seed = 1;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Run this many seeds of each simulation, or of --only=overlapping-faults.")
    private @Nullable Long seeds;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "Unpacked release that the upgrade scenario starts from.")
    private @Nullable Path from;

    @Option(
            names = "--freqtrade",
            paramLabel = "DIR",
            description = "Installed freqtrade checkout for the real-bots scenario. Uses the Python in its .venv,"
                    + " or else on the PATH.")
    private @Nullable Path freqtrade;

    @Option(
            names = "--hummingbot",
            paramLabel = "DIR",
            description = "Installed Hummingbot checkout, used in the same way as --freqtrade.")
    private @Nullable Path hummingbot;

    @Option(names = "--trace", description = "Print a trace of simulation events.")
    private boolean trace;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Log directory. Each run creates a subdirectory named after its start time.")
    private Path folder = Application.root().resolve("target/chaos");

    /** If set, this process runs a single scenario: the one with the name of this folder. */
    @Option(names = "--scenario-folder", hidden = true)
    private @Nullable Path scenarioFolder;

    /** The names of all scenarios. */
    static final class Names implements Iterable<String> {
        static final List<String> ALL = SuiteEntry.all(Optional.empty(), List.of()).stream()
                .map(SuiteEntry::name)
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
    public Integer call() throws IOException, InterruptedException {
        boolean realProcesses = List.of(OverlappingFaults.NAME).equals(only);
        if ((seeds != null && !realProcesses)
                || trace
                || (only != null && only.stream().anyMatch(Names.SIMULATIONS::contains))) {
            return simulate() ? 0 : 2;
        }
        List<String> names = Objects.requireNonNullElse(only, Names.ALL);
        requireAll(names, Names.ALL);
        List<SuiteEntry> chosen = SuiteEntry.all(Optional.ofNullable(from), bots()).stream()
                .filter(scenario -> names.contains(scenario.name()))
                .flatMap(this::perSeed)
                .toList();
        refuse(
                SPECIFIC.stream()
                        .filter(option ->
                                chosen.stream().noneMatch(each -> each.options().contains(option))),
                String.join(", ", names));
        Size size = size();
        if (scenarioFolder != null) {
            runHere(chosen, scenarioFolder, size);
            return 0;
        }
        Path logs = folder.toAbsolutePath().resolve(now("uuuu-MM-dd-HHmmss"));
        try {
            return new Suite(logs, size.deadline(), this::scenarioCommand, out::println).run(chosen) ? 0 : 2;
        } finally {
            IoUtil.delete(logs.resolve(CLASSES).toFile(), true);
        }
    }

    /** Each seed of the overlapping faults gets its own process, logs and verdict. */
    private Stream<SuiteEntry> perSeed(SuiteEntry scenario) {
        if (!scenario.name().equals(OverlappingFaults.NAME)) {
            return Stream.of(scenario);
        }
        long count = seedCount(parsed().hasMatchedOption("--seed") ? 1 : size().choose(10, 2));
        return LongStream.range(seed, seed + count)
                .mapToObj(each -> OverlappingFaults.entry(scenario.name() + "-" + each, each));
    }

    private long seedCount(long byDefault) {
        long count = Objects.requireNonNullElse(seeds, byDefault);
        if (count < 1) {
            throw new StartFailure("--seeds must be 1 or more, but is '" + count + "'");
        }
        return count;
    }

    private List<RealBot> bots() {
        return Stream.<RealBot>concat(
                        Stream.ofNullable(freqtrade).map(RealBot.Freqtrade::new),
                        Stream.ofNullable(hummingbot).map(RealBot.Hummingbot::new))
                .toList();
    }

    private Size size() {
        Size usual = isShort ? Size.SHORT : Size.FULL;
        return new Size(
                isShort,
                seconds == null ? usual.seconds() : OptionalInt.of(atLeast(1, "--seconds", seconds)),
                rate == null ? usual.rate() : atLeast(TickFile.MIN_RATE, "--rate", rate),
                symbols == null ? usual.symbols() : atLeast(MIN_SYMBOLS, "--symbols", symbols),
                orders == null ? usual.orders() : atLeast(1, "--orders", orders));
    }

    private static int atLeast(int min, String option, int value) {
        if (value < min) {
            throw new StartFailure(option + " must be " + min + " or more, but is " + value);
        }
        return value;
    }

    /** Fails if one of the options was given. */
    private void refuse(Stream<String> options, String what) {
        StartFailure.unlessEmpty(options.filter(parsed()::hasMatchedOption)
                .map(option -> option + " does not apply to " + what)
                .toList());
    }

    private ParseResult parsed() {
        return Objects.requireNonNull(spec).commandLine().getParseResult();
    }

    /** This command again, with the same heap, for one scenario. */
    private List<String> scenarioCommand(Path logs) {
        List<String> flags = new ArrayList<>(isShort ? JavaCommand.QUICK_START : List.of());
        flags.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        flags.addAll(archives(logs).flags(kindOfSuite(logs)));
        List<String> command = JavaCommand.of(ChaosCommand.class, flags.toArray(String[]::new));
        command.addAll(parsed().originalArgs());
        command.add("--scenario-folder=" + logs);
        return command;
    }

    private void runHere(List<SuiteEntry> chosen, Path logs, Size size) {
        SuiteEntry scenario = chosen.stream()
                .filter(each -> logs.endsWith(each.name()))
                .findFirst()
                .orElseThrow();
        Thread main = Thread.currentThread();
        Thread.ofPlatform().daemon().name("chaos-input").start(() -> stopAtEndOfInput(main));
        RunContext context =
                new RunContext(logs, size, seed, archives(logs), line -> out.println(now("HH:mm:ss ") + line));
        Verdict verdict = context.verdictOf(() -> scenario.body().run(context));
        out.println(verdict.line());
        if (verdict.equals(Verdict.EXACT)) {
            context.archives().save(kindOfSuite(logs), ProcessHandle.current());
        }
    }

    private static ClassArchives archives(Path logs) {
        return new ClassArchives(Optional.of(logs.resolveSibling(CLASSES)));
    }

    /** Names the class archive. An analysis scenario loads different classes, because its process joins the cluster. */
    private static String kindOfSuite(Path logs) {
        return Scenario.all().stream().map(Scenario::name).anyMatch(logs::endsWith) ? "observer" : "client";
    }

    /** The input ends at the deadline, or with the process of the suite. */
    private static void stopAtEndOfInput(Thread main) {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException ignored) {
            // The input has ended in another way.
        }
        main.interrupt();
        new Await().sleep(TimeUnit.SECONDS.toMillis(Suite.CLEAN_UP_SECONDS));
        Runtime.getRuntime().halt(1);
    }

    private static String now(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .format(Instant.ofEpochMilli(Clock.SYSTEM.millis()).atZone(ZoneOffset.UTC));
    }

    private static void requireAll(List<String> names, List<String> allowed) {
        StartFailure.unlessEmpty(names.stream()
                .filter(name -> !allowed.contains(name))
                .map(name -> "--only must be one of " + String.join(", ", allowed) + ", but is '" + name + "'")
                .toList());
    }

    private boolean simulate() {
        List<String> names = Objects.requireNonNullElse(only, Names.SIMULATIONS);
        requireAll(names, Names.SIMULATIONS);
        refuse(
                Stream.concat(Stream.of("--short", "--folder"), SPECIFIC.stream())
                        .filter(option -> !option.equals("--seed")),
                "simulations");
        long count = seedCount(1);
        boolean good = true;
        for (SeededSimulation simulation : SeedSuite.ALL) {
            good &= !names.contains(simulation.name()) || new SeedSuite(out, trace).run(simulation, seed, count);
        }
        return good;
    }
}
