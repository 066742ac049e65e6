package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.OPEN;

import java.util.Arrays;

/**
 * Calculates the clearing price of a crossed book and matches the book at that price.
 *
 * <p>{@link AuctionPrice} chooses the clearing price, which need not be the limit of an order.
 *
 * <p>The reference is the price of the last trade, or the reference price if that was set later. If neither exists, it
 * is the middle of the crossed range.
 *
 * <p>Market orders count at every price, and are matched first. With them, the price may be anywhere from the lowest to
 * the highest of all limits and the reference.
 *
 * <p>An auction has no {@link Budget}, since it must leave the book uncrossed. Its work still depends only on the
 * number of orders: after its first part, an iceberg order displays all parts at once that are certain to trade.
 */
final class Auction {
    private final BookState state;
    private final Sweep sweep;
    private final AuctionOrders orders;
    private final AuctionPrice clearing = new AuctionPrice();

    /** Contains the buy levels of the crossed range, highest price first. */
    private final LevelPool pool;

    /** For each side: the level that is being matched. */
    private final int[] matched = new int[2];

    /** For each side: the unfilled part of the quantity that this level displayed when its matching began. */
    private final long[] firstParts = new long[2];

    /** For each side: how many parts an iceberg order of this level displays after its first one. */
    private final long[] certainParts = new long[2];

    Auction(BookState state, Sweep sweep, AuctionOrders orders) {
        this.state = state;
        this.orders = orders;
        this.sweep = sweep;
        pool = state.store.levels;
    }

    /** Calculates the clearing price of the current book. */
    void price(AuctionPrice out) {
        PriceLevels buys = state.sides[Side.BUY.code()];
        PriceLevels sells = state.sides[Side.SELL.code()];
        out.clear();
        long demand = state.marketQuantity(Side.BUY.code());
        long supply = state.marketQuantity(Side.SELL.code());
        long highest = ~buys.bestKey();
        long lowest = sells.bestKey();
        if (demand != 0 || supply != 0) {
            long market = state.grid.nearest(state.guard.market);
            highest = Math.max(Math.max(highest, worstKey(sells)), market);
            lowest =
                    Math.min(Math.min(lowest, ~worstKey(buys)), market == OrderBook.NO_PRICE ? Long.MAX_VALUE : market);
        }
        if ((buys.best() == 0 && demand == 0) || (sells.best() == 0 && supply == 0) || highest < lowest) {
            return;
        }
        out.begin(reference(lowest, highest), state.grid);
        int buy = readBuys(buys, lowest);
        for (int i = 0; i < buy; i++) {
            demand += pool.buyQuantities[i];
        }
        int sell = sells.best();
        long price = lowest;
        while (true) {
            if (sell != 0 && sells.key(sell) == price) {
                supply += sells.total(sell);
                sell = sells.after(sell);
            }
            out.consider(price, price, demand, supply);
            if (buy > 0 && pool.buyPrices[buy - 1] == price) {
                demand -= pool.buyQuantities[--buy];
            }
            if (price == highest) {
                return;
            }
            long nextBuy = buy == 0 ? highest : pool.buyPrices[buy - 1];
            long next = sell == 0 ? nextBuy : Math.min(nextBuy, sells.key(sell));
            if (next - price > 1 || next - price < 0) {
                out.consider(price + 1, next - 1, demand, supply);
            }
            price = next;
        }
    }

    /** Returns whether an order is in the book of an auction, and crosses an order of the other side. */
    boolean couldFill(int order) {
        int flags = state.store.flags(order);
        int side = flags & OrderFlags.SIDE;
        if (!state.phase.collects() || (flags & (OrderFlags.WAITING | OrderFlags.PARKED)) != 0) {
            return false;
        }
        PriceLevels other = state.sides[side ^ OrderFlags.SIDE];
        long limit = BookState.limit(BookState.key(side, state.store.records[order + OrderStore.PRICE]));
        return state.marketQuantity(side ^ OrderFlags.SIDE) != 0
                || (other.best() != 0 && ((flags & OrderFlags.NO_LIMIT) != 0 || other.bestKey() <= limit));
    }

    /** Returns the key of the last level, or {@link Long#MIN_VALUE} if there is none. */
    private static long worstKey(PriceLevels levels) {
        long key = Long.MIN_VALUE;
        for (int level = levels.best(); level != 0; level = levels.after(level)) {
            key = levels.key(level);
        }
        return key;
    }

    /** Matches the crossed part of the book at the clearing price. Does nothing if the book is not crossed. */
    void uncross() {
        price(clearing);
        while (clearing.volume != 0 && orders.limitToFunds(clearing.price)) {
            price(clearing);
        }
        if (clearing.volume == 0) {
            return;
        }
        Arrays.fill(matched, 0);
        long left = clearing.volume;
        while (left > 0) {
            left -= match(clearing.price, left);
        }
        state.traded(clearing.price);
        state.guard.moveReference(clearing.price);
    }

