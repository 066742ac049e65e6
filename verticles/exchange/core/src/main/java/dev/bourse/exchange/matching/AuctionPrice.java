package dev.bourse.exchange.matching;

/**
 * Chooses the clearing price of a book, for the auction and for the indicative price of market data. Reusable object.
 *
 * <p>The highest volume wins, and then the smallest surplus. Market pressure comes next: the highest price with a
 * surplus of buyers, and the lowest with one of sellers. At last, the price nearest to the reference wins.
 */
public class AuctionPrice {
    /** Clearing price in ticks, or {@link OrderBook#NO_PRICE} if the book is not crossed. */
    public long price = OrderBook.NO_PRICE;

    /** Quantity that would trade at this price, in lots. */
    public long volume;

    /** Demand minus supply at this price, in lots. */
    public long surplus;

    private long reference;
    private TickTable grid = TickTable.EVERY_TICK;

    /** Sets the result for a book that is not crossed. */
    protected final void clear() {
        price = OrderBook.NO_PRICE;
        volume = 0;
        surplus = 0;
    }

    /** Sets the reference in ticks and the allowed prices, before the first call of {@link #consider}. */
    protected final void begin(long referencePrice, TickTable allowed) {
        grid = allowed;
        reference = grid.nearest(referencePrice);
    }

    /** Offers the next higher range of crossed prices. Demand and supply are the same in the whole range. */
    protected final void consider(long from, long to, long demand, long supply) {
        long low = grid.ceil(from);
        long high = grid.floor(to);
        if (low > high) {
            return;
        }
        long left = demand - supply;
        long traded = Math.min(demand, supply);
        boolean pressed = left != 0;
        long candidate = !pressed ? Math.clamp(reference, low, high) : left > 0 ? high : low;
        boolean better;
        if (traded != volume) {
            better = traded > volume;
        } else if (Math.abs(left) != Math.abs(surplus)) {
            better = Math.abs(left) < Math.abs(surplus);
        } else if (pressed && left == surplus) {
            better = left > 0;
        } else {
            better = Long.compareUnsigned(distance(candidate), distance(price)) < 0;
        }
        if (better) {
            price = candidate;
            volume = traded;
            surplus = left;
        }
    }

    private long distance(long from) {
        return from > reference ? from - reference : reference - from;
    }
}
