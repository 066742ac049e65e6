package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.archive.IncompleteSnapshots;
import dev.bourse.exchange.output.ArchiveRecording;
import dev.bourse.exchange.output.OutputRecording;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.output.RecordingProbe;
import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old journal files, snapshots and outputs from a node's archive. It deletes complete files only. Not
 * thread-safe. All methods block.
 */
final class Purge {
    private static final Logger LOG = LoggerFactory.getLogger(Purge.class);

    private static final String IN_USE = "replay in progress";

    private final NodeOptions options;
    private final AeronArchive archive;

    /** A part of a recording to delete: all before a position, or everything. */
    record Deletion(long recording, long before) {
        static final long EVERYTHING = Long.MAX_VALUE;
    }

    Purge(NodeOptions options, AeronArchive archive) {
        this.options = options;
        this.archive = archive;
    }

    /** Deletes the snapshots that are no longer retained, and the journal before the oldest retained one. */
    void journal() throws IOException {
        List<RecordingLog.Entry> snapshots = new ArrayList<>();
        long journal;
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            log.entries().stream()
                    .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid)
                    .forEach(snapshots::add);
            journal = log.findLastTermRecordingId();
        }
        IncompleteSnapshots incomplete = new IncompleteSnapshots(options.directory());
        Set<Long> unusable = incomplete.recordings();
        List<Long> positions = snapshots.stream()
                .filter(entry -> entry.serviceId >= 0 && !unusable.contains(entry.recordingId))
                .map(entry -> entry.logPosition)
                .distinct()
                .sorted()
                .toList();
        if (positions.size() < options.journal().retainedSnapshots() || journal == Aeron.NULL_VALUE) {
            return;
        }
        long keepFrom = positions.get(positions.size() - options.journal().retainedSnapshots());
        purgeBefore(journal, keepFrom);
        // The log lists every snapshot that was ever taken, so asking for each would take longer from day to day.
        Set<Long> stored = ArchiveRecording.all(archive).stream()
                .map(ArchiveRecording::id)
                .collect(Collectors.toCollection(HashSet::new));
        for (RecordingLog.Entry entry : snapshots) {
            if (entry.logPosition < keepFrom && stored.remove(entry.recordingId)) {
                archive.purgeRecording(entry.recordingId);
                incomplete.remove(entry.recordingId);
            }
        }
    }

    /**
     * Finds the oldest outputs to delete if there are more than the node retains. The current recording is never
     * deleted completely. Outputs after the newest snapshot are never deleted, because new readers may start from that
     * snapshot.
     *
     * <p>This method reads the recordings, and the archive then treats them as in use for some time. So delete them
     * later.
     *
     * @param snapshotOutput number of the last output in the newest snapshot
     */
    List<Deletion> oldOutputs(long snapshotOutput) {
        List<Deletion> found = new ArrayList<>();
        List<OutputRecording> recordings = OutputRecording.list(archive);
        RecordingProbe probe = new RecordingProbe(archive, OutputSource.own());
        long kept = 0;
        long next = Long.MAX_VALUE;
        for (OutputRecording recording : recordings.reversed()) {
            long stop = recording.grows() ? archive.getRecordingPosition(recording.id()) : recording.stop();
            long free = options.journal().retainedOutputBytes() - kept;
            boolean needed = next > snapshotOutput + 1;
            if (free <= 0 && !recording.grows() && !needed) {
                found.add(new Deletion(recording.id(), Deletion.EVERYTHING));
            } else if (stop - recording.start() > free) {
                long end = needed ? probe.positionOf(recording, snapshotOutput + 1) : stop;
                found.add(new Deletion(recording.id(), Math.min(end, stop - Math.max(0, free))));
            }
            kept += stop - recording.start();
            next = recording.first();
        }
        return found;
    }

    /** Deletes recordings. Returns those that are still in use by a reader. */
    List<Deletion> delete(List<Deletion> deletions) {
        List<Deletion> left = new ArrayList<>();
        for (Deletion each : deletions) {
            try {
                if (each.before() != Deletion.EVERYTHING) {
                    purgeBefore(each.recording(), each.before());
                } else if (ArchiveRecording.find(archive, each.recording()).isPresent()) {
                    archive.purgeRecording(each.recording());
                }
            } catch (ArchiveException rejected) {
                if (!String.valueOf(rejected.getMessage()).contains(IN_USE)) {
                    throw rejected;
                }
                left.add(each);
            }
        }
        return left;
    }

    private void purgeBefore(long recordingId, long position) {
        ArchiveRecording.find(archive, recordingId).ifPresent(found -> {
            long base = AeronArchive.segmentFileBasePosition(
                    found.start(), Math.max(found.start(), position), found.termLength(), found.segmentLength());
            if (base > found.start()) {
                long files = archive.purgeSegments(recordingId, base);
                LOG.info(
                        "node {} deleted {} files of recording {} before {}", options.node(), files, recordingId, base);
            }
        });
    }
}
