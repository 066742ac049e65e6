package dev.bourse.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code ./bourse chaos --only=exchange-...}: three nodes from their jar. */
@Tag("long")
class ExchangeFailureIT {
    private static final int HEAP_MEGABYTES = 512;
    private static final int ORDERS_A_SECOND = 1_000;

    @TempDir
    Path folder;

    @Test
    @Timeout(900)
    @DisplayName("If the leader is killed during a snapshot and its successor is frozen, no order is lost or repeated,"
            + " and all nodes have the same outputs and state")
    void survivesAKillAndAFreeze() {
        List<String> log = new ArrayList<>();

        ExchangeResult result =
                new ExchangeSuite(HEAP_MEGABYTES, folder, ORDERS_A_SECOND, 1).run(ExchangeScenario.brief(), log::add);

        assertThat(result.faults()).as(String.join("\n", log)).isEmpty();
        assertThat(result.stalls()).containsOnlyKeys("SIGKILL of the leader", "SIGSTOP of the leader");
        assertThat(result.outputs()).isGreaterThan(result.commands());
    }
}
