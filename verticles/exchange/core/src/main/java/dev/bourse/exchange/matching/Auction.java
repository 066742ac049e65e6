package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.OPEN;

import java.util.Arrays;

/**
 * Calculates the clearing price of a crossed book and matches the book at that price.
 *
 * <p>The clearing price is the price with the highest volume, then with the lowest imbalance, then nearest to the
 * reference. No two prices are equal in all three. The clearing price need not be the limit of an order.
 *
 * <p>The reference is the price of the last trade, or the reference price if that was set later. If neither exists, it
 * is the middle of the crossed range.
 *
 * <p>An auction has no {@link Budget}, since it must leave the book uncrossed. Its work still depends only on the
 * number of orders: after its first part, an iceberg order displays all parts at once that are certain to trade.
 */
final class Auction {
    private final BookState state;
    private final Sweep sweep;
    private final AuctionPrice clearing = new AuctionPrice();

    /** Contains the buy levels of the crossed range, highest price first. */
    private final LevelPool pool;

    private long reference;
    private boolean found;

    /** For each side: the level that is being matched. */
    private final int[] matched = new int[2];

    /** For each side: what is left of the quantity that this level displayed at first. */
    private final long[] firstParts = new long[2];

    /** For each side: how many parts an iceberg order of this level displays after its first one. */
    private final long[] certainParts = new long[2];

    Auction(BookState state, Sweep sweep) {
        this.state = state;
        this.sweep = sweep;
        pool = state.store.levels;
    }

    /** Calculates the clearing price of the current book. */
    void price(AuctionPrice out) {
        PriceLevels buys = state.sides[Side.BUY.code()];
        PriceLevels sells = state.sides[Side.SELL.code()];
        out.price = OrderBook.NO_PRICE;
        out.volume = 0;
        out.surplus = 0;
        long highest = ~buys.bestKey();
        long lowest = sells.bestKey();
        if (buys.best() == 0 || sells.best() == 0 || highest < lowest) {
            return;
        }
        reference = reference(lowest, highest);
        found = false;
        int buy = readBuys(buys, lowest);
        long demand = 0;
        for (int i = 0; i < buy; i++) {
            demand += pool.buyQuantities[i];
        }
        long supply = 0;
        int sell = sells.best();
        long price = lowest;
        while (true) {
            if (sell != 0 && sells.key(sell) == price) {
                supply += sells.total(sell);
                sell = sells.after(sell);
            }
            consider(out, price, price, demand, supply);
            if (buy > 0 && pool.buyPrices[buy - 1] == price) {
                demand -= pool.buyQuantities[--buy];
            }
            if (buy == 0) {
                return;
            }
            long next = sell == 0 ? pool.buyPrices[buy - 1] : Math.min(pool.buyPrices[buy - 1], sells.key(sell));
            if (next - price > 1 || next - price < 0) {
                consider(out, price + 1, next - 1, demand, supply);
            }
            price = next;
        }
    }

    /** Matches the crossed part of the book at the clearing price. Does nothing if the book is not crossed. */
    void uncross() {
        price(clearing);
        if (clearing.volume == 0) {
            return;
        }
        PriceLevels buys = state.sides[Side.BUY.code()];
        PriceLevels sells = state.sides[Side.SELL.code()];
        Arrays.fill(matched, 0);
        long left = clearing.volume;
        while (left > 0) {
            left -= match(buys, sells, clearing.price, left);
        }
        state.traded(clearing.price);
        state.guard.moveReference(clearing.price);
    }

    /** Returns the round of a side with its next share of the volume that is left. */
    private MatchingRound round(Side side, long volume) {
        MatchingRound round = state.store.rounds[side.code()];
        if (round.isOver()) {
            PriceLevels levels = state.sides[side.code()];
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

    /** Returns the most parts that all iceberg orders of a level can trade within a volume, at least 1. */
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

    private long match(PriceLevels buys, PriceLevels sells, long price, long volume) {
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
        fill(buys, buy, fill);
        fill(sells, sell, fill);
        buyers.take(fill);
        sellers.take(fill);
        return fill;
    }

    private void fill(PriceLevels levels, int order, long fill) {
        OrderStore store = state.store;
        int level = store.level(order);
        long hidden = store.hidden(order);
        int side = store.flags(order) & OrderFlags.SIDE;
        long parts = firstParts[side] > 0 ? certainParts[side] : 1;
        firstParts[side] -= fill;
        store.records[order + OPEN] -= fill;
        store.records[order + FILLED] += fill;
        levels.change(level, -fill, 0);
        if (store.records[order + OPEN] != 0) {
            return;
        }
        if (hidden == 0) {
            levels.unlink(order, level, 0, 0);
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

    /**
     * Compares the best price of a range with the best price so far. Demand and supply are the same in the whole range.
     */
    private void consider(AuctionPrice out, long low, long high, long demand, long supply) {
        long price = Math.clamp(reference, low, high);
        long volume = Math.min(demand, supply);
        long imbalance = Math.abs(demand - supply);
        boolean better = !found || volume > out.volume;
        if (found && volume == out.volume) {
            long best = Math.abs(out.surplus);
            int nearer = Long.compareUnsigned(distance(out.price), distance(price));
            better = imbalance < best || (imbalance == best && nearer > 0);
        }
        if (better) {
            found = true;
            out.price = price;
            out.volume = volume;
            out.surplus = demand - supply;
        }
    }

    private long distance(long price) {
        return price > reference ? price - reference : reference - price;
    }
}
