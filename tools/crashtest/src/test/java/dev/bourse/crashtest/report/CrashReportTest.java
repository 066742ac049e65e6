package dev.bourse.crashtest.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.search.SearchPlan;
import dev.bourse.crashtest.verdict.RunRules;
import dev.bourse.crashtest.verdict.ScriptedRun;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.TrialResult;
import java.io.StringReader;
import java.util.List;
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
        assertThat(report.coverageLines()).containsExactly("Faults met: halt.");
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
                .containsSubsequence(
                        "ACME twice.", "#201 buy 10", "ERROR no answer", "#202 buy 10", "a correct program")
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
    void itSaysWhatWasNotCoveredAndWhy() {
        SearchPlan plan = SearchPlan.of(new ScriptedRun().buys("").ends(0), RunRules.DEFAULTS);
        List<SeedResult> seeds =
                List.of(SeedResult.of(new ScriptedRun().buys("", "lost-answer").ends(0)), idle);

        assertThat(String.join("\n", new CrashReport("bot", plan, seeds, _ -> "").coverageLines()))
                .contains(
                        "Covered: 1 of " + plan.singles().size() + " single faults",
                        "Planned but not met: refusal at market buy.",
                        "Not reached: " + (plan.size() - 2),
                        "a second start is a new job: kill, restart.");
    }

    private static CrashReport report(SeedResult... seeds) {
        return new CrashReport(HOSTILE, SearchPlan.NONE, List.of(seeds), _ -> HOSTILE);
    }

    private static Element suite(CrashReport report) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(report.junitXml())))
                .getDocumentElement();
    }
}
