package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The short form of {@code ./bourse chaos --only=exchange-...}: three nodes from their jar. */
@Tag("long")
class ExchangeFailureIT {
    private static final Logger LOG = LoggerFactory.getLogger(ExchangeFailureIT.class);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Timeout(900)
    @DisplayName("If the leader is killed during a snapshot and its successor is frozen, no order is lost or repeated,"
            + " and all nodes have the same outputs and state")
    void survivesAKillAndAFreeze() {
        RunContext context = new RunContext(folder, Size.SHORT, Long.getLong("bourse.seed", 1), LOG::info);

        ExchangeResult result = ExchangeScenario.brief().run(context);

        assertThat(result.faults()).as("the logs are in %s", folder).isEmpty();
        assertThat(context.stalls()).as("the logs are in %s", folder).isEmpty();
        assertThat(result.stalls()).containsOnlyKeys("SIGKILL of the leader", "SIGSTOP of the leader");
        assertThat(result.outputs()).isGreaterThan(result.commands());
    }
}
