package dev.bourse.chaos;

import dev.bourse.crashtest.CrashTest;
import dev.bourse.crashtest.SandboxPool;
import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.verdict.Baseline;
import dev.bourse.crashtest.verdict.CrashFinding.Kind;
import dev.bourse.crashtest.verdict.Expectation;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.Program;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.fault.FaultScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A ccxt bot with one of the usual mistakes, and its twin without it. The crash test must tell them apart.
 *
 * @param fault one that brings the mistake out, as the item of a script
 * @param finding what the mistake is found as
 */
record BotPair(String name, Map<String, Object> fault, Kind finding, List<String> expectations) {
    static final String SCENARIO = "crashtest";

    static final List<BotPair> ALL = List.of(
            new BotPair("chase", Map.of("fault", "fill-crosses-cancel"), Kind.EXPECTATION, List.of("position <= 10")),
            new BotPair("retry", Map.of("fault", "lost-answer"), Kind.SENT_TWICE, List.of()),
            new BotPair("quote", Map.of("fault", "refusal", "on", "cancel"), Kind.FORGOTTEN, List.of()),
            new BotPair("count", Map.of("fault", "doubled-report"), Kind.WRONG_BELIEF, List.of()),
            new BotPair("wait", Map.of("fault", "stream-gap", "on", "fill", "duration", "1m"), Kind.HUNG, List.of()),
            new BotPair("track", Map.of("fault", "fill-before-answer", "duration", "3s"), Kind.ENDED, List.of()));

    private static final int SEEDS = 100;
    private static final int MAX_FAULTS = 3;
    private static final int REPEATS = 20;
    private static final int MIN_RECURRENCES = 19;
    private static final int JOBS = Math.min(16, 3 * Runtime.getRuntime().availableProcessors());

    /** Runs the scenario, and returns whether all pairs were told apart. */
    static boolean runAll(long firstSeed, Path folder, Consumer<String> log) {
        Program.runOrThrow(Application.root().resolve("clients/binance/install").toString());
        List<Trial> trials = LongStream.range(firstSeed, firstSeed + SEEDS)
                .mapToObj(seed -> new Trial(seed, FaultScript.ofSeed(seed).faults(), false))
                .toList();
        boolean good = true;
        try (SandboxPool sandboxes = new SandboxPool(SandboxOptions.DEFAULTS)) {
            for (BotPair pair : ALL) {
                good &= pair.isCaught(
                        pair.test(sandboxes, ".js", RunRules.DEFAULTS),
                        trials,
                        line -> log.accept(SCENARIO + ": " + pair.name + ".js: " + line));
                CrashReport twin = report(pair.test(sandboxes, "-fixed.js", RunRules.DEFAULTS), trials);
                Files.writeString(
                        Files.createDirectories(folder.resolve(SCENARIO)).resolve(pair.name + "-fixed.html"),
                        twin.html());
                log.accept(SCENARIO + ": " + pair.name + "-fixed.js: " + twin.summary());
                twin.failures().forEach(failure -> log.accept(twin.text(failure)));
                good &= twin.exitCode() == 0;
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
        log.accept(SCENARIO + (good ? ": exact" : ": WRONG"));
        return good;
    }

    /** The test of the bot whose file has this ending, with the pair's expectations. */
    CrashTest test(SandboxPool sandboxes, String ending, RunRules times) {
        Path bot = Application.root().resolve("clients/binance/bots/" + name + ending);
        RunRules rules = new RunRules(
                expectations.stream().map(Expectation::parse).toList(),
                times.startup(),
                times.duration(),
                times.grace());
        return new CrashTest(sandboxes, List.of("node", bot.toString()), rules, JOBS);
    }

    private boolean isCaught(CrashTest test, List<Trial> trials, Consumer<String> log) {
        Baseline baseline = baseline(test, trials);
        Optional<ShrunkFailure> found =
                test.search(trials.stream(), baseline, 1, _ -> {}).getLast().failure();
        if (found.isEmpty()) {
            log.accept("not caught");
            return false;
        }
        ShrunkFailure failure = found.get();
        Trial shrunk = failure.run().trial();
        long recurred = test.runAll(Collections.nCopies(REPEATS, shrunk).stream(), baseline)
                .filter(run -> run.finding(failure.finding().rule()).isPresent())
                .count();
        log.accept(failure.sentence());
        log.accept("shrunk from " + failure.faultsAtFirst() + " faults to "
                + shrunk.faults().size() + ", recurs in " + recurred + " of " + REPEATS);
        return failure.finding().kind() == finding
                && !shrunk.faults().isEmpty()
                && shrunk.faults().size() <= MAX_FAULTS
                && recurred >= MIN_RECURRENCES;
    }

    private static CrashReport report(CrashTest test, List<Trial> trials) {
        String program = String.join(" ", test.command());
        String options = test.rules().expectations().stream()
                .map(rule -> " --expect '" + rule + "'")
                .collect(Collectors.joining());
        return new CrashReport(
                program,
                test.search(trials.stream(), baseline(test, trials), 1, _ -> {}),
                trial -> "./bourse crashtest --watch --seed=" + trial.seed() + options + " -- " + program);
    }

    private static Baseline baseline(CrashTest test, List<Trial> trials) {
        return test.rehearse(trials.getFirst(), Optional.of(Lifetime.FINITE)).habits();
    }

    @Override
    public String toString() {
        return name;
    }
}
