package dev.bourse.files.replay;

import dev.bourse.files.DbnReader;
import dev.bourse.files.replay.ShadowBook.Execution;
import dev.bourse.files.replay.ShadowBook.Order;
import dev.bourse.files.replay.ShadowBook.Quote;
import dev.bourse.market.replay.BookEvent.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads Databento's DBN by order (mbo) or by level (mbp-1, mbp-10, tbbo), at the times at which Databento received it.
 * By order, a trade (T) is followed by the fills (F) of resting orders, and then by the changes of these orders. Status
 * records can be in the same file or in another.
 */
final class DbnEvents {
    private static final ShadowMarket.Notation NOTATION =
            new ShadowMarket.Notation("USD", DbnReader.PRICE_DECIMALS, 0, 1_000_000_000);
    private static final long TOLERANCE = 1_000_000;
    private static final Set<DbnReader.Kind> USED = EnumSet.of(
            DbnReader.Kind.ORDER, DbnReader.Kind.BEST_LEVEL, DbnReader.Kind.TEN_LEVELS, DbnReader.Kind.STATUS);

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

        /** The records since the first trade of the event, which are applied together at its end. */
        private final List<OrderRecord> held = new ArrayList<>();

        private long heldTime;
    }

    private record OrderRecord(char action, char side, long id, long price, long size, int flags) {
        boolean has(int flag) {
            return (flags & flag) != 0;
        }
    }

    DbnEvents(ShadowMarket market, DbnReader dbn) {
        this.market = market;
        this.dbn = dbn;
        this.onlyTrades = dbn.toString().endsWith("tbbo");
    }

    void read() throws IOException {
        boolean usable = false;
        try {
            while (dbn.next()) {
                if (USED.contains(dbn.kind())) {
                    usable = true;
                    apply();
                }
            }
            tradings.forEach(this::applyHeld);
        } catch (IllegalArgumentException damaged) {
            throw new IOException("record " + dbn.number() + ": " + damaged.getMessage(), damaged);
        }
        if (!usable) {
            throw new IOException(
                    "it is " + dbn + ", which contains no order book. Expected mbo, mbp-1, mbp-10, tbbo or status");
        }
    }

    private void apply() {
        String symbol = dbn.symbol();
        if (!market.wants(symbol)) {
            return;
        }
        long time = Math.floorDiv(dbn.receiveTime(), 1_000);
        if (dbn.kind() == DbnReader.Kind.STATUS) {
            status().ifPresent(status -> market.statuses.tell(symbol, time, status));
            return;
        }
        ShadowBook book = market.book(symbol, NOTATION);
        if (dbn.kind() == DbnReader.Kind.ORDER) {
            readOrder(book, tradings.computeIfAbsent(book, _ -> new Trading()), time);
        } else {
            market.at(time, TOLERANCE);
            applyLevels(book);
        }
    }

    /** Empty for an action that leaves trading as it is, such as a restriction of short sales. */
    private Optional<Status> status() {
        if (dbn.isTrading() == 'Y') {
            return Optional.of(Status.CONTINUOUS);
        }
        return switch (dbn.statusAction()) {
            // Pre-open, pre-cross, quoting, cross, rotation, new price indication.
            case 1, 2, 3, 4, 5, 6 -> Optional.of(Status.PRE_OPEN);
            case 7 -> Optional.of(Status.CONTINUOUS);
            // Halt, pause, suspend.
            case 8, 9, 10 -> Optional.of(Status.HALTED);
            // Pre-close.
            case 11 -> Optional.of(Status.PRE_OPEN).filter(_ -> dbn.isTrading() == 'N');
            // Close, post-close, not available for trading.
            case 12, 13, 15 -> Optional.of(Status.CLOSED);
            default -> Optional.empty();
        };
    }

    private void readOrder(ShadowBook book, Trading trading, long time) {
        long price = dbn.price() == DbnReader.NO_PRICE ? 0 : dbn.price();
        OrderRecord row = new OrderRecord(dbn.action(), dbn.side(), dbn.orderId(), price, dbn.size(), dbn.flags());
        if (row.has(DbnReader.TOP_OF_BOOK)) {
            throw new IllegalArgumentException(
                    "it is a top-of-book level, not an order. Use this dataset's mbp-1 schema");
        }
        if (dbn.eventTime() != trading.heldTime) {
            applyHeld(book, trading);
        }
        market.at(time, TOLERANCE);
        if (!row.has(DbnReader.SNAPSHOT)) {
            endSnapshot(book, trading);
        }
        if (row.action == 'T' || !trading.held.isEmpty()) {
            trading.held.add(row);
            trading.heldTime = dbn.eventTime();
        } else {
            change(book, trading, row);
        }
        if (row.has(DbnReader.LAST)) {
            applyHeld(book, trading);
            endSnapshot(book, trading);
            if (book.isCrossed()) {
                market.statuses.crossed(book.symbol);
            }
        }
        if (trading.filled.size() + trading.held.size() > ShadowMarket.MAX_ORDERS) {
            throw new IllegalArgumentException("the recording contains fills without the matching order cancels");
        }
    }

    /**
     * Applies an event with trades. The venue reports its cancels last, but those of orders without a fill came first:
     * they have prevented a trade of the taker with itself.
     */
    private void applyHeld(ShadowBook book, Trading trading) {
        if (trading.held.isEmpty()) {
            return;
        }
        List<OrderRecord> rows = List.copyOf(trading.held);
        trading.held.clear();
        Set<Long> involved = rows.stream()
                .filter(row -> row.action != 'C')
                .map(OrderRecord::id)
                .collect(Collectors.toSet());
        Map<Boolean, List<OrderRecord>> early = rows.stream()
                .collect(Collectors.partitioningBy(row -> row.action == 'C' && !involved.contains(row.id)));
        early.getOrDefault(true, List.of()).forEach(row -> cancel(book, trading, row));
        List<OrderRecord> others = early.getOrDefault(false, List.of());
        for (int at = 0; at < others.size(); ) {
            OrderRecord row = others.get(at++);
            int firstFill = at;
            while (row.action == 'T' && at < others.size() && others.get(at).action == 'F') {
                at++;
            }
            if (row.action == 'T') {
                trade(book, trading, row, others.subList(firstFill, at));
            } else {
                change(book, trading, row);
            }
        }
    }

    private void change(ShadowBook book, Trading trading, OrderRecord row) {
        switch (row.action) {
            case 'A', 'M' -> set(book, trading, row);
            case 'C' -> cancel(book, trading, row);
            case 'R' -> clear(book, trading, row);
            default -> {
                // N only carries flags, and a fill without a trade is followed by the change of its order.
            }
        }
    }

    /**
     * Clears the book, except for the midnight snapshot, which only repeats it. Then orders keep their queue positions,
     * and liquidity that was taken is not restored.
     */
    private void clear(ShadowBook book, Trading trading, OrderRecord row) {
        if (!row.has(DbnReader.SNAPSHOT)) {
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

    private void set(ShadowBook book, Trading trading, OrderRecord row) {
        if (row.side == 'N') {
            throw new IllegalArgumentException("the side of the order must be A or B, but is N");
        }
        trading.filled.remove(row.id);
        trading.unconfirmed.remove(row.id);
        boolean buy = row.side == 'B';
        Order order = book.find(row.id);
        boolean repeats = row.action == 'M' || row.has(DbnReader.SNAPSHOT);
        if (order != null && repeats && order.buy == buy) {
            book.modify(order, row.price, row.size);
            return;
        }
        if (order != null && repeats) {
            book.reduce(order, order.size);
        }
        if (row.size > 0) {
            book.add(row.id, buy, row.price, row.size);
        }
    }

    private void cancel(ShadowBook book, Trading trading, OrderRecord row) {
        long filled = trading.filled.getOrDefault(row.id, 0L);
        if (filled > row.size) {
            trading.filled.put(row.id, filled - row.size);
        } else {
            trading.filled.remove(row.id);
        }
        Order order = book.find(row.id);
        if (order != null && row.size > filled) {
            book.reduce(order, row.size - filled);
        } else if (order == null && filled == 0) {
            market.omit(Omission.UNKNOWN_ORDER);
        }
    }

    /**
     * Plays a trade as one taker. A fill can be larger than its order if only the peak of an iceberg is visible. An
     * aggressor that is in the book gets a fill too, which is ignored.
     */
    private void trade(ShadowBook book, Trading trading, OrderRecord trade, List<OrderRecord> fills) {
        market.statuses.traded(book.symbol, market.time());
        Map<Order, Long> sizes = new LinkedHashMap<>();
        for (OrderRecord fill : fills) {
            Order order = book.find(fill.id);
            boolean resting = order == null ? fill.side != trade.side : trade.side == (order.buy ? 'A' : 'B');
            if (trade.side == 'N' || !resting || fill.size == 0) {
                continue;
            }
            market.countVenueTrade();
            if (order != null && order.price == fill.price) {
                long size = Math.min(fill.size, order.size - sizes.getOrDefault(order, 0L));
                if (size < fill.size) {
                    market.omit(Omission.HIDDEN_TRADE);
                }
                if (size > 0) {
                    sizes.merge(order, size, Long::sum);
                    trading.filled.merge(fill.id, size, Long::sum);
                }
            }
        }
        if (sizes.isEmpty()) {
            market.omit(trade.side == 'N' ? Omission.AUCTION_TRADE : Omission.HIDDEN_TRADE);
        }
        Map<Long, List<Execution>> byPrice = new LinkedHashMap<>();
        sizes.forEach((order, size) ->
                byPrice.computeIfAbsent(order.price, _ -> new ArrayList<>()).add(new Execution(order, size)));
        byPrice.values().forEach(executions -> book.execute(executions, true));
    }

    /** A trade's record has the levels from before the trade, and the next record has those after it. */
    private void applyLevels(ShadowBook book) {
        boolean trade = dbn.action() == 'T';
        if (!trade || onlyTrades || book.orderCount() == 0) {
            showLevels(book);
        }
        if (trade) {
            market.statuses.traded(book.symbol, market.time());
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
            if ((dbn.flags() & DbnReader.LAST) != 0 && dbn.action() != 'T') {
                market.statuses.crossed(book.symbol);
            }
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
