package dev.bourse.binance.market;

import dev.bourse.binance.protocol.BinanceError;

/**
 * How much of a book everybody may read. Binance's clients send no API key for market data, so all of them get the same
 * depth.
 */
public enum PublishedDepth {
    /** The depth that Bourse's own API shows without an entitlement. */
    BEST_LEVELS(5),
    WHOLE_BOOK(5_000);

    private final int levels;

    PublishedDepth(int levels) {
        this.levels = levels;
    }

    /** The most levels on each side of a snapshot. */
    int levels() {
        return levels;
    }

    void require(int wanted) {
        if (wanted > levels) {
            throw BinanceError.unsupported(
                    "This market publishes only " + levels + " levels, because binance.whole-book is false");
        }
    }
}
