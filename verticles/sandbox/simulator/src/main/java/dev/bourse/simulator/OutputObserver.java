package dev.bourse.simulator;

import dev.bourse.exchange.protocol.OutputListener;

/** A listener that can begin at any output. It must not send a command while it receives an output. */
public abstract class OutputObserver implements OutputListener {
    private long number;
    private long time;

    /** An observer that expects the first output. */
    protected OutputObserver() {}

    /** Makes the observer expect the output after this one. */
    public final void beginAfter(long outputNumber) {
        number = outputNumber;
    }

    @Override
    public final long number() {
        return number;
    }

    @Override
    public final void onHeader(long outputNumber, long timeMicros) {
        number = outputNumber;
        time = timeMicros;
    }

    /** The time of the last output in microseconds since 1970. */
    protected final long outputTime() {
        return time;
    }
}
