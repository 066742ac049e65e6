package dev.bourse.exchange.sequencer;

/** Decides when the next snapshot is due: by time, by journal length or by output size. Not thread-safe. */
final class SnapshotSchedule {
    /** Keeps a restart under a minute at 43,000 orders/s, see "Restart of the core" in benchmarks.md. */
    static final long MAX_COMMANDS = 3_000_000;

    private final long intervalMicros;
    /** Outputs after the latest snapshot are never deleted, so they must fit into the retained size. */
    private final long maxOutputBytes;

    private long time;
    private long command;
    private long outputBytes;

    SnapshotSchedule(NodeOptions.JournalOptions options) {
        intervalMicros = options.snapshotInterval().toNanos() / 1_000;
        maxOutputBytes = options.retainedOutputBytes() / 2;
    }

    /** Counts from a snapshot. With a time of 0, the interval starts at the next check. */
    void restart(long micros, long commandNumber) {
        time = micros;
        command = commandNumber;
        outputBytes = 0;
    }

    void onOutputs(int bytes) {
        outputBytes += bytes;
    }

    boolean isDue(long micros, long commandNumber) {
        if (time == 0) {
            time = micros;
        }
        long commands = commandNumber - command;
        return intervalMicros > 0
                && commands > 0
                && (micros - time >= intervalMicros || commands >= MAX_COMMANDS || outputBytes > maxOutputBytes);
    }
}
