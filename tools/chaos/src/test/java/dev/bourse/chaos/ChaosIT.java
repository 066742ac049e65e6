package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The short form of the failure suite. It kills a process of each group while ticks arrive, and expects the results
 * that {@code analyse} computes from the same file.
 */
@Tag("long")
class ChaosIT {
    private static final int HEAP_MEGABYTES = 384;
    private static final Logger LOG = LoggerFactory.getLogger(ChaosIT.class);
    private static final TickFile TICKS = new TickFile(64, 10_000, 20, 20_261_122);

    @TempDir
    private static Path folder;

    @Test
    void killedProcessesNeitherLoseNorRepeatTicksAndSignals() {
        List<String> log = Collections.synchronizedList(new ArrayList<>());

        ScenarioResult result =
                new Suite(HEAP_MEGABYTES, TICKS, folder, log::add).prepare().run(Scenario.brief());

        assertThat(result.faults()).as("%s", log).isEmpty();
        assertThat(result.stalls())
                .containsOnlyKeys("SIGKILL state", "SIGKILL data", "SIGKILL classification", "SIGKILL web");
        // The durations depend on the load of the machine, so they are only logged.
        Suite.table(List.of(result)).forEach(LOG::info);
    }
}
