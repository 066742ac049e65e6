package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.archive.NodeFiles;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.FolderLock;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other processes how far a node's journal is committed, and copies it to the archive if the node has one. One
 * thread may store the head while another one archives. All methods block.
 */
final class Archiver {
    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Another node may hold the lock of a shared archive for this long before that counts as a failure. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int TRIES_AT_THE_END = 40;
    private static final long PAUSE_MILLIS = 50;
    private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

    private final NodeOptions options;
    private final SequencerCounts counts;
    private final @Nullable JournalArchive archive;
    /** The head at the start. It supplies the forks, which only a restore changes. */
    private final JournalHead atStart;

    private volatile JournalHead stored;
    private long retryAt = System.nanoTime();
    private long archivedAt = System.nanoTime();
    private OptionalLong busySince = OptionalLong.empty();

    Archiver(NodeOptions options, SequencerCounts counts) {
        this.options = options;
        this.counts = counts;
        String setting = options.journal().archive();
        archive = setting.isEmpty() ? null : JournalArchive.of(setting, options.directory());
        atStart = JournalHead.ofNode(options.directory());
        stored = atStart;
    }

    /** Stores the head if it has moved. A backup reads it, to copy the journal of the running node. */
    void storeHead() {
        JournalHead head = head();
        if (head.end() > 0 && !head.equals(stored)) {
            try {
                head.store(options.directory());
                stored = head;
            } catch (IOException unwritable) {
                // The node ends by itself if its disk is full or broken.
                LOG.debug("node {} cannot store the head of its journal", options.node(), unwritable);
            }
        }
    }

    /** The service writes the position before the time, so the head includes all commands up to its time. */
    private JournalHead head() {
        long time = counts.time.get();
        long position = counts.position.get();
        return atStart.at(counts.timelines, position, time);
    }

    /** Returns whether the interval since the last update is over. */
    boolean isDue() {
        long interval = options.journal().archiveInterval().toNanos();
        return archive != null && interval > 0 && System.nanoTime() - archivedAt >= interval;
    }

    /** Archives the journal. Returns true if everything applied is now archived, or if the node has no archive. */
    synchronized boolean archive() {
        return System.nanoTime() - retryAt >= 0 && update();
    }

    /** Archives at the end of the node, also if the last attempt has failed. */
    synchronized void archiveRest() {
        storeHead();
        IdleStrategy pause = new SleepingMillisIdleStrategy(PAUSE_MILLIS);
        for (int i = 0; i < TRIES_AT_THE_END && !update() && busySince.isPresent(); i++) {
            pause.idle();
        }
    }

    private boolean update() {
        JournalHead head = head();
        if (archive == null || head.timelines().all().isEmpty()) {
            return archive == null;
        }
        try {
            noteGap(archive.add(NodeFiles.contents(options.directory(), head)));
            archivedAt = System.nanoTime();
            busySince = OptionalLong.empty();
            counts.archiveWaits = false;
            return true;
        } catch (FolderLock.InUse busy) {
            busySince = OptionalLong.of(busySince.orElse(System.nanoTime()));
            if (System.nanoTime() - busySince.getAsLong() > PATIENCE_NANOS) {
                failed(busy);
            }
        } catch (IOException | RuntimeException failure) {
            failed(failure);
        }
        return false;
    }

    /** A gap in the archive never closes, so it is reported for one day only. */
    private void noteGap(ArchiveContents archived) {
        List<ArchiveContents> stretches = archived.stretches();
        boolean recent = stretches.size() > 1
                && archived.head().time()
                                - stretches.getLast().snapshots().getFirst().time()
                        < DAY_MICROS;
        if (recent && !counts.archiveHasGap) {
            LOG.error(
                    "archive {} is missing the journal before position {}, and node {} does not have it either",
                    options.journal().archive(),
                    stretches.getLast().journal().getFirst().first(),
                    options.node());
        }
        counts.archiveHasGap = recent;
    }

    private void failed(Exception failure) {
        busySince = OptionalLong.empty();
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        retryAt = System.nanoTime() + RETRY_NANOS;
        counts.archiveWaits = true;
        SequencerCounts.add(counts.archiveFailures);
        LOG.error(
                "node {} cannot archive its journal to {} and will retain it until archiving succeeds: {}",
                options.node(),
                options.journal().archive(),
                FileFailures.message(failure));
    }
}
