package dev.bourse.exchange.follow;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings for the snapshots of a model.
 *
 * @param folder {@code GROUP.snapshot-folder}: the folder of the snapshots, not shared with other processes
 * @param interval {@code GROUP.snapshot-interval}: time between two snapshots; 0 takes none
 * @param outputs a snapshot is taken earlier after this number of outputs
 */
public record SnapshotOptions(Path folder, Duration interval, long outputs) {
    private static final long OUTPUTS = 5_000_000;

    /**
     * Reads the options of a group. Invalid values are reported as faults of the settings.
     *
     * @param folder the folder, which the group has read
     */
    public static SnapshotOptions from(Settings settings, String group, Path folder) {
        return new SnapshotOptions(
                folder,
                settings.duration(
                        group + ".snapshot-interval", Duration.ofMinutes(5), Duration.ZERO, Duration.ofDays(7)),
                OUTPUTS);
    }

    /** Returns options with which snapshots are neither taken nor read. */
    public static SnapshotOptions none() {
        return new SnapshotOptions(Path.of(""), Duration.ZERO, Long.MAX_VALUE);
    }

    /** Returns whether snapshots are taken. */
    public boolean areTaken() {
        return !interval.isZero();
    }
}
