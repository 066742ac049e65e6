package dev.bourse.crashtest.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.search.SearchAgenda;
import dev.bourse.crashtest.search.SearchAgenda.Step;
import dev.bourse.crashtest.search.SearchCheckpoint;
import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.truth.AccountHistory.TrueType;
import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.ScriptedRun;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.TrialResult;
import dev.bourse.sandbox.fault.FaultKind;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class CrashReportTest {
    private static final String HOSTILE = "<script>\"&{}$1]]>";

    private final SeedResult idle = SeedResult.of(new ScriptedRun().ends(0));

    @Test
    void nothingThatAProgramPrintsBecomesMarkup() throws Exception {
        TrialResult run =
                new ScriptedRun().buys(HOSTILE).prints("\033[31m\0" + HOSTILE).ends(1);
        CrashReport report = report(SeedResult.of(run));

        assertThat(report.exitCode()).isEqualTo(CrashReport.FAILED);
        assertThat(report.html()).doesNotContain("<script").contains("&lt;script&gt;&quot;&amp;{}$1");
        assertThat(suite(report).getTextContent()).contains("| " + HOSTILE);
    }

    @Test
    void aProgramThatNeverTradesDoesNotPass() throws Exception {
        assertThat(report(idle).exitCode()).isEqualTo(CrashReport.UNTESTED);
        assertThat(suite(report(idle)).getAttribute("errors")).isEqualTo("1");
    }

    @Test
    void anIdleSeedBesideOneThatPassedIsSkipped() throws Exception {
        CrashReport report =
                report(idle, SeedResult.of(new ScriptedRun().buys("", "halt").ends(0)));

        assertThat(report.exitCode()).isZero();
        assertThat(report.coverageLines()).containsExactly("Faults injected: halt.");
        assertThat(suite(report).getAttribute("skipped")).isEqualTo("1");
    }

    @Test
    void thePageBeginsWithTheSentenceItsProofAndTheRemedyAndFoldsTheRest() {
        TrialResult run = new ScriptedRun()
                .idles(200)
                .buys("99", "lost-answer")
                .prints("ERROR no answer")
                .buys("99")
                .idles(200)
                .ends(0);

        String html = report(SeedResult.of(run)).html();
        String open = html.substring(0, html.indexOf("class=\"fold"));

        assertThat(open)
                .containsSubsequence("ACME twice.", "#201 buy 10", "ERROR no answer", "#202 buy 10", "How to fix it")
                .contains("href=\"#log-1-0\"")
                .doesNotContain("query");
        assertThat(html).contains("id=\"log-1-0\"");
    }

    @Test
    void theProofOfAForgottenOrderHasItsSuccessorButNoLaterOne() {
        TrialResult run = new ScriptedRun()
                .buys("99", "lost-answer")
                .buys("98")
                .buys("97")
                .ends(0);

        String html = report(SeedResult.of(run)).html();

        assertThat(html.substring(0, html.indexOf("class=\"fold")))
                .containsSubsequence("is still open", "#1 buy 10", "#2 buy 10")
                .doesNotContain("#3 buy 10");
    }

    @Test
    void itSaysWhatWasNotCoveredAndWhy() throws Exception {
        SearchAgenda agenda = agenda(new ScriptedRun().buys(""), SearchCheckpoint.START);
        List<SeedResult> seeds = List.of(
                result(agenda.steps().get(0), true), result(agenda.steps().get(1), false));

        CrashReport report = new CrashReport("bot", agenda, seeds, _ -> "", SearchEnd.OUT_OF_TIME, "bourse --resume");

        assertThat(String.join("\n", report.coverageLines()))
                .contains(
                        "Covered: 1 of " + agenda.plan().singles().size() + " single faults",
                        "Planned but not triggered: refusal at market buy.",
                        "Not run: " + (agenda.plan().size() - 2),
                        "Faults not yet injected: ",
                        "saves no state to recover: kill, restart.");
        assertThat(report.exitCode()).isEqualTo(CrashReport.INCOMPLETE);
        assertThat(suite(report).getAttribute("errors")).isEqualTo("1");
        assertThat(List.of(report.html(), report.junitXml()))
                .allSatisfy(text -> assertThat(text).contains("incomplete", "bourse --resume"));
    }

    @Test
    void oneSeedForEachApplicableFaultIsEnoughForAPassUnlessTheSearchIsInterrupted() {
        SearchAgenda agenda = agenda(new ScriptedRun().buys("").buys("99"), SearchCheckpoint.START);
        int kinds = FaultKind.all().size() - agenda.plan().leftOut().size();

        assertThat(passing(agenda, kinds, SearchEnd.OUT_OF_TIME).exitCode()).isZero();
        assertThat(passing(agenda, kinds, SearchEnd.INTERRUPTED).exitCode()).isEqualTo(CrashReport.INCOMPLETE);
        assertThat(passing(agenda, kinds - 1, SearchEnd.FINISHED).exitCode()).isEqualTo(CrashReport.INCOMPLETE);
    }

    @Test
    void aSearchThatResumesWithAnotherBaselineSkipsNothingAndRepeatsNothing() {
        SearchAgenda first = agenda(new ScriptedRun().buys("").buys("99"), SearchCheckpoint.START);
        SearchCheckpoint checkpoint = passing(first, 3, SearchEnd.OUT_OF_TIME).checkpoint();

        SearchAgenda second = agenda(new ScriptedRun().sells(TrueType.MARKET).buys(""), checkpoint);

        assertThat(second.steps())
                .extracting(Step::name)
                .containsAll(checkpoint.pending().stream().map(Step::name).toList())
                .contains("lost-answer at market sell", "lost-answer at limit buy")
                .doesNotContain("lost-answer at market buy")
                .doesNotHaveDuplicates();
        assertThat(second.steps()).extracting(Step::seed).doesNotHaveDuplicates();
        assertThat(passing(second, checkpoint.untried().size(), SearchEnd.OUT_OF_TIME)
                        .exitCode())
                .isZero();
    }

    @Test
    void aFindingThatStillNeedsItsControlRunNeitherFailsNorPasses() {
        TrialResult run = new ScriptedRun().buys("", "lost-answer").ends(0);
        CrashFinding storm = new CrashFinding(
                CrashFinding.Kind.STORM,
                "does not flood the venue",
                0,
                "you sent 99 orders",
                true,
                List.of(),
                List.of());
        SeedResult seed = SeedResult.withoutConfirmation(
                new TrialResult(run.trial(), run.took(), run.evidence(), List.of(storm), List.of(), run.baseline()));
        SearchAgenda agenda = SearchAgenda.repeating(seed.planned(), SearchCheckpoint.START, seed.seed(), 1);

        CrashReport report = new CrashReport("bot", agenda, List.of(seed), _ -> "", SearchEnd.OUT_OF_TIME, "");

        assertThat(report.findings()).hasSize(1);
        assertThat(report.exitCode()).isEqualTo(CrashReport.INCOMPLETE);
        assertThat(report.checkpoint().done()).isEmpty();
    }

    private static SearchAgenda agenda(ScriptedRun baseline, SearchCheckpoint earlier) {
        return SearchAgenda.of(SearchPlan.of(baseline.ends(0), RunRules.DEFAULTS), RunRules.DEFAULTS, earlier, 1, 0);
    }

    private static CrashReport passing(SearchAgenda agenda, int count, SearchEnd end) {
        List<SeedResult> seeds = agenda.steps().stream()
                .limit(count)
                .map(step -> result(step, true))
                .toList();
        return new CrashReport("bot", agenda, seeds, _ -> "", end, "");
    }

    private static SeedResult result(Step step, boolean met) {
        return new SeedResult(
                step.seed(),
                Duration.ZERO,
                true,
                step.faults(),
                met ? step.faults() : List.of(),
                Optional.empty(),
                List.of(),
                false);
    }

    private static CrashReport report(SeedResult... seeds) {
        return new CrashReport(HOSTILE, List.of(seeds), _ -> HOSTILE);
    }

    private static Element suite(CrashReport report) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(report.junitXml())))
                .getDocumentElement();
    }
}
