package dev.bourse.exchange.matching;

/** The quantity and value that an order would trade at once. {@link BookPreview} fills this reusable object. */
public final class SweepEstimate {
    /** Quantity that would trade, in lots. */
    public long quantity;
    /** Total value of the trades in ticks times lots, limited to the range of a long. */
    public long value;

    /** Price of the last trade in ticks, if there is any. */
    public long worstPrice;
    /** Whether self-trade prevention or the price band would cancel the rest of the order. */
    public boolean cancelsRest;
    /** Prices of the first levels that would trade, in ticks. */
    public final long[] prices;
    /** Quantities that would trade at these prices, in lots. */
    public final long[] quantities;
    /** Number of levels in the arrays. */
    public int levels;

    /** Creates an estimate with totals only. */
    public SweepEstimate() {
        this(0);
    }

    /** Creates an estimate that also has the first price levels. */
    public SweepEstimate(int maxLevels) {
        prices = new long[maxLevels];
        quantities = new long[maxLevels];
    }

    void addLevel(long price, long lots) {
        worstPrice = lots == 0 ? worstPrice : price;
        if (levels < prices.length && lots != 0) {
            prices[levels] = price;
            quantities[levels++] = lots;
        }
    }
}
