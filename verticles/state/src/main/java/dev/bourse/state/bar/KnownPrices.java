package dev.bourse.state.bar;

/** Supplies the prices that remain after a trade was cancelled. */
@FunctionalInterface
public interface KnownPrices {
    /** Adds the known prices from one millisecond until before another. Returns whether the range is exact then. */
    boolean addTo(Ohlc range, long from, long until);
}
