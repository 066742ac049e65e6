package dev.bourse.files.replay;

import dev.bourse.files.DbnReader;
import dev.bourse.files.replay.ShadowBook.Order;
import dev.bourse.files.replay.ShadowBook.Quote;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeSet;

/**
 * Reads Databento's DBN by order (mbo) or by level (mbp-1, mbp-10, tbbo), at the times at which Databento received it.
 * By order, a trade (T) is followed by the fills (F) of resting orders, and then by the changes of these orders.
 */
final class DbnEvents {
    private static final ShadowMarket.Notation NOTATION =
            new ShadowMarket.Notation("USD", DbnReader.PRICE_DECIMALS, 0, 1_000_000_000);
    private static final long TOLERANCE = 1_000_000;

    private final ShadowMarket market;
    private final DbnReader dbn;
    private final boolean onlyTrades;
    private final Map<ShadowBook, Trading> tradings = new LinkedHashMap<>();

    /** The event of the venue that is being read. */
    private static final class Trading {
        /**
         * For each order, the size that its fills have already removed, which the following cancel must not remove
         * again.
         */
        private final Map<Long, Long> filled = new HashMap<>();

        /** The orders in the book that the current snapshot has not repeated yet. */
        private final SequencedSet<Long> unconfirmed = new TreeSet<>();

        private char aggressor = 'N';

        /** Whether the last trade has had no fill. */
        private boolean unfilled;
    }

    DbnEvents(ShadowMarket market, DbnReader dbn) {
        this.market = market;
        this.dbn = dbn;
        this.onlyTrades = dbn.toString().endsWith("tbbo");
    }

    void read() throws IOException {
        boolean hasBook = false;
        while (dbn.next()) {
            DbnReader.Kind kind = dbn.kind();
            if (kind == DbnReader.Kind.ORDER
                    || kind == DbnReader.Kind.BEST_LEVEL
                    || kind == DbnReader.Kind.TEN_LEVELS) {
                hasBook = true;
                try {
                    apply();
                } catch (IllegalArgumentException damaged) {
                    throw new IOException("record " + dbn.number() + ": " + damaged.getMessage(), damaged);
                }
            }
        }
        if (!hasBook) {
            throw new IOException("it is " + dbn + ", and has no book. Expected mbo, mbp-1, mbp-10 or tbbo");
        }
        tradings.values().forEach(this::endTrade);
    }

    private void apply() {
        String symbol = dbn.symbol();
        if (market.wants(symbol)) {
            market.at(Math.floorDiv(dbn.receiveTime(), 1_000), TOLERANCE);
            ShadowBook book = market.book(symbol, NOTATION);
            if (dbn.kind() == DbnReader.Kind.ORDER) {
                applyOrder(book, tradings.computeIfAbsent(book, _ -> new Trading()));
            } else {
                applyLevels(book);
            }
        }
    }

    private void applyOrder(ShadowBook book, Trading trading) {
        if ((dbn.flags() & DbnReader.TOP_OF_BOOK) != 0) {
            throw new IllegalArgumentException("it is a best level and no order. Use the schema mbp-1 of this dataset");
        }
        if ((dbn.flags() & DbnReader.SNAPSHOT) == 0) {
            endSnapshot(book, trading);
        }
        switch (dbn.action()) {
            case 'A', 'M' -> set(book, trading);
            case 'C' -> cancel(book, trading);
            case 'R' -> clear(book, trading);
            case 'T' -> {
                endTrade(trading);
                trading.aggressor = dbn.side();
                trading.unfilled = true;
            }
            case 'F' -> fill(book, trading);
            default -> {
                // N only carries flags.
            }
        }
        if ((dbn.flags() & DbnReader.LAST) != 0) {
            endSnapshot(book, trading);
        }
        if (trading.filled.size() > ShadowMarket.MAX_ORDERS) {
            throw new IllegalArgumentException("the recording has fills, and no cancels of their orders");
        }
    }

    /**
     * Clears the book, except for the midnight snapshot, which only repeats it. Then orders keep their queue positions,
     * and liquidity that was taken is not restored.
     */
    private void clear(ShadowBook book, Trading trading) {
        if ((dbn.flags() & DbnReader.SNAPSHOT) == 0) {
            book.clear();
        } else {
            trading.unconfirmed.addAll(book.names());
        }
    }

