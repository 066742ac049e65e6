package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The contents of a node, according to its catalog and recording log. It includes a journal and at least one term.
 *
 * @param entries terms and snapshots
 * @param recordings all recordings with their present ends, in the order of their ids
 * @param vote the highest term in which the node has voted, or -1
 */
record Inventory(List<RecordingLogEntry> entries, List<CatalogEntry> recordings, long vote) {

    /** The end of a journal. Raft compares journals in this order. */
    record End(long term, long position) implements Comparable<End> {
        @Override
        public int compareTo(End other) {
            return term == other.term ? Long.compare(position, other.position) : Long.compare(term, other.term);
        }
    }

    /** The two parts of a snapshot: the state of the exchange, and that of the consensus module. */
    record Snapshot(RecordingLogEntry service, RecordingLogEntry consensus) {
        long position() {
            return consensus.position();
        }

        List<RecordingLogEntry> parts() {
            return List.of(service, consensus);
        }
    }

    List<RecordingLogEntry> terms() {
        return entries.stream()
                .filter(RecordingLogEntry::isTerm)
                .sorted(Comparator.comparingLong(RecordingLogEntry::term))
                .toList();
    }

    CatalogEntry journal() {
        return recording(terms().getLast().recording()).orElseThrow();
    }

    End end() {
        return new End(terms().getLast().term(), journal().stop());
    }

    Optional<CatalogEntry> recording(long id) {
        return recordings.stream().filter(each -> each.id() == id).findFirst();
    }

    /** Returns the recordings of outputs, oldest first. */
    List<CatalogEntry> outputs() {
        return recordings.stream().filter(CatalogEntry::isOutputs).toList();
    }

    /** Returns the snapshots that have both parts and the journal after them, oldest first. */
    List<Snapshot> snapshots() {
        CatalogEntry journal = journal();
        Map<Long, RecordingLogEntry> services = new HashMap<>();
        Map<Long, RecordingLogEntry> consensus = new TreeMap<>();
        for (RecordingLogEntry entry : entries) {
            if (entry.isSnapshot()
                    && entry.position() >= journal.start()
                    && entry.position() <= journal.stop()
                    && recording(entry.recording()).isPresent()) {
                (entry.service() < 0 ? consensus : services).put(entry.position(), entry);
            }
        }
        List<Snapshot> snapshots = new ArrayList<>();
        consensus.forEach((position, entry) -> Optional.ofNullable(services.get(position))
                .ifPresent(service -> snapshots.add(new Snapshot(service, entry))));
        return snapshots;
    }

    /** Returns this inventory without the entries of snapshots that were deleted, which no other node needs. */
    Inventory current() {
        List<RecordingLogEntry> kept = new ArrayList<>(terms());
        snapshots().forEach(snapshot -> kept.addAll(snapshot.parts()));
        return new Inventory(kept, recordings, vote);
    }

    /**
     * Returns the position up to which two journals are the same. If both have a message of the same leader at the same
     * position, Raft ensures that they agree up to there.
     */
    long agreed(Inventory other) {
        Map<Long, Span> theirs = other.spans();
        long agreed = 0;
        for (Map.Entry<Long, Span> each : spans().entrySet()) {
            Span same = theirs.get(each.getKey());
            if (same != null && same.from() == each.getValue().from()) {
                agreed = Math.max(agreed, Math.min(same.to(), each.getValue().to()));
            }
        }
        return agreed;
    }

    private record Span(long from, long to) {}

    /** Returns the part of the journal that each leader wrote, by term. Terms without a message are left out. */
    private Map<Long, Span> spans() {
        Map<Long, Span> spans = new HashMap<>();
        long end = journal().stop();
        for (RecordingLogEntry term : terms().reversed()) {
            if (term.base() < end) {
                spans.put(term.term(), new Span(term.base(), end));
                end = term.base();
            }
        }
        return spans;
    }
}
