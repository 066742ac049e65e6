package dev.bourse.crashtest.report;

import dev.bourse.crashtest.search.SearchAgenda;
import dev.bourse.crashtest.search.SearchCheckpoint;
import dev.bourse.crashtest.search.SearchCheckpoint.Fate;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a crash test.
 *
 * @param program the command that was tested
 * @param seeds the results since the agenda's checkpoint
 * @param repeat gives the command that repeats a trial
 * @param resume the command that continues the search
 */
public record CrashReport(
        String program,
        SearchAgenda agenda,
        List<SeedResult> seeds,
        Function<Trial, String> repeat,
        SearchEnd end,
        String resume) {
    /** The exit code if the program has failed. */
    public static final int FAILED = 1;

    /** The exit code if nothing is known, because the program could not be tested. */
    public static final int UNTESTED = 2;

    /** The exit code if nothing has failed, but the search has not gone far enough for a pass. */
    public static final int INCOMPLETE = 3;

    private static final int LAST_LINES = 20;

    /** The report of seeds that belong to no search. */
    public CrashReport(String program, List<SeedResult> seeds, Function<Trial, String> repeat) {
        this(program, SearchAgenda.NONE, seeds, repeat, SearchEnd.FINISHED, "");
    }

    /** The state from which the search can be resumed. */
    public SearchCheckpoint checkpoint() {
        Stream<ShrunkFailure> settled = findings().stream()
                .filter(each -> seeds.stream()
                        .noneMatch(
                                seed -> seed.unconfirmed() && seed.suspicions().contains(each)));
        return agenda.after(seeds, settled.map(this::text).toList());
    }

    SearchCoverage coverage() {
        return new SearchCoverage(agenda, checkpoint(), seeds);
    }

    public List<ShrunkFailure> failures() {
        return seeds.stream().flatMap(seed -> seed.failure().stream()).toList();
    }

    /** The failures without their repeats, and then the suspicions about other rules. */
    public List<ShrunkFailure> findings() {
        Set<String> broken =
                failures().stream().map(each -> each.finding().rule()).collect(Collectors.toSet());
        Set<String> told = new HashSet<>();
        return Stream.concat(
                        failures().stream().filter(failure -> told.add(failure.signature())),
                        seeds.stream()
                                .flatMap(seed -> seed.suspicions().stream())
                                .filter(each -> !broken.contains(each.finding().rule())))
                .toList();
    }

    /** The exit code, which is 0 only if the program has really been tested. */
    public int exitCode() {
        if (!failures().isEmpty() || agenda.earlier().count(Fate.FAILED) > 0) {
            return FAILED;
        }
        boolean idle = !seeds.isEmpty() && seeds.stream().noneMatch(SeedResult::traded);
        if (idle || passed() + agenda.earlier().count(Fate.PASSED) == 0) {
            return end == SearchEnd.FINISHED ? UNTESTED : INCOMPLETE;
        }
        return hasGaps() ? INCOMPLETE : 0;
    }

    /** A planned search may run out of time once it has tried each fault. An interrupted search never passes. */
    private boolean hasGaps() {
        return end == SearchEnd.INTERRUPTED
                || (end == SearchEnd.OUT_OF_TIME && agenda.plan().size() == 0)
                || seeds.stream().anyMatch(SeedResult::unconfirmed)
                || !checkpoint().untried().isEmpty();
    }

    /** The command that continues the search, if it was cut short. */
    public Optional<String> continuation() {
        return Optional.of(resume).filter(_ -> end != SearchEnd.FINISHED || exitCode() == INCOMPLETE);
    }

    long passed() {
        return seeds.stream().filter(SeedResult::passed).count();
    }

    long untested() {
        return seeds.size() - passed() - failures().size();
    }

    /** The verdict in a line. */
    public String summary() {
        String counts = count(seeds.size(), "seed") + ": " + passed() + " passed, "
                + failures().size() + " failed" + (untested() == 0 ? "." : ", " + untested() + " inconclusive.");
        long suspicions =
                findings().stream().filter(each -> !each.finding().certain()).count();
        SearchCheckpoint earlier = agenda.earlier();
        String stop = switch (end) {
            case FINISHED -> "";
            case OUT_OF_TIME -> " The time budget ran out.";
            case INTERRUPTED -> " The search was interrupted.";
        };
        return counts
                + (earlier.done().isEmpty()
                        ? ""
                        : " Before resuming: " + earlier.count(Fate.PASSED) + " passed, " + earlier.count(Fate.FAILED)
                                + " failed.")
                + (suspicions == 0 ? "" : " " + count(suspicions, "suspicion") + " did not affect the result.")
                + stop
                + (exitCode() == INCOMPLETE ? " The result is incomplete." : "")
                + (exitCode() == UNTESTED ? " The bot was not tested." : "");
    }

    /** Says which faults the program has met, and which not. */
    public List<String> coverageLines() {
        return coverage().lines();
    }

    /** What the run without faults has shown. */
    public static String baseline(TrialResult rehearsal) {
        if (!rehearsal.evidence().connected()) {
            String ending =
                    rehearsal.failed() ? ": " + rehearsal.findings().getLast().phrase() : "";
            return lastOutput(rehearsal) + "It never connected to the sandbox" + ending + ".";
        }
        boolean traded = rehearsal.evidence().traded();
        String orders = (traded ? "" : lastOutput(rehearsal)) + "It placed "
                + count(rehearsal.evidence().history().orders().size(), "order");
        if (rehearsal.failed()) {
            return orders + " and failed.";
        }
        if (!traded) {
            return orders + ", so order faults cannot be tested. If it is waiting for a signal, raise --duration"
                    + " or speed up its clock with --speed.";
        }
        return orders
                + (rehearsal.baseline().is(Lifetime.FINITE)
                        ? " and exited."
                        : " and ran until it was stopped. If it is meant to finish, raise --duration.");
    }

    /** The result of a seed in a line. */
    public static String line(SeedResult seed) {
        String faults = seed.met().stream().map(CrashReport::name).collect(Collectors.joining(", "));
        String outcome = seed.untested()
                .map(reason -> " was inconclusive: " + reason)
                .orElse((seed.passed() ? " passed" : " failed") + (faults.isEmpty() ? "" : ": " + faults));
        return "Seed " + seed.seed() + outcome + (seed.suspicions().isEmpty() ? "." : ", with a suspicion.");
    }

    private static String name(Fault fault) {
        return fault.kind().wireName()
                + (fault.on() == FaultTrigger.START ? "" : " at " + fault.on().wireName() + " " + fault.nth());
    }

    /** The details that follow the summary of a failure. */
    static List<String> notes(ShrunkFailure failure) {
        List<String> notes =
                new ArrayList<>(List.of("Expected: " + failure.finding().rule() + "."));
        failure.run().findings().stream()
                .filter(other -> !other.rule().equals(failure.finding().rule()))
                .forEach(other -> notes.add("Also, " + other.phrase() + "."));
        int faults = failure.run().trial().faults().size();
        if (failure.elusive()) {
            notes.add("It did not reproduce reliably, so it depends on timing.");
        } else if (faults < failure.faultsAtFirst()) {
            notes.add("Shrunk from " + count(failure.faultsAtFirst(), "fault") + " to " + faults + ".");
        }
        return notes;
    }

    /** A failure for a terminal. */
    public String text(ShrunkFailure failure) {
        boolean ended =
                failure.run().findings().stream().anyMatch(finding -> finding.kind() == CrashFinding.Kind.ENDED);
        return (failure.finding().certain() ? "" : "Suspicion. ") + failure.sentence() + "\n"
                + String.join("\n", notes(failure)).indent(2)
                + (ended ? lastOutput(failure.run()).indent(2) : "") + "  To reproduce it in the web UI:\n    "
                + repeat.apply(failure.run().trial()) + "\n";
    }

    /** The end of what the program has printed. */
    public static String lastOutput(TrialResult run) {
        List<ProgramOutput.PrintedLine> lines = run.evidence().output().lines();
        return lines.stream()
                .skip(Math.max(0, lines.size() - LAST_LINES))
                .map(line -> "| " + Markup.printable(line.text()) + "\n")
                .collect(Collectors.joining());
    }

    public String html() {
        return CrashPage.of(this);
    }

    /**
     * A test case for each seed. If none has tested anything, they are errors, so that CI does not show them as passed.
     */
    public String junitXml() {
        boolean errors = exitCode() == UNTESTED;
        int incomplete = exitCode() == INCOMPLETE ? 1 : 0;
        int failedEarlier = agenda.earlier().count(Fate.FAILED) > 0 ? 1 : 0;
        Optional<String> search = searchOutcome();
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n")
                .append(Markup.fill(
                        "<testsuite name=\"crashtest {}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\">\n",
                        program,
                        seeds.size() + search.stream().count(),
                        failures().size() + failedEarlier,
                        errors ? untested() : incomplete,
                        errors ? 0 : untested()));
        for (SeedResult seed : seeds) {
            xml.append(Markup.fill(
                    "  <testcase classname=\"crashtest\" name=\"seed {}\" time=\"{}\">",
                    seed.seed(),
                    BigDecimal.valueOf(seed.took().toMillis(), 3)));
            seed.failure()
                    .ifPresent(failure -> xml.append(Markup.fill(
                            "<failure type=\"{}\" message=\"{}\">{}</failure>",
                            failure.finding().rule(),
                            failure.sentence(),
                            text(failure))));
            seed.untested()
                    .ifPresent(reason ->
                            xml.append(Markup.fill("<{} message=\"{}\"/>", errors ? "error" : "skipped", reason)));
            seed.suspicions().forEach(each -> xml.append(Markup.fill("<system-out>{}</system-out>", text(each))));
            xml.append("</testcase>\n");
        }
        search.ifPresent(outcome ->
                xml.append("  <testcase classname=\"crashtest\" name=\"search\">" + outcome + "</testcase>\n"));
        return xml.append("</testsuite>\n").toString();
    }

    /** The body of a test case for the whole search, if it was cut short or resumed. */
    private Optional<String> searchOutcome() {
        String details = String.join("", agenda.earlier().findings())
                + String.join("\n", coverageLines())
                + continuation().map(command -> "\nTo continue: " + command).orElse("");
        if (agenda.earlier().count(Fate.FAILED) > 0) {
            return Optional.of(Markup.fill("<failure message=\"{}\">{}</failure>", summary(), details));
        }
        if (exitCode() == INCOMPLETE) {
            return Optional.of(Markup.fill("<error type=\"incomplete\" message=\"{}\">{}</error>", summary(), details));
        }
        return Optional.of(Markup.fill("<system-out>{}</system-out>", details))
                .filter(_ ->
                        continuation().isPresent() || !agenda.earlier().done().isEmpty());
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
