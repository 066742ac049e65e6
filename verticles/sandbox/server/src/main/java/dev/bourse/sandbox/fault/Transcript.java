package dev.bourse.sandbox.fault;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The messages between one client and the venue in both directions, without credentials and market streams.
 *
 * @param entries the newest entries, in the order of their times
 * @param dropped the number of older ones
 * @param fired all faults of the present script that have fired
 * @param streamed the number of messages that all streams have had, by what they count as
 */
public record Transcript(
        List<TranscriptEntry> entries,
        long dropped,
        List<TranscriptEntry.Fired> fired,
        Map<FaultTrigger, Long> streamed) {
    static final int MAX_ENTRIES = 30_000;

    /** Collects a transcript. Not thread-safe. */
    public static final class Recorder {
        private final Deque<TranscriptEntry> entries = new ArrayDeque<>();
        private final List<TranscriptEntry.Fired> fired = new ArrayList<>();
        private final Map<FaultTrigger, Long> streamed = new EnumMap<>(FaultTrigger.class);
        private final ProgramLog log = new ProgramLog();
        private long dropped;

        /** Adds an entry, which may push the oldest one out. */
        public void add(TranscriptEntry entry) {
            if (entries.size() == MAX_ENTRIES) {
                entries.removeFirst();
                dropped++;
            }
            entries.add(entry);
            log.add(entry);
            if (entry instanceof TranscriptEntry.Fired fault) {
                fired.add(fault);
            }
        }

        /** Counts a message of a stream. */
        public void count(Set<FaultTrigger> message) {
            message.forEach(trigger -> streamed.merge(trigger, 1L, Long::sum));
        }

        /** The same entries as rows for a person. */
        public ProgramLog log() {
            return log;
        }

        /** Clears the list of fired faults. */
        public void beginScript() {
            fired.clear();
        }

        /** A copy. It is sorted, because a fault in the market is known to have fired only after its effects. */
        public Transcript transcript() {
            Comparator<TranscriptEntry> byTime = Comparator.comparingLong(TranscriptEntry::micros);
            return new Transcript(
                    entries.stream().sorted(byTime).toList(),
                    dropped,
                    fired.stream().sorted(byTime).toList(),
                    Map.copyOf(streamed));
        }
    }
}
