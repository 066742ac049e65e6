package dev.bourse.cli.strategy;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import java.util.Arrays;
import java.util.BitSet;

/** Tells a strategy of the trades and books of a simulated exchange. */
final class FlowObserver extends OutputObserver {
    private final SimulatedExchange exchange;
    private final StrategyDialogue dialogue;
    private final Trades signals;
    private final boolean wantsBooks;
    private final BitSet followed = new BitSet();
    private final BitSet touched = new BitSet();
    /** By instrument, the prices and quantities of the bids and of the asks that the strategy has seen. */
    private final long[][][] seen;

    private final long[] prices;
    private final long[] quantities;
    private final int[] orders;
    private long lastMatch = -1;

    /** Receives each trade of any instrument, in ticks and lots. */
    @FunctionalInterface
    interface Trades {
        void trade(int instrument, long time, long price, long quantity);
    }

    FlowObserver(SimulatedExchange exchange, StrategyDialogue dialogue, StrategyRequest request, Trades signals) {
        this.exchange = exchange;
        this.dialogue = dialogue;
        this.signals = signals;
        this.wantsBooks = request.wants("book");
        this.prices = new long[request.depth()];
        this.quantities = new long[request.depth()];
        this.orders = new int[request.depth()];
        this.seen = new long[wantsBooks ? exchange.instruments().size() + 1 : 0][4][request.depth()];
        for (int id = 1; id <= exchange.instruments().size(); id++) {
            followed.set(id, dialogue.follows(instrument(id).symbol()));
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
        signals.trade(id, outputTime(), event.price(), event.quantity());
        if (followed.get(id)) {
            touch(id);
            FlowInstrument traded = instrument(id);
            boolean buyer = event.side() == dev.bourse.exchange.protocol.Side.BUY;
            String aggressor = buyer == (event.liquidity() == Liquidity.TAKER) ? "buy" : "sell";
            dialogue.trade(
                    traded.symbol(),
                    outputTime(),
                    traded.price(event.price()),
                    traded.quantity(event.quantity()),
                    event.liquidity() == Liquidity.AUCTION ? "auction" : aggressor);
        }
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        touch(event.instrumentId());
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        touch(event.instrumentId());
    }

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

    /** Passes the books whose best levels have changed. */
    void passBooks() {
        for (int id = touched.nextSetBit(0); id >= 0; id = touched.nextSetBit(id + 1)) {
            OrderBook book = exchange.view().book(id);
            long[][] levels = seen[id];
            boolean bids = update(book, Side.BUY, levels[0], levels[1]);
            if (update(book, Side.SELL, levels[2], levels[3]) || bids) {
                StrategyEvents event = dialogue.book(instrument(id).symbol(), exchange.now());
                write(event, instrument(id), levels[0], levels[1]);
                write(event, instrument(id), levels[2], levels[3]);
                event.end();
            }
        }
        touched.clear();
    }

    private boolean update(OrderBook book, Side side, long[] seenPrices, long[] seenQuantities) {
        int levels = book.depth(side, prices, quantities, orders);
        Arrays.fill(prices, levels, prices.length, 0);
        Arrays.fill(quantities, levels, prices.length, 0);
        boolean changed = !Arrays.equals(prices, seenPrices) || !Arrays.equals(quantities, seenQuantities);
        System.arraycopy(prices, 0, seenPrices, 0, prices.length);
        System.arraycopy(quantities, 0, seenQuantities, 0, prices.length);
        return changed;
    }

    private static void write(StrategyEvents event, FlowInstrument of, long[] prices, long[] quantities) {
        event.open();
        for (int i = 0; i < prices.length && quantities[i] > 0; i++) {
            event.open().number(of.price(prices[i])).number(of.quantity(quantities[i])).end();
        }
        event.end();
    }
}
