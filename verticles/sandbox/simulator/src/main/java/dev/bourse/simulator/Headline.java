package dev.bourse.simulator;

import java.util.List;

/**
 * A piece of news in a simulated market.
 *
 * @param time microseconds since 1970
 * @param symbols the instruments that it is about, none if it is about the whole market
 */
public record Headline(long time, List<String> symbols, String text) {
    /** Copies the list. */
    public Headline {
        symbols = List.copyOf(symbols);
    }
}
