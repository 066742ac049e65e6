package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.platform.file.AtomicFiles;
import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Maintains a node's disk. It archives the journal regularly and after each snapshot. After a snapshot it deletes
 * journal files, snapshots and outputs that are no longer retained. It deletes no part of the journal that is not
 * archived. It also ends the node if the disk is almost full, for example because archiving failed for too long. It has
 * three threads, so that a slow archive and a slow disk together do not stop the checks.
 */
final class NodeMaintenance implements AutoCloseable {
    private static final long PERIOD_MILLIS = 500;
    private static final int RESPONSES = 2003;

    private final NodeOptions options;
    private final Keyring keys;
    private final LongSupplier snapshots;
    private final SequencerCounts counts;
    private final Archiver archiver;
    private final ErrorHandler errors;
    private final Consumer<String> end;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3, work -> {
        Thread thread = new Thread(work, "bourse-sequencer-maintenance");
        thread.setDaemon(true);
        return thread;
    });
    private long purgedAt;
    private long journalPurgedAt;
    /** Outputs that the previous check selected for deletion. A slow reader can delay the deletion of some of them. */
    private List<Purge.Deletion> due = List.of();

    /**
     * @param snapshots changes when Aeron has listed a snapshot, and when a snapshot is complete
     * @param counts has the last output in the newest snapshot, and receives the state of the archive
     */
    NodeMaintenance(
            NodeOptions options,
            Keyring keys,
            LongSupplier snapshots,
            SequencerCounts counts,
            ErrorHandler errors,
            Consumer<String> end) {
        this.options = options;
        this.keys = keys;
        this.snapshots = snapshots;
        this.counts = counts;
        archiver = new Archiver(options, counts);
        this.errors = errors;
        this.end = end;
        purgedAt = snapshots.getAsLong();
        journalPurgedAt = purgedAt;
    }

    /** @param isCopied whether another node copies from this one. Nothing is deleted then, while there is room */
    void start(BooleanSupplier isCopied) {
        repeat(this::watchDisk);
        if (options.journal().syncLevel() == 0) {
            repeat(new JournalFlusher(options.archiveDirectory(), AtomicFiles::force));
        }
        repeat(() -> {
            if (!isCopied.getAsBoolean() || !DiskSpace.hasRoom(options)) {
                clean();
            } else if (archiver.isDue()) {
                archiver.archive();
            }
        });
    }

    /** Runs a task twice a second, also after it has failed. An executor alone would silently stop a failed task. */
    void repeat(Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException | Error failed) {
                errors.onError(failed);
            }
        };
        threads.scheduleWithFixedDelay(guarded, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(5, TimeUnit.SECONDS)) {
                errors.onError(new IllegalStateException("the maintenance threads did not exit within 5 s"));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Archives the rest of the journal. Call it after the node has stopped applying commands. */
    void archiveRest() {
        archiver.archiveRest();
    }

    /**
     * Returns the last output that may be deleted. Without a readable archive, readers in this process have no other
     * source for the records that they have not written yet.
     */
    private long lastPurgeable() {
        long needed = options.journal().readsArchive() ? Long.MAX_VALUE : counts.neededOutput.getAsLong();
        return Math.min(counts.snapshotOutput(), Math.max(0, needed - 1));
    }

    private void watchDisk() {
        DiskSpace.shortage(options).ifPresent(end);
        archiver.storeHead();
    }

    private void clean() {
        long taken = snapshots.getAsLong();
        boolean snapshotIsNew = taken != journalPurgedAt;
        boolean archived = (snapshotIsNew || archiver.isDue()) && archiver.archive();
        boolean journalIsDue = snapshotIsNew && archived;
        if (!journalIsDue && taken == purgedAt && due.isEmpty()) {
            return;
        }
        try (Aeron aeron = Aeron.connect(
                        AeronContexts.client(options.driverDirectory().toString(), errors)
                                .idleStrategy(new SleepingMillisIdleStrategy(1)));
                AeronArchive archive = AeronArchive.connect(NodeContexts.archiveClient(keys)
                        .controlResponseStreamId(RESPONSES)
                        .aeron(aeron)
                        .ownsAeronClient(false)
                        .idleStrategy(new SleepingMillisIdleStrategy(1)))) {
            Purge purge = new Purge(options, archive);
            due = purge.delete(due);
            if (journalIsDue) {
                purge.journal();
                journalPurgedAt = taken;
            }
            if (taken != purgedAt) {
                due = purge.oldOutputs(lastPurgeable());
                purgedAt = taken;
            }
        } catch (IOException | AeronException | IllegalStateException failed) {
            errors.onError(failed);
        }
    }
}
