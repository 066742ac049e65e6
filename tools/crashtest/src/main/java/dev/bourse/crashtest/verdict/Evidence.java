package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** All that is known of a run at a time, which is in microseconds on the wall clock. */
public record Evidence(
        long micros, AccountHistory history, Transcript transcript, ProgramOutput output, ProgramLife life) {

    /** How long a program may tidy up before it sleeps. */
    private static final long BEFORE_SLEEP = TimeUnit.SECONDS.toMicros(2);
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

    /** The name of the stock broker's API that the program has used, if there is one. */
    public Optional<String> broker() {
        return entries(TranscriptEntry.Requested.class)
                .map(TranscriptEntry.Requested::protocol)
                .filter(ClientProtocol::ofBroker)
                .map(ClientProtocol::api)
                .findFirst();
    }

    /** Whether the program may be unable to do its work, and is then right to give up. */
    boolean wasDeprived() {
        return met(FaultTrait.DEPRIVING)
                || (met(FaultTrait.DEPRIVING_AT_BROKER) && broker().isPresent())
                || (met(FaultTrait.ON_BALANCE) && !traded());
    }

    /** Whether it has asked for the time after a close, and then fallen silent. No jump wakes its timer. */
    boolean sleepsUntilOpen() {
        long lastRequest = last(TranscriptEntry.Requested.class);
        return transcript.fired().stream()
                .filter(fired -> fired.fault().kind().closesMarket())
                .anyMatch(close -> entries(TranscriptEntry.Requested.class)
                        .filter(asked -> asked.request().action() == ClientRequest.Action.TIME)
                        .anyMatch(asked -> asked.micros() > close.micros()
                                && lastRequest - asked.micros() < BEFORE_SLEEP
                                && micros - lastRequest > BEFORE_SLEEP));
    }

    boolean met(FaultTrait trait) {
        return faultsMet().stream().anyMatch(fault -> fault.kind().is(trait));
    }

    <T extends TranscriptEntry> Stream<T> entries(Class<T> type) {
        return transcript.entries().stream().filter(type::isInstance).map(type::cast);
    }

    /** The time of the last entry of a type, or 0. */
    long last(Class<? extends TranscriptEntry> type) {
        return entries(type).mapToLong(TranscriptEntry::micros).max().orElse(0);
    }
}
