package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private static final NodeOptions DEFAULTS = NodeOptions.local(Path.of("node"), 0, 1, 20_000);
    private static final long START = 1_000_000;
    private static final long INTERVAL = DEFAULTS.journal().snapshotInterval().toNanos() / 1_000;

    private final SnapshotSchedule schedule = new SnapshotSchedule(DEFAULTS.journal());

    @Test
    @DisplayName("A snapshot is due after the interval, unless no command has arrived")
    void byTime() {
        schedule.restart(START, 7);

        assertThat(schedule.isDue(START + INTERVAL - 1, 8)).isFalse();
        assertThat(schedule.isDue(START + INTERVAL, 7)).isFalse();
        assertThat(schedule.isDue(START + INTERVAL, 8)).isTrue();
    }

    @Test
    @DisplayName("A long journal makes a snapshot due before the interval is over")
    void byJournalLength() {
        schedule.restart(START, 7);

        assertThat(schedule.isDue(START, 6 + SnapshotSchedule.MAX_COMMANDS)).isFalse();
        assertThat(schedule.isDue(START, 7 + SnapshotSchedule.MAX_COMMANDS)).isTrue();
    }

    @Test
    @DisplayName("With an interval of 0, no snapshot is ever due")
    void onDemandOnly() {
        SnapshotSchedule never = new SnapshotSchedule(
                DEFAULTS.withSnapshotInterval(Duration.ZERO).journal());

        assertThat(never.isDue(START, SnapshotSchedule.MAX_COMMANDS)).isFalse();
    }
}
