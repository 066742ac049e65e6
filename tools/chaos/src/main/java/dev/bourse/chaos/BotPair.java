package dev.bourse.chaos;

import dev.bourse.crashtest.CrashTest;
import dev.bourse.crashtest.ProgramClock;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import dev.bourse.crashtest.verdict.Expectation;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.Dialects;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.seal.SealedNetwork;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A bot with one of the usual mistakes, and its twin without it. The crash test must tell them apart.
 *
 * @param venue the dialect that it speaks, and its folder in {@code clients}
 * @param fault a fault that exposes the mistake, as an item of a fault script
 * @param finding the kind of finding that the crash test must report
 */
record BotPair(String venue, String name, Map<String, Object> fault, Kind finding, List<String> expectations) {
    static final String SCENARIO = "crashtest";

    static final List<BotPair> ALL = List.of(
            new BotPair("chase", Map.of("fault", "fill-crosses-cancel"), Kind.EXPECTATION, List.of("position <= 1")),
            new BotPair("daily", Map.of("fault", "midnight"), Kind.EXPECTATION, List.of("position <= 1")),
            new BotPair("retry", Map.of("fault", "lost-answer"), Kind.SENT_TWICE, List.of()),
            new BotPair("quote", Map.of("fault", "refusal", "on", "cancel"), Kind.FORGOTTEN, List.of()),
            new BotPair("count", Map.of("fault", "doubled-report"), Kind.WRONG_BELIEF, List.of()),
            new BotPair("wait", Map.of("fault", "stream-gap", "on", "fill", "duration", "1m"), Kind.HUNG, List.of()),
            new BotPair("recheck", Map.of("fault", "late-execution"), Kind.SENT_TWICE, List.of()),
            new BotPair("resume", Map.of("fault", "kill"), Kind.EXPOSURE, List.of()),
            new BotPair("renew", Map.of("fault", "foreign-orders"), Kind.STOPPED, List.of()),
            new BotPair("guard", Map.of("fault", "manual-cancel", "nth", 2), Kind.LOST_STOP, List.of()),
            new BotPair("unwind", Map.of("fault", "manual-trade"), Kind.REFUSED_AGAIN, List.of()),
            new BotPair("topup", Map.of("fault", "fill-crosses-cancel"), Kind.EXPOSURE, List.of()),
            new BotPair("flip", Map.of("fault", "missed-fill"), Kind.LEFTOVER_POSITION, List.of()),
            new BotPair("listen", Map.of("fault", "dead-stream"), Kind.HUNG, List.of()),
            new BotPair("fees", Map.of("fault", "empty-wallet"), Kind.ENDED, List.of()),
            new BotPair("track", Map.of("fault", "fill-before-answer", "duration", "3s"), Kind.ENDED, List.of()),
            new BotPair("alpaca", "exit", Map.of("fault", "slow-cancel"), Kind.ENDED, List.of()),
            new BotPair("alpaca", "confirm", Map.of("fault", "late-rejection"), Kind.HUNG, List.of()),
            new BotPair(
                    "alpaca",
                    "slices",
                    Map.of("fault", "early-close", "duration", "10s"),
                    Kind.EXPECTATION,
                    List.of("exposure <= 30")));

    static final List<String> VENUES = List.of("binance", "alpaca");

    private static final int SEEDS = 100;
    private static final int MAX_FAULTS = 3;
    private static final int JOBS = Math.min(16, 3 * Runtime.getRuntime().availableProcessors());

    /** A pair of ccxt bots. */
    private BotPair(String name, Map<String, Object> fault, Kind finding, List<String> expectations) {
        this("binance", name, fault, finding, expectations);
    }

    /** The reason why the bots cannot run on this machine, empty if they can. */
    static Optional<String> impossible() {
        if (ProgramClock.library().isEmpty()) {
            return Optional.of(ProgramClock.MISSING);
        }
        return Program.run("node", "--version").code() == 0 ? Optional.empty() : Optional.of("Node.js is missing");
    }

    /** The sandboxes of these bots, which call their venues' own addresses. */
    static SandboxPool sandboxes(Consumer<String> notices) {
        return new SandboxPool(SandboxOptions.DEFAULTS, sandbox -> SealedNetwork.open(sandbox, List.of(), notices));
    }

    static void installClients() {
        for (String venue : VENUES) {
            Program.runOrThrow(
                    Application.root().resolve("clients/" + venue + "/install").toString());
        }
    }

    /** Runs the scenario, and returns a sentence for each pair that was not told apart. */
    static List<String> runAll(RunContext context) throws IOException {
        installClients();

        List<String> faults = new ArrayList<>();
        try (SandboxPool sandboxes = sandboxes(context::report)) {
            for (BotPair pair : ALL) {
                pair.tellApart(sandboxes, context).ifPresent(faults::add);
            }
        }
        return faults;
    }

