package dev.bourse.adapter.history.record;

import dev.bourse.exchange.state.Timelines;

/**
 * The position of the history in the exchange's outputs.
 *
 * @param number the last output
 * @param timelines the exchange's timelines up to that output
 */
public record OutputPosition(long number, Timelines timelines) {
    /** Reads a position. An empty text is the position before output 1. */
    public static OutputPosition parse(String text) {
        int slash = text.indexOf('/');
        return slash < 0
                ? new OutputPosition(0, Timelines.NONE)
                : new OutputPosition(
                        Long.parseLong(text.substring(0, slash)), Timelines.parse(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return number + "/" + timelines.text();
    }
}
