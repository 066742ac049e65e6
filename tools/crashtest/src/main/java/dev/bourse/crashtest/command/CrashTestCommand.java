package dev.bourse.crashtest.command;

import dev.bourse.crashtest.ClockCheck;
import dev.bourse.crashtest.CrashTest;
import dev.bourse.crashtest.ProgramClock;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.report.SearchEnd;
import dev.bourse.crashtest.search.SearchAgenda;
import dev.bourse.crashtest.search.SearchCheckpoint;
import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.Expectation;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.market.calendar.Durations;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.launch.Application;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.command.SandboxMarketOptions;
import dev.bourse.sandbox.command.SealOptions;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.seal.ProgramNetwork;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse crashtest -- PROGRAM}: runs a trading program against sandboxes with faults. */
@Command(
        name = "crashtest",
        exitCodeOnInvalidInput = CrashReport.UNTESTED,
        exitCodeOnExecutionException = CrashReport.UNTESTED,
        description = {
            "Inject faults to find bugs in a trading bot.",
            "Runs the bot without faults, and then with each applicable fault. Each run has its"
                    + " own files and an isolated network that routes Binance and Alpaca hosts to a sandbox"
                    + " and blocks everything else.",
            "The exit code is 1 if the bot failed, 2 if it could not be tested, and 3 if the" + " search is incomplete."
        })
public final class CrashTestCommand implements Callable<Integer> {
    private static final int USUAL_COMBINATIONS = 20;
    private static final int MAX_SEEDS = 100_000;
    private static final int MAX_USUAL_JOBS = 8;
    private static final int MAX_JOBS = 32;
    private static final int MAX_FAILURES = 100;
    private static final Duration DEFAULT_BUDGET = Duration.ofMinutes(10);

    /** The options that may change when a search is resumed. */
    private static final Set<String> OF_ONE_SESSION =
            Set.of("--resume", "--budget", "--seeds", "--jobs", "--max-failures", "--report");