    /** A short run gives the bot only its own kind of fault, and the twin only the kind that has caught the bot. */
    private Optional<String> tellApart(SandboxPool sandboxes, RunContext context) throws IOException {
        // Parallel runs are wasted once an earlier one has failed.
        int jobs = context.size().choose(JOBS, 1);
        CrashTest bot = test(sandboxes, ".js", RunRules.DEFAULTS, jobs);
        TrialResult rehearsal = rehearse(bot, context);
        Optional<ShrunkFailure> found = search(bot, rehearsal, context, faultKind()).seeds().stream()
                .flatMap(seed -> seed.failure().stream())
                .findFirst();
        if (found.isEmpty()) {
            return Optional.of(name + ".js was not caught");
        }
        context.report(name + ".js: caught by seed number "
                + (found.get().run().trial().seed() - context.seed() + 1));
        if (!isReliable(found.get(), bot, rehearsal.baseline(), context)) {
            return Optional.of(
                    name + ".js was not caught as it should be: " + found.get().sentence());
        }
        FaultKind caughtBy = found.get().run().trial().faults().getFirst().kind();
        CrashTest fixed = test(sandboxes, "-fixed.js", RunRules.DEFAULTS, jobs);
        CrashReport twin = search(fixed, rehearse(fixed, context), context, caughtBy);
        Files.writeString(context.folder().resolve(name + "-fixed.html"), twin.html());
        context.report(name + "-fixed.js: " + twin.summary());
        twin.findings().forEach(each -> context.report(twin.text(each)));
        return twin.exitCode() == 0 && twin.findings().isEmpty()
                ? Optional.empty()
                : Optional.of(name + "-fixed.js: " + twin.summary());
    }

    /** The test of the bot whose file has this ending, with the pair's expectations. */
    CrashTest test(SandboxPool sandboxes, String ending, RunRules times, int jobs) {
        Path bot = Application.root().resolve("clients/" + venue + "/bots/" + name + ending);
        RunRules rules = new RunRules(
                expectations.stream().map(Expectation::parse).toList(),
                times.startup(),
                times.duration(),
                times.grace());
        Optional<Dialect.Brokerage> brokerage = Dialects.brokerage(venue);
        if (movesClock()) {
            rules = rules.withClock(
                    OptionalDouble.of(1),
                    FaultKind.all().stream()
                            .filter(kind -> kind.closesMarket() && brokerage.isEmpty())
                            .collect(Collectors.toMap(kind -> kind, _ -> "the market never closes")));
        }
        return new CrashTest(sandboxes, List.of("node", bot.toString()), rules, jobs, brokerage);
    }

    /** Whether its fault needs libfaketime. */
    boolean movesClock() {
        return faultKind().movesClock();
    }

    private FaultKind faultKind() {
        return FaultScript.read(List.of(fault)).faults().getFirst().kind();
    }

    /** All seeds, or in a short run those that have a single fault of this kind. */
    private static Predicate<Trial> chosen(RunContext context, FaultKind kind) {
        return trial -> !context.size().isShort()
                || (trial.faults().size() == 1
                        && trial.faults().getFirst().kind().equals(kind));
    }

    private boolean isReliable(ShrunkFailure failure, CrashTest test, Baseline baseline, RunContext context) {
        int repeats = context.size().choose(20, 2);
        Trial shrunk = failure.run().trial();
        long recurred = test.runAll(Collections.nCopies(repeats, shrunk).stream(), baseline)
                .filter(run -> run.finding(failure.finding().rule()).isPresent())
                .count();
        context.report(name + ".js: " + failure.sentence());
        context.report(name + ".js: shrunk from " + failure.faultsAtFirst() + " faults to "
                + shrunk.faults().size() + ", recurs in " + recurred + " of " + repeats);
        return !shrunk.faults().isEmpty() && shrunk.faults().size() <= MAX_FAULTS && recurred >= repeats - 1;
    }

    private static CrashReport search(CrashTest test, TrialResult rehearsal, RunContext context, FaultKind kind) {
        String program = String.join(" ", test.command());
        SearchPlan plan = SearchPlan.of(rehearsal, test.rules());
        long first = context.seed();
        Stream<Trial> trials = IntStream.range(0, SEEDS)
                .mapToObj(index -> new Trial(first + index, plan.faults(index, first + index), false))
                .filter(chosen(context, kind));
        return new CrashReport(
                program,
                test.search(trials, plan, rehearsal.baseline(), 1, _ -> {}),
                trial -> "./bourse crashtest --watch --seed=" + trial.seed() + " --faults '"
                        + Json.encode(new FaultScript(trial.faults()).write()) + "' -- " + program);
    }

    private static TrialResult rehearse(CrashTest test, RunContext context) {
        Trial first = new Trial(context.seed(), List.of(), false);
        return test.completeBaseline(test.runWithoutFaults(first, Optional.empty()), Optional.empty());
    }

    @Override
    public String toString() {
        return name;
    }
}
