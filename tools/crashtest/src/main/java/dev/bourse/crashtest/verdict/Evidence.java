package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** All that is known of a run at a time, which is in microseconds on the wall clock. */
public record Evidence(
        long micros, AccountHistory history, Transcript transcript, ProgramOutput output, ProgramLife life) {
    /** Whether the program has reached the sandbox. The binary protocol leaves orders, but no transcript. */
    public boolean connected() {
        return transcript.entries().stream().anyMatch(entry -> !(entry instanceof Fired)) || traded();
    }

    /** Whether the core has accepted an order. */
    public boolean traded() {
        return !history.orders().isEmpty();
    }

    /** The same with a mask applied to all that the program has printed. A transcript has no keys anyway. */
    public Evidence masked(UnaryOperator<String> mask) {
        return new Evidence(micros, history, transcript, output.masked(mask), life);
    }

    /** The faults that the program has encountered, in order. */
    public List<Fault> faultsMet() {
        return transcript.fired().stream().map(Fired::fault).toList();
    }

    boolean met(Set<FaultKind> kinds) {
        return faultsMet().stream().map(Fault::kind).anyMatch(kinds::contains);
    }

    <T extends TranscriptEntry> Stream<T> entries(Class<T> type) {
        return transcript.entries().stream().filter(type::isInstance).map(type::cast);
    }

    /** The time of the last entry of a type, or 0. */
    long last(Class<? extends TranscriptEntry> type) {
        return entries(type).mapToLong(TranscriptEntry::micros).max().orElse(0);
    }
}
