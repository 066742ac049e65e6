package dev.bourse.market.message;

import org.jspecify.annotations.Nullable;

/** The price at which a signal occurred, which is the engine's input {@value #INPUT}. */
public final class SignalPrice {
    public static final String INPUT = "last";

    private SignalPrice() {}

    /** The input with the price, null if the engine did not use it. */
    public static Signal.@Nullable Input of(Signal signal) {
        for (Signal.Input input : signal.inputs()) {
            if (input.name().equals(INPUT)) {
                return input;
            }
        }
        return null;
    }
}
