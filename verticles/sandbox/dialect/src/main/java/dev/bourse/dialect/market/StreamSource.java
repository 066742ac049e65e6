package dev.bourse.dialect.market;

import java.util.List;

/** Finds the events of a market stream. It remembers what it has published, and runs on the market's thread. */
public interface StreamSource {
    /**
     * Returns the events since the last call, as JSON values.
     *
     * @param now the market's time in microseconds
     */
    List<?> poll(PublicMarket market, long now);

    /** Called on any thread when the last subscriber has left. */
    default void close() {}
}
