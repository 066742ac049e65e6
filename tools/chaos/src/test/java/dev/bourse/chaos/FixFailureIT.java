package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code ./bourse chaos --only=fix-restart} as a test. */
@Tag("long")
class FixFailureIT {
    private static final Logger LOG = LoggerFactory.getLogger(FixFailureIT.class);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Timeout(600)
    void banzaiAndACppClientGetEachReportOnceThroughAKillOfEveryProcess() {
        CppSeller.impossible().ifPresent(Assumptions::abort);
        RunContext context = new RunContext(folder, Size.SHORT, 1, LOG::info);

        Verdict verdict = context.verdictOf(() -> FixScenario.restart().run(context));

        assertThat(verdict).as("the logs are in %s", folder).isEqualTo(Verdict.EXACT);
    }
}
