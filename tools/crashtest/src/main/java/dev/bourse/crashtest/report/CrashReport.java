package dev.bourse.crashtest.report;

import dev.bourse.crashtest.search.SearchPlan;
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
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a crash test.
 *
 * @param program the command that was tested
 * @param seeds in the order of the plan
 * @param repeat gives the command that repeats a trial
 */
public record CrashReport(String program, SearchPlan plan, List<SeedResult> seeds, Function<Trial, String> repeat) {
    /** The exit code if the program has failed. */
    public static final int FAILED = 1;

    /** The exit code if nothing is known, because the program could not be tested. */
    public static final int UNTESTED = 2;

    private static final int LAST_LINES = 20;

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
        if (!failures().isEmpty()) {
            return FAILED;
        }
        return passed() > 0 ? 0 : UNTESTED;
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
                + failures().size() + " failed" + (untested() == 0 ? "." : ", " + untested() + " proved nothing.");
        long suspicions =
                findings().stream().filter(each -> !each.finding().certain()).count();
        return counts
                + (suspicions == 0 ? "" : " " + count(suspicions, "suspicion") + " did not count.")
                + (exitCode() == UNTESTED ? " The program has not been tested." : "");
    }

    /** Says which faults the program has met, and which not. */
    public List<String> coverageLines() {
        return new SearchCoverage(plan, seeds).lines();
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
            return orders
                    + ", so no fault of an order can be tried. If it waits for a signal, raise --duration, or give"
                    + " it a faster clock with --speed.";
        }
        return orders
                + (rehearsal.baseline().is(Lifetime.FINITE)
                        ? " and ended by itself."
                        : " and ran until it was stopped. If it is meant to finish, raise --duration.");
    }

    /** The result of a seed in a line. */
    public static String line(SeedResult seed) {
        String faults = seed.met().stream().map(CrashReport::name).collect(Collectors.joining(", "));
        String outcome = seed.untested()
                .map(reason -> " proves nothing: " + reason)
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
            notes.add("It did not show again reliably, so it depends on timing.");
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
                + (ended ? lastOutput(failure.run()).indent(2) : "")
                + "  To see it again, with the page open:\n    "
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
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n")
                .append(Markup.fill(
                        "<testsuite name=\"crashtest {}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\">\n",
                        program,
                        seeds.size(),
                        failures().size(),
                        errors ? untested() : 0,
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
        return xml.append("</testsuite>\n").toString();
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
