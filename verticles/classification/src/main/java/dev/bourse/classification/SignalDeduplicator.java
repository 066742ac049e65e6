package dev.bourse.classification;

import dev.bourse.classification.checkpoint.SignalProgress;
import dev.bourse.market.message.Signal;
import java.util.List;

/**
 * Drops signals that a previous owner has already published, and tracks up to which batch of states all signals are
 * published. An engine that starts without earlier classes has published nothing. Used by one thread.
 */
final class SignalDeduplicator {
    private final SignalProgress published;
    private final List<String> newEngines;
    private SignalProgress progress;

    /**
     * @param published the batches of states whose signals are already in the log
     * @param newEngines ids of the engines that start without earlier classes
     */
    SignalDeduplicator(SignalProgress published, List<String> newEngines) {
        this.published = published;
        this.newEngines = List.copyOf(newEngines);
        this.progress = published;
    }

    /** Returns those signals of the cheap engines for a batch of states that are not published yet. */
    List<Signal> cheap(long sequence, List<Signal> signals) {
        progress = new SignalProgress(Math.max(progress.cheap(), sequence), progress.heavy());
        return sequence > published.cheap() ? signals : ofNewEngines(signals);
    }

    /** Returns those signals of the heavy engines for a batch of states that are not published yet. */
    List<Signal> heavy(long sequence, List<Signal> signals) {
        progress = new SignalProgress(progress.cheap(), Math.max(progress.heavy(), sequence));
        return sequence > published.heavy() ? signals : ofNewEngines(signals);
    }

    /** Whether a previous owner has published the signals of the heavy engines for a batch of states. */
    boolean isRepeated(long sequence) {
        return sequence <= published.heavy();
    }

    /** The progress after the signals that were returned last are published. */
    SignalProgress progress() {
        return progress;
    }

    private List<Signal> ofNewEngines(List<Signal> signals) {
        return signals.isEmpty()
                ? signals
                : signals.stream()
                        .filter(signal -> newEngines.contains(signal.source().engine()))
                        .toList();
    }
}