    private static void endSnapshot(ShadowBook book, Trading trading) {
        while (!trading.unconfirmed.isEmpty()) {
            Order gone = book.find(trading.unconfirmed.removeFirst());
            if (gone != null) {
                book.reduce(gone, gone.size);
            }
        }
    }

    private void endTrade(Trading trading) {
        if (trading.unfilled) {
            market.omit(trading.aggressor == 'N' ? Omission.AUCTION_TRADE : Omission.HIDDEN_TRADE);
        }
        trading.unfilled = false;
    }

    private void set(ShadowBook book, Trading trading) {
        if (dbn.side() == 'N') {
            throw new IllegalArgumentException("the side of the order must be A or B, but is N");
        }
        trading.filled.remove(dbn.orderId());
        trading.unconfirmed.remove(dbn.orderId());
        boolean buy = dbn.side() == 'B';
        long price = dbn.price() == DbnReader.NO_PRICE ? 0 : dbn.price();
        Order order = book.find(dbn.orderId());
        boolean repeats = dbn.action() == 'M' || (dbn.flags() & DbnReader.SNAPSHOT) != 0;
        if (order != null && repeats && order.buy == buy) {
            book.modify(order, price, dbn.size());
            return;
        }
        if (order != null && repeats) {
            book.reduce(order, order.size);
        }
        if (dbn.size() > 0) {
            book.add(dbn.orderId(), buy, price, dbn.size());
        }
    }

    private void cancel(ShadowBook book, Trading trading) {
        long filled = trading.filled.getOrDefault(dbn.orderId(), 0L);
        if (filled > dbn.size()) {
            trading.filled.put(dbn.orderId(), filled - dbn.size());
        } else {
            trading.filled.remove(dbn.orderId());
        }
        Order order = book.find(dbn.orderId());
        if (order != null && dbn.size() > filled) {
            book.reduce(order, dbn.size() - filled);
        } else if (order == null && filled == 0) {
            market.omit(Omission.UNKNOWN_ORDER);
        }
    }

    /**
     * Applies a fill. It can be larger than its order if only the peak of an iceberg is visible. An aggressor that is
     * in the book gets a fill too, which is ignored.
     */
    private void fill(ShadowBook book, Trading trading) {
        Order order = book.find(dbn.orderId());
        if (order == null || dbn.size() == 0 || trading.aggressor != (order.buy ? 'A' : 'B')) {
            return;
        }
        if (order.price == dbn.price()) {
            long size = Math.min(dbn.size(), order.size);
            if (size < dbn.size()) {
                market.omit(Omission.HIDDEN_TRADE);
            }
            trading.unfilled = false;
            trading.filled.merge(dbn.orderId(), size, Long::sum);
            book.execute(order, size);
        }
    }

    /** A trade's record has the levels from before the trade, and the next record has those after it. */
    private void applyLevels(ShadowBook book) {
        boolean trade = dbn.action() == 'T';
        if (!trade || onlyTrades || book.orderCount() == 0) {
            showLevels(book);
        }
        if (trade && (dbn.side() == 'N' || dbn.price() == DbnReader.NO_PRICE)) {
            market.omit(Omission.HIDDEN_TRADE);
        } else if (trade) {
            book.trade(dbn.side() == 'B', dbn.price(), dbn.size());
        }
    }

    private void showLevels(ShadowBook book) {
        if (dbn.bidPrice(0) != DbnReader.NO_PRICE && dbn.bidPrice(0) >= dbn.askPrice(0)) {
            market.omit(Omission.CROSSED_LEVELS);
            return;
        }
        Map<Quote, Long> best = new LinkedHashMap<>();
        for (int level = 0; level < dbn.levels(); level++) {
            if (dbn.bidPrice(level) != DbnReader.NO_PRICE) {
                best.put(new Quote(true, dbn.bidPrice(level)), dbn.bidSize(level));
            }
            if (dbn.askPrice(level) != DbnReader.NO_PRICE) {
                best.put(new Quote(false, dbn.askPrice(level)), dbn.askSize(level));
            }
        }
        book.showBest(best, dbn.levels());
    }
}
