package dev.bourse.cli.backtest;

import dev.bourse.backtest.Broker;
import dev.bourse.cli.strategy.BacktestTrader;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells a trader of the trades and books of a simulated exchange. */
final class FlowObserver extends OutputObserver implements BookListener {
    private final SimulatedExchange exchange;
    private final BacktestTrader trader;
    private final Trades trades;
    private final boolean wantsBooks;
    private final BitSet followed = new BitSet();
    private final BitSet touched = new BitSet();
    /** By instrument, the prices and quantities of the bids and of the asks that the strategy has seen. */
    private final long[][][] seen;

    /** By instrument, the ids of the strategy's orders that may be in the book. */
    private final Map<Integer, Set<Long>> ownOrders = new HashMap<>();

    private final OrderImage image = new OrderImage();
    private long lastMatch = -1;

    /** Receives each trade of any instrument, in ticks and lots. */
    @FunctionalInterface
    interface Trades {
        void trade(int instrument, long time, long price, long quantity, int flags);
    }

    FlowObserver(SimulatedExchange exchange, BacktestTrader trader, Trades trades) {
        this.exchange = exchange;
        this.trader = trader;
        this.trades = trades;
        this.wantsBooks = trader.depth() > 0;
        this.seen = new long[wantsBooks ? exchange.instruments().size() + 1 : 0][4][trader.depth()];
        for (int id = 1; id <= exchange.instruments().size(); id++) {
            followed.set(id, trader.follows(instrument(id).symbol()));
        }
    }

    private FlowInstrument instrument(int id) {
        return exchange.instruments().get(id - 1);
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (event.matchId() == lastMatch) {
            return;
        }
        lastMatch = event.matchId();
        int id = event.instrumentId();
        boolean buyer = event.side() == dev.bourse.exchange.protocol.Side.BUY;
        int aggressor = buyer == (event.liquidity() == Liquidity.TAKER) ? TickFlags.BUY : TickFlags.SELL;
        boolean auction = event.liquidity() == Liquidity.AUCTION;
        trades.trade(id, outputTime(), event.price(), event.quantity(), auction ? TickFlags.TRADE : aggressor);
        if (followed.get(id)) {
            touch(id);
            FlowInstrument traded = instrument(id);
            trader.trade(
                    traded.symbol(),
                    outputTime(),
                    traded.price(event.price()),
                    traded.quantity(event.quantity()),
                    auction ? "auction" : TickFlags.aggressor(aggressor));
        }
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        if (event.accountId() == Broker.ACCOUNT && wantsBooks && followed.get(event.instrumentId())) {
            ownOrders
                    .computeIfAbsent(event.instrumentId(), _ -> new HashSet<>())
                    .add(event.orderId());
        }
        touch(event.instrumentId());
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        touch(event.instrumentId());
    }

    /** The ticks of a backtest never change. */
    @Override
    public void onTicksSet(TicksSetDecoder event) {}

    /** A crowd and a replay have no corporate actions. */
    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {}

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        touch(event.instrumentId());
    }

    private void touch(int id) {
        if (wantsBooks && followed.get(id)) {
            touched.set(id);
        }
    }

    /** Whether a book may have changed. */
    boolean hasBooks() {
        return !touched.isEmpty();
    }

    /** Passes the books whose best levels have changed, without the strategy's own orders. */
    void passBooks() {
        for (int id = touched.nextSetBit(0); id >= 0; id = touched.nextSetBit(id + 1)) {
            OrderBook book = exchange.view().book(id);
            long[][] levels = seen[id];
            Set<Long> own = ownOrders.computeIfAbsent(id, _ -> new HashSet<>());
            own.removeIf(order -> !book.find(order, image));
            boolean bids = update(book, own, Side.BUY, levels[0], levels[1]);
            if (update(book, own, Side.SELL, levels[2], levels[3]) || bids) {
                FlowInstrument of = instrument(id);
                trader.book(
                        of.symbol(), exchange.now(), side(of, levels[0], levels[1]), side(of, levels[2], levels[3]));
            }
        }
        touched.clear();
    }

    private boolean update(OrderBook book, Set<Long> own, Side side, long[] seenPrices, long[] seenQuantities) {
        // Each own order can take up a level.
        long[] prices = new long[seenPrices.length + own.size()];
        long[] quantities = new long[prices.length];
        int levels = book.depth(side, prices, quantities, new int[prices.length]);
        for (long order : own) {
            if (book.find(order, image) && image.side == side && image.type == OrderType.LIMIT && !image.parked) {
                for (int level = 0; level < levels; level++) {
                    quantities[level] -= prices[level] == image.price ? image.displayed : 0;
                }
            }
        }
        boolean changed = false;
        for (int level = 0, shown = 0; shown < seenPrices.length; level++) {
            if (level >= levels || quantities[level] > 0) {
                long price = level < levels ? prices[level] : 0;
                long quantity = level < levels ? quantities[level] : 0;
                changed |= price != seenPrices[shown] || quantity != seenQuantities[shown];
                seenPrices[shown] = price;
                seenQuantities[shown++] = quantity;
            }
        }
        return changed;
    }

    private static List<BigDecimal> side(FlowInstrument of, long[] prices, long[] quantities) {
        List<BigDecimal> side = new ArrayList<>(2 * prices.length);
        for (int i = 0; i < prices.length && quantities[i] > 0; i++) {
            side.add(of.price(prices[i]));
            side.add(of.quantity(quantities[i]));
        }
        return side;
    }
}
