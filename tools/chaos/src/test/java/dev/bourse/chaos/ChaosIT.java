package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.GroupJars;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The short form of the failure suite. It kills a process of each group while ticks arrive, and expects the results
 * that {@code analyse} computes from the same file.
 */
class ChaosIT {
    private static final Logger LOG = LoggerFactory.getLogger(ChaosIT.class);
    private static final TickFile TICKS = new TickFile(64, 10_000, 20, 20_261_122);

    @TempDir
    private static Path folder;

    @Test
    void killedProcessesNeitherLoseNorRepeatTicksAndSignals() {
        GroupCommands groupCommands = GroupCommands.of(384);
        ScenarioRun.GROUPS.forEach(group ->
                Assumptions.assumeTrue(GroupJars.find(group).isPresent(), "the fat jar of " + group + " is missing"));
        List<String> log = Collections.synchronizedList(new ArrayList<>());

        ScenarioResult result =
                new Suite(groupCommands, TICKS, folder, log::add).prepare().run(Scenario.brief());

        assertThat(result.faults()).as("%s", log).isEmpty();
        assertThat(result.stalls())
                .containsOnlyKeys("SIGKILL state", "SIGKILL data", "SIGKILL classification", "SIGKILL web");
        // The durations depend on the load of the machine, so they are only logged.
        Suite.table(List.of(result)).forEach(LOG::info);
    }
}
