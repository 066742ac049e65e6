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
 */
final class Auction {
    private final BookState state;
    private final Sweep sweep;
    private final AuctionPrice clearing = new AuctionPrice();

    /** Contains the buy levels of the crossed range, highest price first. */
    private final LevelPool pool;

    private long reference;
    private boolean found;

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
            round.start(state.policy, state.sides[side.code()], volume);
        }
        return round;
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
            sweep.replenish(levels, level, order, hidden);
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