    /** The options that are left out of the command that repeats a single trial. */
    private static final Set<String> OF_THE_SEARCH = Set.of(
            "--seeds", "--seed", "--faults", "--paused", "--jobs", "--max-failures", "--watch", "--budget", "--resume");

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "PROGRAM", arity = "1..*", description = "The command that starts the bot, after --.")
    private List<String> program = List.of();

    @Option(
            names = "--expect",
            paramLabel = "RULE",
            description = "A condition to check, such as 'exposure <= 10', 'loss ACME < 500' or 'final"
                    + " open-orders == 0'.")
    private List<String> expectations = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds (default: all single faults and 20 combinations, or 1 with --faults"
                    + " or --watch).")
    private @Nullable Integer seeds;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "Time limit for the whole test (default: 10m, or none with --seeds).")
    private @Nullable String budget;

    @Option(names = "--resume", description = "Resumes the search from the checkpoint in the report directory.")
    private boolean resume;

    @Option(names = "--seed", paramLabel = "N", description = "The first seed (default: 1).")
    private @Nullable Long seed;

    @Option(
            names = "--faults",
            paramLabel = "JSON",
            description = "A fault script to use for every seed, instead of searching.")
    private @Nullable String faults;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of parallel runs (default: based on the CPU count, or 1 with --allow or" + " --unsealed).")
    private @Nullable Integer jobs;

    @Option(names = "--max-failures", paramLabel = "N", description = "Stop after this many failures (default: 1).")
    private int maxFailures = 1;

    @Option(
            names = "--startup",
            paramLabel = "TIME",
            description = "Time allowed for the bot to connect (default: 1m).")
    private @Nullable String startup;

    @Option(names = "--duration", paramLabel = "TIME", description = "Trading time per run (default: 10s).")
    private @Nullable String duration;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description = "Grace period to finish or recover, and to exit after SIGTERM (default: 15s).")
    private @Nullable String grace;

    @Option(
            names = "--lifetime",
            paramLabel = "KIND",
            description = "Whether the bot is finite or endless (default: detected without faults).")
    private @Nullable Lifetime lifetime;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Directory for report.html and junit.xml (default: crashtest).")
    private Path folder = Path.of("crashtest");

    @Option(names = "--watch", description = "Run one seed and open the web UI.")
    private boolean watch;

    @Option(names = "--paused", description = "Pause the market, so that only the bot and the faults move prices.")
    private boolean paused;

    @Mixin
    private final SandboxMarketOptions market = new SandboxMarketOptions();

    @Mixin
    private final SealOptions network = new SealOptions();

    @Override
    public Integer call() {
        try (SearchTimer timer = new SearchTimer(budget(), this::print)) {
            return timer.exitWith(run(timer));
        } catch (IOException
                | UncheckedIOException
                | IllegalArgumentException
                | StartFailure
                | CompletionException failure) {
            // The usual exit code would suggest that the tested program has failed.
            Throwable cause =
                    failure instanceof CompletionException ? Objects.requireNonNull(failure.getCause()) : failure;
            Objects.requireNonNull(spec).commandLine().getErr().println("bourse: " + FileFailures.message(cause));
            return CrashReport.UNTESTED;
        }
    }

    private int run(SearchTimer timer) throws IOException {
        try (market) {
            RunRules rules = rules();
            Optional<FaultScript> script = Optional.ofNullable(faults).map(CrashTestCommand::script);
            requireUpTo(watch ? "--seeds with --watch" : "--seeds", seeds(SearchPlan.NONE), watch ? 1 : MAX_SEEDS);
            requireUpTo("--jobs", Objects.requireNonNullElse(jobs, 1), MAX_JOBS);
            requireUpTo("--max-failures", maxFailures, MAX_FAILURES);
            ProgramNetwork.Opener networks = network.read(this::print);
            if (networks.equals(ProgramNetwork.UNSEALED)) {
                print(ProgramNetwork.ONLY_A_COPY);
            }
            SandboxOptions options = market.read();
            SearchCheckpoint earlier = resume ? resumeFile().read() : SearchCheckpoint.START;
            // If this test aborts, an earlier report must not be mistaken for its result.
            Files.deleteIfExists(Files.createDirectories(folder).resolve("report.html"));
            Files.deleteIfExists(folder.resolve("junit.xml"));
            if (!resume && !watch) {
                Files.deleteIfExists(resumeFile().file());
            }
            // The market is faster only in runs whose program has its clock.
            BigDecimal speed = options.pace().speed();
            try (SandboxPool sandboxes = new SandboxPool(options.withSpeed(speed.min(BigDecimal.ONE)), networks)) {
                if (!watch) {
                    timer.start(sandboxes::cancel);
                }
                Searched searched;
                try {
                    ClockCheck check = rehearse(
                            new CrashTest(sandboxes, program, rules, jobs(speed)), speed.doubleValue(), script);
                    TrialResult rehearsal =
                            check.test().completeBaseline(check.rehearsal(), Optional.ofNullable(lifetime));
                    searched = test(check.test(), rehearsal, script, earlier, timer);
                } catch (CancellationException stopped) {
                    searched = new Searched(SearchAgenda.blocked(earlier), List.of());
                }
                return report(searched, timer.finish(), sandboxes);
            }
        }
    }

    private ClockCheck rehearse(CrashTest test, double speed, Optional<FaultScript> script) {
        Trial trial = new Trial(firstSeed(), List.of(), paused);
        List<Fault> given = script.map(FaultScript::faults).orElse(List.of());
        boolean asksForClock = speed > 1 || trial.with(given).movesClock();
        if (asksForClock || script.isEmpty()) {
            ProgramClock.provideLibrary(note -> print("bourse: " + note));
        }
        print("Running the bot without faults to establish a baseline.");
        if (script.isPresent() && !asksForClock) {
            TrialResult rehearsal = test.runWithoutFaults(trial, Optional.ofNullable(lifetime));
            return new ClockCheck(test.after(rehearsal), rehearsal, Optional.empty());
        }
        ClockCheck check = ClockCheck.run(test, speed, trial, Optional.ofNullable(lifetime));
        for (Fault fault : given) {
            String obstacle = check.test().rules().timeObstacles().get(fault.kind());
            if (obstacle != null) {
                throw new IllegalArgumentException(
                        "--faults must not include " + fault.kind().wireName() + ", because " + obstacle);
            }
        }
        if (speed > 1) {
            print(check.objection()
                    .map(reason -> "Using the wall clock at speed 1, because " + reason + ".")
                    .orElse("The bot follows the market clock. If its requests time out, lower --speed."));
        }
        return check;
    }

    private record Searched(SearchAgenda agenda, List<SeedResult> results) {}

    private Searched test(
            CrashTest test,
            TrialResult rehearsal,
            Optional<FaultScript> script,
            SearchCheckpoint earlier,
            SearchTimer timer)
            throws IOException {
        long first = firstSeed();
        print(CrashReport.baseline(rehearsal));
        Baseline baseline = rehearsal.failed() ? Baseline.unknown(Optional.ofNullable(lifetime)) : rehearsal.baseline();
        SearchPlan plan =
                script.isPresent() || rehearsal.failed() ? SearchPlan.NONE : SearchPlan.of(rehearsal, test.rules());
        SearchAgenda agenda = script.map(given -> SearchAgenda.repeating(given.faults(), earlier, first, seeds(plan)))
                .orElseGet(() -> SearchAgenda.of(plan, test.rules(), earlier, first, seeds(plan)));
        List<Trial> trials = agenda.steps().stream()
                .limit(
                        seeds == null
                                ? MAX_SEEDS
                                : Math.max(0, seeds - earlier.done().size()))
                .map(step -> new Trial(step.seed(), step.faults(), paused))
                .toList();
        SeedResult only;
        if (!rehearsal.evidence().connected()) {
            only = SeedResult.of(rehearsal, List.of());
        } else if (watch) {
            only = WatchedRun.run(test, trials.getFirst(), baseline, this::print);
        } else if (rehearsal.failed()) {
            only = confirm(test, rehearsal, baseline);
        } else {
            timer.beginSearch(trials.size());
            return new Searched(
                    agenda, test.search(trials.stream(), plan, baseline, maxFailures, this::print, timer::seedDone));
        }
        return new Searched(SearchAgenda.blocked(earlier), List.of(only));
    }

    private static SeedResult confirm(CrashTest test, TrialResult rehearsal, Baseline baseline) {
        try {
            SeedResult result = SeedResult.of(rehearsal, test.confirm(rehearsal, baseline, _ -> true));
            // No fault has been tried, so this must not count as a pass.
            return result.passed() ? SeedResult.withoutConfirmation(rehearsal) : result;
        } catch (CancellationException stopped) {
            return SeedResult.withoutConfirmation(rehearsal);
        }
    }

    private int report(Searched searched, SearchEnd end, SandboxPool sandboxes) throws IOException {
        String command = forShell(program.stream().map(sandboxes::mask).toList());
        CrashReport report = new CrashReport(
                command,
                searched.agenda(),
                searched.results(),
                trial -> repeatOptions(trial) + " -- " + command,
                end,
                resumeOptions(searched, end) + " -- " + command);
        if (!watch) {
            resumeFile().write(report.checkpoint(), sandboxes::mask);
        }
        print("");
        searched.agenda().earlier().findings().forEach(text -> print("Found before resuming. " + text));
        report.findings().forEach(finding -> print(report.text(finding)));
        print(report.summary());
        report.coverageLines().forEach(this::print);
        sandboxes.unsupportedCalls().forEach(call -> print("Not supported: " + call));
        print("Reports: " + Files.writeString(folder.resolve("report.html"), sandboxes.mask(report.html())) + " and "
                + Files.writeString(folder.resolve("junit.xml"), sandboxes.mask(report.junitXml())));
        report.continuation().ifPresent(next -> print("To continue the search:\n    " + next));
        return report.exitCode();
    }

    private Optional<Duration> budget() {
        if (watch && (budget != null || resume)) {
            throw new IllegalArgumentException(
                    "--budget and --resume are not allowed with --watch, which runs one seed");
        }
        return Optional.of(time("--budget", budget, DEFAULT_BUDGET)).filter(_ -> budget != null || seeds == null);
    }

    private ResumeFile resumeFile() {
        List<String> options = optionsExcept(OF_ONE_SESSION).stream().sorted().toList();
        return new ResumeFile(folder.resolve("checkpoint.json"), Objects.hash(program, options));
    }

    /** The command that continues a search, without the program. It lifts a limit that would prevent any progress. */
    private String resumeOptions(Searched searched, SearchEnd end) {
        List<String> words = new ArrayList<>(List.of(launcher(), "crashtest", "--resume"));
        Set<String> replaced = new HashSet<>(Set.of("--resume"));
        if (end == SearchEnd.FINISHED) {
            replaced.add("--seeds");
        }
        if (end == SearchEnd.OUT_OF_TIME
                && searched.results().stream()
                        .findFirst()
                        .map(SeedResult::unconfirmed)
                        .orElse(true)) {
            replaced.add("--budget");
            words.add("--budget=" + Durations.format(budget().orElseThrow().multipliedBy(2)));
        }
        words.addAll(optionsExcept(replaced));
        return forShell(words);
    }

    private long firstSeed() {
        return Objects.requireNonNullElse(seed, 1L);
    }

    private RunRules rules() {
        RunRules usual = RunRules.DEFAULTS;
        return new RunRules(
                expectations.stream().map(Expectation::parse).toList(),
                time("--startup", startup, usual.startup()),
                time("--duration", duration, usual.duration()),
                time("--grace", grace, usual.grace()));
    }

    private int seeds(SearchPlan plan) {
        return Objects.requireNonNullElse(seeds, faults != null || watch ? 1 : plan.size() + USUAL_COMBINATIONS);
    }

    /** A run mostly waits, unless its clock is fast. Runs that reach a server outside could disturb each other. */
    private int jobs(BigDecimal speed) {
        int processors = Runtime.getRuntime().availableProcessors();
        int affordable = speed.compareTo(BigDecimal.ONE) > 0 ? processors / 2 : 2 * processors;
        return Objects.requireNonNullElse(jobs, network.isGiven() ? 1 : Math.clamp(affordable, 1, MAX_USUAL_JOBS));
    }

    private static FaultScript script(String json) {
        try {
            return FaultScript.read(new JsonArray(json).getList());
        } catch (DecodeException malformed) {
            throw new IllegalArgumentException(
                    "--faults must be a list such as [{\"fault\":\"lost-answer\"}], but is '" + json + "'", malformed);
        } catch (Problem refused) {
            throw new IllegalArgumentException("--faults: " + refused.detail(), refused);
        }
    }

    private static Duration time(String option, @Nullable String text, Duration usual) {
        String refusal = option + " must be a positive duration such as 500ms, 10s or 2m, but is '" + text + "'";
        try {
            return Optional.of(text == null ? usual : Durations.parse(text))
                    .filter(Duration::isPositive)
                    .orElseThrow(IllegalArgumentException::new);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(refusal, wrong);
        }
    }

    private static void requireUpTo(String option, int value, int max) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(
                    option + " must be 1" + (max > 1 ? " to " + max : "") + ", but is " + value);
        }
    }

    /** The command that repeats a trial, without the program. */
    private String repeatOptions(Trial trial) {
        String script = new JsonArray(new FaultScript(trial.faults()).write()).encode();
        List<String> words = new ArrayList<>(
                List.of(launcher(), "crashtest", "--watch", "--seed=" + trial.seed(), "--faults", script));
        if (trial.paused()) {
            words.add("--paused");
        }
        words.addAll(optionsExcept(OF_THE_SEARCH));
        return forShell(words);
    }

    private List<String> optionsExcept(Set<String> omitted) {
        List<String> words = new ArrayList<>();
        for (OptionSpec option :
                Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptionsSet()) {
            String name = option.longestName();
            if (!omitted.contains(name)) {
                option.originalStringValues()
                        .forEach(value ->
                                words.addAll(option.typeInfo().isBoolean() ? List.of(name) : List.of(name, value)));
            }
        }
        return words;
    }

    /** The script of the source tree or of the release, as it can be called from here. */
    private static String launcher() {
        Path root = Application.root().toAbsolutePath().normalize();
        Path script = root.resolve(Files.exists(root.resolve("bin/bourse")) ? "bin/bourse" : "bourse");
        Path here = Path.of("").toAbsolutePath();
        return script.startsWith(here) ? "./" + here.relativize(script) : script.toString();
    }

    private static String forShell(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:,=@+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    private void print(String line) {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.println(line);
        out.flush();
    }
}
