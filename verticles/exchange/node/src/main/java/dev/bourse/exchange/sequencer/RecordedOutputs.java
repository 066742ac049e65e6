package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.archive.EarlierOutputs;
import dev.bourse.exchange.client.RunningTime;
import dev.bourse.exchange.output.OutputRecording;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.output.RecordingProbe;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.CountersReader;

/**
 * Records this node's outputs in its own archive. Only the archive subscribes to the publication. Readers replay the
 * recording, so a slow reader cannot block the service.
 *
 * <p>After a restart the log is applied again from the last snapshot. Outputs that are already recorded are compared,
 * and skipped. Used by the service's thread only.
 */
final class RecordedOutputs implements OutputSink {
    /** Maximum time for which the archive may block the service. Then the node ends. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Stream of the archive's responses. The service's own archive client uses another one. */
    private static final int RESPONSES = 2002;

    private final Cluster cluster;
    private final long archiveId;
    private final ExclusivePublication publication;
    private final long firstNew;
    private final EarlierOutputs earlier;
    private long recorded;

    private RecordedOutputs(
            Cluster cluster, long archiveId, ExclusivePublication publication, long firstNew, EarlierOutputs earlier) {
        this.earlier = earlier;
        this.cluster = cluster;
        this.archiveId = archiveId;
        this.publication = publication;
        this.firstNew = firstNew;
        recorded = firstNew - 1;
    }

    /** Starts a recording at output {@code next}, or after the last recorded output if that is later. */
    static RecordedOutputs start(Cluster cluster, long next, NodeOptions options) {
        int termBytes = options.resources().outputTermBytes();
        // The recording continues without this session.
        try (AeronArchive archive =
                AeronArchive.connect(cluster.context().archiveContext().clone().controlResponseStreamId(RESPONSES))) {
            long first = Math.max(next, firstUnrecorded(archive));
            EarlierOutputs earlier = new EarlierOutputs(
                    options.directory(),
                    starts(archive, next, first),
                    options.journal().unverifiedUntil());
            ExclusivePublication publication = archive.addRecordedExclusivePublication(
                    OutputRecording.channel(first, termBytes), OutputRecording.STREAM);
            RecordedOutputs outputs = new RecordedOutputs(cluster, archive.archiveId(), publication, first, earlier);
            outputs.awaitConnected();
            return outputs;
        }
    }

    @Override
    public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
        long next = first + outputs;
        if (first < firstNew) {
            earlier.compare(buffer, length);
        }
        if (next < firstNew || (next == firstNew && outputs > 0)) {
            return;
        }
        long result = publication.offer(buffer, 0, length);
        if (result < 0) {
            offerAgain(result, buffer, length);
        }
        recorded = next - 1;
    }

    @Override
    public long recorded() {
        return recorded;
    }

    @Override
    public long recordedBefore() {
        return firstNew - 1;
    }

    /**
     * After a snapshot the journal before it can be deleted. Outputs that are not recorded by then could not be created
     * again.
     */
    @Override
    public void settle() {
        CountersReader counters = cluster.aeron().countersReader();
        int counter = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archiveId);
        long deadline = RunningTime.PROCESS.nanoTime() + TIMEOUT_NANOS;
        while (counter < 0 || counters.getCounterValue(counter) < publication.position()) {
            if (counter < 0 || RunningTime.PROCESS.nanoTime() - deadline > 0) {
                throw new NodeFailure("cannot record the outputs before a snapshot");
            }
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public void close() {
        publication.close();
    }

    private void offerAgain(long firstResult, DirectBuffer buffer, int length) {
        long result = firstResult;
        long deadline = RunningTime.PROCESS.nanoTime() + TIMEOUT_NANOS;
        while (result < 0) {
            if (result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION) {
                throw new NodeFailure("the output recording has stopped (" + Publication.errorString(result) + ")");
            }
            if (RunningTime.PROCESS.nanoTime() - deadline > 0) {
                throw new NodeFailure("no outputs could be recorded for " + TIMEOUT_NANOS / 1_000_000_000L + " s");
            }
            cluster.idleStrategy().idle();
            result = publication.offer(buffer, 0, length);
        }
    }

    private void awaitConnected() {
        long deadline = RunningTime.PROCESS.nanoTime() + TIMEOUT_NANOS;
        while (!publication.isConnected()) {
            if (RunningTime.PROCESS.nanoTime() - deadline > 0) {
                throw new NodeFailure("the archive did not start recording outputs");
            }
            cluster.idleStrategy().idle();
        }
    }

    /** Returns where the recorded outputs from {@code from} to before {@code until} are. */
    private static List<EarlierOutputs.Start> starts(AeronArchive archive, long from, long until) {
        List<OutputRecording> needed = new ArrayList<>();
        for (OutputRecording recording : OutputRecording.list(archive)) {
            if (from < until && !recording.isEmpty() && !recording.grows()) {
                if (recording.first() <= from) {
                    needed.clear();
                }
                needed.add(recording);
            }
        }
        RecordingProbe probe = new RecordingProbe(archive, OutputSource.own());
        return needed.stream()
                .map(recording -> new EarlierOutputs.Start(
                        recording.id(),
                        recording.first() < from ? probe.positionOf(recording, from) : recording.start()))
                .toList();
    }

    private static long firstUnrecorded(AeronArchive archive) {
        RecordingProbe probe = new RecordingProbe(archive, OutputSource.own());
        List<OutputRecording> recordings = OutputRecording.list(archive);
        long next = 1;
        for (OutputRecording recording : recordings) {
            if (!recording.isEmpty() && !recording.grows()) {
                next = Math.max(next, probe.endOf(recording));
            }
        }
        return next;
    }

    /** A failure of the service that ends the node. */
    static final class NodeFailure extends AgentTerminationException {
        private static final long serialVersionUID = 1L;

        NodeFailure(String reason) {
            super(reason);
        }
    }
}
