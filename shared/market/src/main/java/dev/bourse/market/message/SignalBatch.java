package dev.bourse.market.message;

import java.util.List;

/**
 * Signals of one partition, in the order of their ticks.
 *
 * @param header the header
 * @param signals the signals
 */
public record SignalBatch(BatchHeader header, List<Signal> signals) implements Batch {
    /** Keeps a copy of the signals. */
    public SignalBatch {
        signals = List.copyOf(signals);
    }

    @Override
    public int size() {
        return signals.size();
    }
}
