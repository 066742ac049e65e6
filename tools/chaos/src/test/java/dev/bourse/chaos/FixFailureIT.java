package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./bourse chaos --only=fix-restart} as a test. */
@Tag("long")
class FixFailureIT {
    private static final int HEAP_MEGABYTES = 512;

    @TempDir
    Path folder;

    @Test
    @Timeout(600)
    void banzaiAndACppClientGetEachReportOnceThroughAKillOfEveryProcess() {
        CppSeller.impossible().ifPresent(Assumptions::abort);
        List<String> log = new ArrayList<>();

        List<String> faults = FixScenario.restart().run(HEAP_MEGABYTES, folder, log::add);

        assertThat(faults).as(String.join("\n", log)).isEmpty();
    }
}
