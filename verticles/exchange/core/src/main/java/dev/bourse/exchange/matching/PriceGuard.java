package dev.bourse.exchange.matching;

/**
 * The price band and the price collar of a book. Their widths are in basis points, and 0 means no limit. Not
 * thread-safe.
 *
 * <p>The <i>collar</i> limits the prices of single orders: how far a buy may go above the market price, and a sell
 * below it. The <i>band</i> limits the prices of trades in the continuous phase to a range around the reference price.
 *
 * <p>The first trade outside the band is prevented and starts a {@link Phase#VOLATILITY_AUCTION}. After that, such
 * trades are only prevented, until {@link #allowInterruption} is called. Auctions may trade outside the band, and have
 * no collar.
 */
public final class PriceGuard {
    private static final int FULL_BPS = 10_000;

    private final BookState state;

    int collarBps;
    int bandBps;
    long reference = OrderBook.NO_PRICE;
    long market = OrderBook.NO_PRICE;
    /** Whether the next trade outside the band starts an auction. Otherwise it is only prevented. */
    boolean interrupts = true;

    /** Lowest and highest price of the band. Without a band, these are the limits of a long. */
    long low = Long.MIN_VALUE;

    long high = Long.MAX_VALUE;

    PriceGuard(BookState state) {
        this.state = state;
    }

    /**
     * Sets the centre of the price band, and the market price until the next trade. With {@link OrderBook#NO_PRICE},
     * the next trade sets the centre. The listener is not notified.
     */
    public void setReference(long price) {
        market = price == OrderBook.NO_PRICE ? state.lastPrice : price;
        setCentre(price);
    }

    /** Sets the last price after its trade was amended. The market price follows, unless it was set since. */
    public void restateLast(long price) {
        market = market == state.lastPrice ? price : market;
        state.lastPrice = price;
    }

    /** Sets only the centre of the price band. The listener is not notified. */
    public void restateReference(long price) {
        setCentre(price);
    }

    /** Moves the centre of the price band to the market price when a new day starts, and notifies the listener. */
    public void moveReferenceToMarket() {
        if (market != OrderBook.NO_PRICE) {
            moveReference(market);
        }
    }

    /** Returns the centre of the price band, or {@link OrderBook#NO_PRICE} before the first trade. */
    public long reference() {
        return reference;
    }

    /**
     * Returns the price of the last trade, or the reference price if that was set later, or {@link OrderBook#NO_PRICE}.
     */
    public long market() {
        return market;
    }

    /** Sets the half width of the band in basis points. */
    public void setBand(int bps) {
        bandBps = bps;
        setCentre(reference);
    }

    /** Returns the half width of the band in basis points. */
    public int band() {
        return bandBps;
    }

    /** Allows the next trade outside the band to start an auction again. */
    public void allowInterruption() {
        interrupts = true;
    }

    /**
     * Returns whether a bid above the band or an offer below it is in the way of all trades. Only an auction can match
     * it.
     */
    public boolean isBlocked() {
        return ~state.sides[Side.BUY.code()].bestKey() > high || state.sides[Side.SELL.code()].bestKey() < low;
    }

    /**
     * Sets the half width of the collar in basis points. The book only applies it to orders without a limit. For orders
     * with a limit, the caller must check the price with {@link #worst}.
     */
    public void setCollar(int bps) {
        collarBps = bps;
    }

    /** Returns the half width of the collar in basis points. */
    public int collar() {
        return collarBps;
    }

    /**
     * Returns the highest price to buy at now, or the lowest to sell at, or {@link OrderBook#NO_PRICE} for any price.
     */
    public long worst(Side side) {
        return worst(side, market(side));
    }

    /**
     * Returns the worst allowed price around another market price, for example the stop price of an order that will
     * trigger there.
     */
    public long worst(Side side, long around) {
        if (collarBps == 0 || around == OrderBook.NO_PRICE) {
            return OrderBook.NO_PRICE;
        }
        return inside(side, side == Side.BUY ? above(around, collarBps) : below(around, collarBps));
    }