    /**
     * Returns whether the auction would trade far from the earlier prices or, unless it is a volatility auction, leave
     * market orders unfilled.
     */
    boolean needsExtension() {
        price(clearing);
        boolean mayInterrupt =
                state.phase == Phase.CLOSED || (state.phase.collects() && state.phase != Phase.VOLATILITY_AUCTION);
        long market = Math.max(state.marketQuantity(Side.BUY.code()), state.marketQuantity(Side.SELL.code()));
        boolean far = state.phase == Phase.VOLATILITY_AUCTION
                ? state.guard.isVeryFar(clearing.price)
                : state.guard.isFar(clearing.price);
        return (mayInterrupt && market > clearing.volume) || (clearing.volume != 0 && far);
    }

    /** Returns the round of a side with its next share of the volume that is left. */
    private MatchingRound round(Side side, long volume) {
        MatchingRound round = state.store.rounds[side.code()];
        if (round.isOver()) {
            PriceLevels levels = (state.markets[side.code()].best() == 0 ? state.sides : state.markets)[side.code()];
            int level = levels.best();
            if (level != matched[side.code()]) {
                matched[side.code()] = level;
                firstParts[side.code()] = levels.displayed(level);
                certainParts[side.code()] = certainParts(levels, level, volume - levels.displayed(level));
            }
            round.start(
                    state.policy, levels, state.policy == MatchingPolicy.PRICE_TIME ? 1 : levels.count(level), volume);
        }
        return round;
    }

    /**
     * Returns the highest number of parts that every iceberg order of a level can trade within a volume, at least 1.
     */
    private long certainParts(PriceLevels levels, int level, long volume) {
        if (volume >= levels.total(level) - levels.displayed(level)) {
            return OrderRequest.MAX_QUANTITY;
        }
        long fitting = 1;
        long tooMany = 2;
        while (fit(levels, level, tooMany, volume)) {
            fitting = tooMany;
            tooMany *= 2;
        }
        while (tooMany - fitting > 1) {
            long middle = (fitting + tooMany) / 2;
            if (fit(levels, level, middle, volume)) {
                fitting = middle;
            } else {
                tooMany = middle;
            }
        }
        return fitting;
    }

    private boolean fit(PriceLevels levels, int level, long parts, long volume) {
        long left = volume;
        for (int order = levels.head(level); order != 0 && left >= 0; order = levels.behind(order)) {
            left -= nextLots(order, parts);
        }
        return left >= 0;
    }

    /** Returns the lots in the next hidden parts of an order. */
    private long nextLots(int order, long parts) {
        long hidden = state.store.hidden(order);
        long peak = state.store.peak(order);
        return hidden == 0 || parts > hidden / peak ? hidden : parts * peak;
    }

    private long match(long price, long volume) {
        OrderStore store = state.store;
        MatchingRound buyers = round(Side.BUY, volume);
        MatchingRound sellers = round(Side.SELL, volume);
        int buy = buyers.order();
        int sell = sellers.order();
        long[] records = store.records;
        long fill = Math.min(buyers.share(), sellers.share());
        state.listener.auctionMatched(
                state.view(buy, records[buy + OrderStore.PRICE], store.remaining(buy) - fill),
                state.otherView(sell, records[sell + OrderStore.PRICE], store.remaining(sell) - fill),
                price,
                fill);
        fill(buy, fill);
        fill(sell, fill);
        buyers.take(fill);
        sellers.take(fill);
        return fill;
    }

    private void fill(int order, long fill) {
        OrderStore store = state.store;
        int level = store.level(order);
        long hidden = store.hidden(order);
        int side = store.flags(order) & OrderFlags.SIDE;
        PriceLevels levels = state.queues(store.flags(order))[side];
        long parts = firstParts[side] > 0 ? certainParts[side] : 1;
        firstParts[side] -= fill;
        store.records[order + OPEN] -= fill;
        store.records[order + FILLED] += fill;
        levels.change(level, -fill, 0);
        if (store.records[order + OPEN] != 0) {
            return;
        }
        if (hidden == 0) {
            state.unlink(order, store.flags(order));
            state.release(order, store.flags(order));
        } else {
            sweep.replenish(levels, level, order, nextLots(order, parts));
        }
    }

    private long reference(long lowest, long highest) {
        return state.guard.market != OrderBook.NO_PRICE ? state.guard.market : lowest + ((highest - lowest) >>> 1);
    }

    private int readBuys(PriceLevels buys, long lowest) {
        int count = 0;
        for (int level = buys.best(); level != 0 && ~buys.key(level) >= lowest; level = buys.after(level)) {
            if (count == pool.buyPrices.length) {
                pool.buyPrices = Arrays.copyOf(pool.buyPrices, count * 2);
                pool.buyQuantities = Arrays.copyOf(pool.buyQuantities, count * 2);
            }
            pool.buyPrices[count] = ~buys.key(level);
            pool.buyQuantities[count++] = buys.total(level);
        }
        return count;
    }
}
