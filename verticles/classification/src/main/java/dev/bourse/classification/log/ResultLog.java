package dev.bourse.classification.log;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.telemetry.RotatingLog;

/** Writes the results of engines and their inputs, as lines of {@code name=value}. */
public final class ResultLog {
    private final RotatingLog log;

    /** Writes to this log. */
    public ResultLog(RotatingLog log) {
        this.log = log;
    }

    /**
     * Writes one result. {@code kind} is {@code signal} for a change of class, and {@code state} for the result of any
     * state.
     */
    public void write(String kind, Signal signal) {
        log.offer(out -> append(out, kind, signal));
    }

    static void append(StringBuilder out, String kind, Signal signal) {
        out.append(kind)
                .append(" time=")
                .append(signal.cause().time())
                .append(" symbol=")
                .append(signal.symbol())
                .append(" sequence=")
                .append(signal.cause().sequence())
                .append(" engine=")
                .append(signal.source().engine())
                .append(" version=")
                .append(signal.source().version())
                .append(" class=")
                .append(signal.signalClass())
                .append(" strength=")
                .append(signal.strength());
        for (Signal.Input input : signal.inputs()) {
            out.append(' ').append(input.name()).append('=');
            if (input.decimals() <= Decimals.MAX_DECIMALS) {
                Decimals.append(out, input.value(), input.decimals());
            } else {
                out.append(input.value()).append("e-").append(input.decimals());
            }
        }
    }
}
