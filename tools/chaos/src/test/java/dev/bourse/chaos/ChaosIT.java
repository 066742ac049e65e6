package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills a process of each group while ticks arrive, and expects the results that {@code analyse} computes from the same
 * file.
 */
@Tag("long")
class ChaosIT {
    private static final Logger LOG = LoggerFactory.getLogger(ChaosIT.class);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Timeout(900)
    void killedProcessesNeitherLoseNorRepeatTicksAndSignals() throws Exception {
        RunContext context = new RunContext(folder, Size.SHORT, Long.getLong("bourse.seed", 1), LOG::info);

        ScenarioResult result = Scenario.brief().run(context);

        assertThat(result.faults()).as("the logs are in %s", folder).isEmpty();
        assertThat(context.stalls()).as("the logs are in %s", folder).isEmpty();
        assertThat(result.stalls())
                .containsOnlyKeys("SIGKILL state", "SIGKILL data", "SIGKILL classification", "SIGKILL web");
    }
}
