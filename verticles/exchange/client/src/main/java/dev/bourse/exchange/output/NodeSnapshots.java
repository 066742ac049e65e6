package dev.bourse.exchange.output;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.market.snapshot.VersionException;
import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the state of the exchange from the newest snapshot of all nodes. A node never purges outputs after its newest
 * snapshot, so a reader can continue from this state. The nodes only read a file for it. A new exchange has no snapshot
 * yet, so its state is computed from its journal. Blocks the calling thread.
 */
public final class NodeSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSnapshots.class);
    /** Alias and stream with which the cluster records its service's snapshots. */
    private static final String ALIAS = "alias=snapshot";

    private static final int STREAM = 106;
    private static final int JOURNAL_STREAM = 100;
    private static final int FRAGMENTS = 100;

    private final Aeron aeron;
    private final List<OutputSource> sources;
    private final long timeoutNanos;
    private final List<String> failures = new ArrayList<>();

    /** A complete snapshot of a node, and the number of the last output in it. */
    private record Found(OutputSource source, ArchiveRecording recording, long number) {}

    private NodeSnapshots(Aeron aeron, List<OutputSource> sources, long timeoutMillis) {
        this.aeron = aeron;
        this.sources = sources;
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    /**
     * Returns the state in the newest snapshot of all nodes that respond.
     *
     * @param aeron a client of the media driver, which the caller closes
     * @throws IllegalStateException if no node has a readable snapshot or journal. The message has the reason for each
     *     node
     */
    public static ExchangeState newest(Aeron aeron, List<OutputSource> sources, long timeoutMillis) {
        return new NodeSnapshots(aeron, sources, timeoutMillis).newest();
    }

    private ExchangeState newest() {
        List<Found> found = new ArrayList<>();
        int withoutSnapshot = 0;
        for (OutputSource source : sources) {
            try (AeronArchive archive = source.connect(aeron, timeoutNanos)) {
                List<ArchiveRecording> whole = ArchiveRecording.list(archive, ALIAS, STREAM).stream()
                        .filter(recording -> !recording.grows() && recording.stop() > recording.start())
                        .toList();
                int before = found.size();
                whole.forEach(recording -> find(archive, source, recording).ifPresent(found::add));
                // A recording has no state until the node has completed the snapshot in the background.
                if (found.size() == before) {
                    withoutSnapshot++;
                    failures.add(source.name() + " has no snapshot");
                }
            } catch (AeronException | IllegalStateException | SnapshotException unreadable) {
                failures.add(source.name() + ": " + unreadable.getMessage());
            }
        }
        if (withoutSnapshot > sources.size() / 2 && found.isEmpty()) {
            return fromJournal();
        }
        found.sort(Comparator.comparingLong(Found::number).reversed());
        for (Found each : found) {
            try (AeronArchive archive = each.source().connect(aeron, timeoutNanos)) {
                ExchangeState state =
                        SnapshotReplay.read(archive, each.source(), each.recording(), NodeSnapshots::load);
                LOG.info(
                        "copied the state after output {} from {}",
                        each.number(),
                        each.source().name());
                return state;
            } catch (AeronException | IllegalStateException | SnapshotException unreadable) {
                LOG.warn("cannot read a snapshot of {}", each.source().name(), unreadable);
                failures.add(each.source().name() + ": " + unreadable.getMessage());
            }
        }
        throw new IllegalStateException("no node has a readable snapshot of the exchange: " + failures);
    }

    /** Empty if the snapshot was purged, is incomplete or has an unsupported version. Others can still be used. */
    private Optional<Found> find(AeronArchive archive, OutputSource source, ArchiveRecording recording) {
        try {
            long number = SnapshotReplay.read(archive, source, recording, NodeSnapshots::numberOf);
            return Optional.of(new Found(source, recording, number));
        } catch (ArchiveException | IllegalStateException | SnapshotException | VersionException refused) {
            failures.add(source.name() + ": " + refused.getMessage());
            return Optional.empty();
        }
    }

    private ExchangeState fromJournal() {
        for (OutputSource source : sources) {
            try (AeronArchive archive = source.connect(aeron, timeoutNanos)) {
                List<ArchiveRecording> journals = ArchiveRecording.list(archive, "", JOURNAL_STREAM);
                if (!journals.isEmpty() && journals.getLast().start() == 0) {
                    return replay(archive, source, journals.getLast());
                }
                failures.add(source.name() + " does not have the beginning of the journal");
            } catch (AeronException | IllegalStateException unreadable) {
                failures.add(source.name() + ": " + unreadable.getMessage());
            }
        }
        throw new IllegalStateException("no node has a readable snapshot or journal of the exchange: " + failures);
    }

    private ExchangeState replay(AeronArchive archive, OutputSource source, ArchiveRecording journal) {
        Replayer replayer = new Replayer();
        FragmentAssembler handler =
                Replay.assembling((buffer, offset, length, header) -> replayer.apply(buffer, offset, length));
        long end = archive.getMaxRecordedPosition(journal.id());
        try (Replay replay = Replay.open(archive, source, journal.id(), 0, end)) {
            long progressAt = System.nanoTime();
            while (replay.position() < end) {
                int fragments = replay.poll(handler, FRAGMENTS);
                replayer.requireApplied();
                if (fragments > 0) {
                    progressAt = System.nanoTime();
                } else if (System.nanoTime() - progressAt > timeoutNanos) {
                    throw new IllegalStateException(
                            "the journal ended at position " + replay.position() + " of " + end);
                }
                replay.pause(fragments);
            }
        }
        return replayer.exchange().view().exchangeState();
    }

    /** Returns the second number of a state, after the version of its format. */
    public static long numberOf(SnapshotReader reader) {
        reader.version("the snapshot of the exchange", 0);
        return reader.number("output number", 0);
    }

    private static ExchangeState load(SnapshotReader reader) {
        return Replayer.stateOf(reader).view().exchangeState();
    }
}
