package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of the replay logs.
 *
 * @param keeps whether ticks and checkpoints are stored in the cluster. False without a cluster
 * @param folder {@code log.folder}: where a process stores ticks, signals, checkpoints and instruments. Empty if it
 *     begins again at each start
 * @param folders {@code log.folders}: number of directories that a cluster needs for its first start. 0 if all members
 *     must share one folder
 * @param ticksBytes maximum size of a partition's ticks. With a full log, feeds wait, drop ticks or merge them
 * @param signalsBytes size of a partition's newest signals, while no reader is behind
 */
public record LogOptions(boolean keeps, Optional<Path> folder, int folders, long ticksBytes, long signalsBytes) {
    private static final int MEGABYTE = 1 << 20;

    /** Reads {@code log.*}. */
    public static LogOptions from(Settings settings, boolean join) {
        Optional<Path> folder = settings.text(LogFolder.KEY).map(Path::of);
        return new LogOptions(
                join,
                folder,
                settings.integer("log.folders", 0, 0, 10_000),
                (long) settings.integer("log.ticks-megabytes", 4, 1, 1_024) * MEGABYTE,
                (long) settings.integer("log.signals-megabytes", 1, 1, 1_024) * MEGABYTE);
    }
}