    /** Rounds the edge of a collar inwards to a price on the grid. */
    public long inside(Side side, long edge) {
        return side == Side.BUY ? state.grid.floor(edge) : state.grid.ceil(edge);
    }

    /** Returns the worst key of the opposite side that an order without a limit can trade with now. */
    long limit(int sideCode) {
        long worst = collarBps == 0 ? OrderBook.NO_PRICE : worst(Side.of(sideCode));
        return worst == OrderBook.NO_PRICE ? Long.MAX_VALUE : BookState.limit(BookState.key(sideCode, worst));
    }

    /** Returns whether a price is outside the band, or outside the collar around the market price. */
    boolean isFar(long price) {
        boolean collared = collarBps != 0 && market != OrderBook.NO_PRICE;
        return price < low
                || price > high
                || (collared && (price < below(market, collarBps) || price > above(market, collarBps)));
    }

    /** Returns whether a price is outside a band of twice the width. */
    boolean isVeryFar(long price) {
        boolean banded = bandBps != 0 && reference != OrderBook.NO_PRICE;
        return banded && (price < below(reference, 2 * bandBps) || price > above(reference, 2 * bandBps));
    }

    /** Updates the prices after a trade. */
    void traded(long price) {
        market = price;
        if (reference == OrderBook.NO_PRICE) {
            moveReference(price);
        }
    }

    /** Called when a trade was prevented because it is outside the band. Starts an auction if that is allowed. */
    void interrupt() {
        if (interrupts) {
            interrupts = false;
            state.changePhase(Phase.VOLATILITY_AUCTION, /* byPriceBand= */ true);
        }
    }

    /** Moves the centre of the price band. If there is a band, the listener is notified. */
    void moveReference(long price) {
        if (reference != price) {
            long before = reference;
            setCentre(price);
            if (bandBps != 0) {
                state.listener.referenceMoved(state.bookId(), before, price);
            }
        }
    }

    void setCentre(long price) {
        reference = price;
        low = lowAround(price);
        high = highAround(price);
    }

    /** Returns the lowest price of a band around another price. */
    long lowAround(long price) {
        return bandBps == 0 || price == OrderBook.NO_PRICE ? Long.MIN_VALUE : below(price, bandBps);
    }

    /** Returns the highest price of a band around another price. */
    long highAround(long price) {
        return bandBps == 0 || price == OrderBook.NO_PRICE ? Long.MAX_VALUE : above(price, bandBps);
    }

    /**
     * Returns the market price for an order. This is the price of the last trade, or the nearer quote if the spread has
     * moved away from that price. Before the first trade, it is the best quote that the order would trade with.
     */
    private long market(Side side) {
        PriceLevels buys = state.sides[Side.BUY.code()];
        PriceLevels sells = state.sides[Side.SELL.code()];
        if (state.phase != Phase.CONTINUOUS) {
            return state.collects() ? OrderBook.NO_PRICE : market;
        }
        if (market == OrderBook.NO_PRICE) {
            PriceLevels other = side == Side.BUY ? sells : buys;
            return other.best() == 0 ? market : BookState.key(side.opposite().code(), other.bestKey());
        }
        // A quote only widens the collar, so that nobody can use a quote to keep others from trading at the last price.
        if (buys.best() != 0 && market < ~buys.bestKey()) {
            return side == Side.BUY ? ~buys.bestKey() : market;
        }
        boolean offeredBelow = sells.best() != 0 && sells.bestKey() < market;
        return offeredBelow && side == Side.SELL ? sells.bestKey() : market;
    }

    private static long above(long price, int bps) {
        long far = price + distance(price, bps);
        return far < price ? Long.MAX_VALUE : far;
    }

    private static long below(long price, int bps) {
        long far = price - distance(price, bps);
        return far > price || far == OrderBook.NO_PRICE ? -Long.MAX_VALUE : far;
    }

    /** Returns the distance in ticks, rounded down. The result is exact at any price. */
    private static long distance(long price, int bps) {
        long size = Math.abs(price);
        return size / FULL_BPS * bps + size % FULL_BPS * bps / FULL_BPS;
    }
}
