package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.archive.ArchiveContents.Term;
import dev.bourse.exchange.archive.NodeFiles.Segment;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.agrona.BitUtil;

/**
 * Writes the directory of a node: a snapshot, the journal after it, and the lists by which Aeron finds them. At its
 * start, the node replays that journal and so makes its outputs again. The same directory suits any node of a cluster.
 * Blocks.
 */
public final class RestoredNode {
    private static final int JOURNAL = 0;
    private static final int SEGMENT_BYTES = 64 << 20;
    private static final int SNAPSHOT_TERM_BYTES = 4 << 20;
    private static final int MIN_MTU = 1_408;

    private static final int STATE_STREAM = 106;
    private static final int CLUSTER_STREAM = 107;

    private final Destination.Folder directory;
    private final List<CatalogEntry> recordings = new ArrayList<>();

    private RestoredNode(Path directory) {
        this.directory = new Destination.Folder(directory);
    }

    /**
     * Writes a node's files into a directory that has none.
     *
     * @param contents a journal, of which the node gets the last stretch without a gap
     * @param outputsSince time in microseconds from which the node shall have the outputs, if the journal allows it
     */
    public static void restore(ArchiveContents contents, long outputsSince, Path directory) throws IOException {
        if (ArchiveContents.isNode(directory)) {
            throw new IOException(directory + " already contains a journal, choose another directory");
        }
        List<ArchiveContents> stretches = contents.stretches();
        if (stretches.isEmpty()) {
            throw new IOException(contents.name() + " has neither the beginning of the journal nor a snapshot");
        }
        ArchiveContents last = stretches.getLast();
        List<Snapshot> starts = last.replayable().starts(outputsSince);
        new RestoredNode(directory).write(last, starts.isEmpty() ? Optional.empty() : Optional.of(starts.getLast()));
    }

    private void write(ArchiveContents contents, Optional<Snapshot> start) throws IOException {
        long from = start.map(Snapshot::position).orElse(0L);
        int termLength = contents.geometry().termLength();
        // A node's journal begins with a whole term, as it does after the node has deleted old files.
        long first = Math.max(contents.journal().getFirst().first(), from - from % termLength);
        List<Segment> journal = contents.journal().stream()
                .map(part -> part.between(first, Long.MAX_VALUE))
                .filter(part -> part.first() < part.end())
                .toList();
        List<Term> terms = terms(contents.journal(), from, start.map(Snapshot::term));
        long end = contents.journal().getLast().end();
        int segmentLength = Math.max(SEGMENT_BYTES, termLength);
        add(
                journal,
                CatalogEntry.of(JOURNAL, first, end, contents.geometry(), segmentLength, CatalogEntry.JOURNAL_STREAM));
        if (start.isPresent()) {
            addSnapshot(start.get().files(), STATE_STREAM);
            addSnapshot(start.get().cluster(), CLUSTER_STREAM);
        }
        new Catalog(recordings, Set.of(), recordings.size()).write(directory.file(NodeFiles.CATALOG));
        contents.head().storeOrigin(directory.path());
        contents.head().store(directory.path());
        writeLog(terms, start, contents.head().time());
    }

    /** Returns the terms from a position on, with an empty one for each election that had no winner. */
    private static List<Term> terms(List<Segment> journal, long from, Optional<Term> first) throws IOException {
        List<Term> terms = new ArrayList<>(first.stream().toList());
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        NewLeadershipTermEventDecoder event = new NewLeadershipTermEventDecoder();
        try (RecordedMessages messages = new RecordedMessages(journal, from)) {
            while (messages.next()) {
                if (header.wrap(messages.message(), 0).templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
                    event.wrapAndApplyHeader(messages.message(), 0, header);
                    for (long id = terms.isEmpty() ? 0 : terms.getLast().id() + 1;
                            id <= event.leadershipTermId();
                            id++) {
                        terms.add(new Term(id, event.termBaseLogPosition()));
                    }
                }
            }
        }
        return terms;
    }

    /** The archive does not store a snapshot's term length and MTU, so they are derived from its fragments. */
    private void addSnapshot(List<Segment> parts, int stream) throws IOException {
        long length = parts.getLast().end();
        CatalogEntry.Geometry seen = RecordedMessages.check(parts);
        int termLength = seen.termLength() > 0
                ? seen.termLength()
                : Math.max(SNAPSHOT_TERM_BYTES, BitUtil.findNextPositivePowerOfTwo((int) length));
        CatalogEntry.Geometry geometry =
                new CatalogEntry.Geometry(termLength, Math.max(MIN_MTU, seen.mtu()), seen.initialTerm());
        int segmentLength = Math.max(SEGMENT_BYTES, termLength);
        add(parts, CatalogEntry.of(recordings.size(), 0, length, geometry, segmentLength, stream));
    }

    private void add(List<Segment> parts, CatalogEntry recording) throws IOException {
        int length = recording.segmentLength();
        long start = recording.start();
        for (long base = recording.segment(start); base < recording.stop(); base += length) {
            long fileBase = base;
            directory.store(NodeFiles.RECORDINGS + "/" + recordings.size() + "-" + base + ".rec", file -> {
                // The rest of the file stays a hole.
                file.write(ByteBuffer.allocate(1), length - 1L);
                for (Segment part : parts) {
                    Segment inside = part.between(fileBase, fileBase + length);
                    if (inside.first() < inside.end()) {
                        Destination.parts(List.of(inside)).writeTo(file.position(inside.first() - fileBase));
                    }
                }
            });
        }
        recordings.add(recording);
    }

    private void writeLog(List<Term> terms, Optional<Snapshot> start, long time) throws IOException {
        Path cluster = Objects.requireNonNull(directory.file(NodeFiles.LOG).getParent());
        try (RecordingLog log = new RecordingLog(cluster.toFile(), true)) {
            terms.forEach(term -> log.appendTerm(JOURNAL, term.id(), term.base(), time));
            start.ifPresent(snapshot -> {
                Term term = snapshot.term();
                long position = snapshot.position();
                log.appendSnapshot(1, term.id(), term.base(), position, snapshot.time(), NodeFiles.SERVICE);
                log.appendSnapshot(
                        2, term.id(), term.base(), position, snapshot.time(), ConsensusModule.Configuration.SERVICE_ID);
            });
            log.force(2);
        }
    }
}
