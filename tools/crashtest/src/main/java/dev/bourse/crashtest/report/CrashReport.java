package dev.bourse.crashtest.report;

import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.Lifetime;
import dev.bourse.crashtest.verdict.ProgramOutput;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.FaultKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The result of a crash test.
 *
 * @param program the command that was tested
 * @param repeat gives the command that repeats a trial
 */
public record CrashReport(String program, List<SeedResult> seeds, Function<Trial, String> repeat) {
    /** The exit code if the program has failed. */
    public static final int FAILED = 1;

    /** The exit code if nothing is known, because the program could not be tested. */
    public static final int UNTESTED = 2;

    private static final int LAST_LINES = 20;

    public List<ShrunkFailure> failures() {
        return seeds.stream().flatMap(seed -> seed.failure().stream()).toList();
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
        return exitCode() == UNTESTED ? counts + " The program has not been tested." : counts;
    }

    /** How often each planned kind of fault has hit the program. */
    Map<FaultKind, Integer> coverage() {
        Map<FaultKind, Integer> met = new EnumMap<>(FaultKind.class);
        for (SeedResult seed : seeds) {
            seed.planned().forEach(fault -> met.putIfAbsent(fault.kind(), 0));
            seed.met().forEach(fault -> met.merge(fault.kind(), 1, Integer::sum));
        }
        return met;
    }

    /** Lists the faults that were exercised, and those that were not. */
    public List<String> coverageLines() {
        List<String> met = new ArrayList<>();
        List<String> missed = new ArrayList<>();
        coverage()
                .forEach((kind, times) ->
                        (times > 0 ? met : missed).add(kind.wireName() + (times > 1 ? " " + times + "x" : "")));
        String first = "Faults met: " + (met.isEmpty() ? "none" : String.join(", ", met)) + ".";
        return missed.isEmpty()
                ? List.of(first)
                : List.of(first, "Planned but never met: " + String.join(", ", missed) + ".");
    }

    /** What the run without faults has shown. */
    public static String baseline(TrialResult rehearsal) {
        if (!rehearsal.evidence().connected()) {
            String ending =
                    rehearsal.failed() ? ": " + rehearsal.findings().getLast().phrase() : "";
            return lastOutput(rehearsal) + "It never connected to the sandbox" + ending + ".";
        }
        String orders = (rehearsal.evidence().traded() ? "" : lastOutput(rehearsal)) + "It placed "
                + count(rehearsal.evidence().history().orders().size(), "order");
        if (rehearsal.failed()) {
            return orders + " and failed.";
        }
        return orders
                + (rehearsal.baseline().is(Lifetime.FINITE)
                        ? " and ended by itself."
                        : " and ran until it was stopped. If it is meant to finish, raise --duration.");
    }

    /** The result of a seed in a line. */
    public static String line(SeedResult seed) {
        String faults =
                seed.met().stream().map(fault -> fault.kind().wireName()).collect(Collectors.joining(", "));
        return seed.failure()
                .map(ShrunkFailure::sentence)
                .orElseGet(() -> "Seed " + seed.seed()
                        + seed.untested()
                                .map(reason -> " proves nothing: " + reason)
                                .orElse(faults.isEmpty() ? " passed" : " passed: " + faults)
                        + ".");
    }

    /** The details that follow the summary of a failure. */
    static List<String> notes(ShrunkFailure failure) {
        List<String> notes =
                new ArrayList<>(List.of("Expected: " + failure.finding().rule() + "."));
        failure.run().findings().stream()
                .filter(other -> !other.equals(failure.finding()))
                .forEach(other -> notes.add("Also, " + other.phrase() + "."));
        int faults = failure.run().trial().faults().size();
        if (failure.elusive()) {
            notes.add("It did not show again, so it depends on timing and could not be shrunk.");
        } else if (faults < failure.faultsAtFirst()) {
            notes.add("Shrunk from " + count(failure.faultsAtFirst(), "fault") + " to " + faults + ".");
        }
        return notes;
    }

    /** A failure for a terminal. */
    public String text(ShrunkFailure failure) {
        boolean ended =
                failure.run().findings().stream().anyMatch(finding -> finding.kind() == CrashFinding.Kind.ENDED);
        return failure.sentence() + "\n" + String.join("\n", notes(failure)).indent(2)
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
            xml.append("</testcase>\n");
        }
        return xml.append("</testsuite>\n").toString();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
