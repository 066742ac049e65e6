package dev.bourse.crashtest.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.crashtest.verdict.ScriptedRun;
import dev.bourse.crashtest.verdict.SeedResult;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.crashtest.verdict.TrialResult;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class CrashReportTest {
    private static final String HOSTILE = "<script>\"&{}$1]]>";

    private final SeedResult idle = SeedResult.of(new ScriptedRun().ends(0), Optional.empty());

    @Test
    void nothingThatAProgramPrintsBecomesMarkup() throws Exception {
        TrialResult run =
                new ScriptedRun().buys(HOSTILE).prints("\033[31m\0" + HOSTILE).ends(1);
        CrashReport report = report(SeedResult.of(run, Optional.of(ShrunkFailure.of(run, _ -> run))));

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
                report(idle, SeedResult.of(new ScriptedRun().buys("", "halt").ends(0), Optional.empty()));

        assertThat(report.exitCode()).isZero();
        assertThat(report.coverageLines()).containsExactly("Faults met: halt.");
        assertThat(suite(report).getAttribute("skipped")).isEqualTo("1");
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
