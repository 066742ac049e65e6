package dev.bourse.state.bar;

/** Supplies the prices that remain after a trade was cancelled. */
@FunctionalInterface
public interface KnownPrices {
    /**
     * Adds the known prices in {@code [from, until)}, in milliseconds. Returns whether the resulting range is exact.
     */
    boolean addTo(Ohlc range, long from, long until);
}
