package dev.bourse.files.replay;

import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.BookEvent.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The book of one instrument as its venue had it, in the units of its file. Each change becomes a {@link BookEvent}.
 *
 * <p>A recorded book can be crossed, as before an auction. Its orders did not trade, so an order that would cross
 * <em>waits</em> outside until it no longer does. Size at a level that belongs to no known order is held in unnamed
 * orders.
 */
final class ShadowBook {
    final String symbol;
    final ShadowMarket.Notation notation;

    private final ShadowMarket market;
    private final int index;
    private final Map<Long, Order> named = new HashMap<>();
    private final Side bids = new Side(true);
    private final Side asks = new Side(false);

    /** The size of each level before the trades that have arrived since the last level update. */
    private final Map<Quote, Long> beforeTrades = new LinkedHashMap<>();

    private long lastTime;
    private int count;
    private int peak;

    /** A price on a side. */
    record Quote(boolean buy, long price) {}

    /** A recorded trade of a resting order. */
    record Execution(Order order, long size) {}

    /** A resting order. Only the book changes it. */
    static final class Order {
        final boolean buy;
        long price;
        long size;
        private final long id;
        private @Nullable Long name;
        private @Nullable Level level;

        private Order(long id, boolean buy) {
            this.id = id;
            this.buy = buy;
        }
    }

    private static final class Level {
        private final long price;
        private final SequencedSet<Order> orders = new LinkedHashSet<>();
        private long size;
        private boolean shown;

        Level(long price) {
            this.price = price;
        }
    }

    /** The levels by their rank, which is the lowest for the best price. */
    private static final class Side {
        private final boolean buy;
        private final NavigableMap<Long, Level> shown = new TreeMap<>();
        private final NavigableMap<Long, Level> waiting = new TreeMap<>();

        Side(boolean buy) {
            this.buy = buy;
        }

        long rank(long price) {
            return buy ? -price : price;
        }

        NavigableMap<Long, Level> levels(boolean areShown) {
            return areShown ? shown : waiting;
        }

        @Nullable
        Level at(long price) {
            Level level = shown.get(rank(price));
            return level != null ? level : waiting.get(rank(price));
        }

        /** The shown levels with this price or a better one. */
        Collection<Level> upTo(long price, boolean inclusive) {
            return shown.headMap(rank(price), inclusive).values();
        }
    }

    ShadowBook(ShadowMarket market, int index, String symbol, ShadowMarket.Notation notation) {
        this.market = market;
        this.index = index;
        this.symbol = symbol;
        this.notation = notation;
    }

    /** The highest number of orders that the book has held. */
    int peak() {
        return peak;
    }

    int orderCount() {
        return count;
    }

    /** Whether any order waits outside. */
    boolean isCrossed() {
        return !bids.waiting.isEmpty() || !asks.waiting.isEmpty();
    }

    /** The time of the last change, or 0. */
    long lastTime() {
        return lastTime;
    }

    /** The venue's ids of all orders. */
    Collection<Long> names() {
        return named.keySet();
    }

    /** The order with this id of the venue. */
    @Nullable
    Order find(long name) {
        return named.get(name);
    }

    void add(long name, boolean buy, long price, long size) {
        Order order = create(buy);
        name(order, name);
        enter(order, price, size);
    }

    /** Sends an order to the end of a queue, with a new id of the venue or with the same. */
    void replace(Order order, long name, long price, long size) {
        if (price <= 0 && order.level != null) {
            market.emit(new BookEvent.Resting(time(), index, order.id, order.buy, order.price, 0, Place.KEPT));
        }
        leave(order);
        named.remove(order.name);
        name(order, name);
        enter(order, price, size);
        admit();
    }

    /** Gives an order a price and a size. It keeps its place if it only gets smaller. */
    void modify(Order order, long price, long size) {
        if (size > 0 && order.name != null && (price != order.price || size > order.size)) {
            replace(order, order.name, price, size);
        } else if (size < order.size) {
            reduce(order, order.size - size);
        }
    }

    void reduce(Order order, long by) {
        Level level = order.level;
        subtract(order, by);
        if (level != null) {
            tell(order, level, Place.KEPT);
            admit();
        }
    }

    /**
     * Executes a taker of which only the trades at one price are known. Better levels that it did not trade with are
     * taken out of the book for the moment.
     *
     * @param scored whether the trades test the matching, unless the book has to be changed for them
     */
    void execute(List<Execution> executions, boolean scored) {
        Order first = executions.getFirst().order;
        List<Level> better =
                first.level == null ? List.of() : List.copyOf(side(first.buy).upTo(first.price, false));
        better.forEach(level -> turn(side(first.buy), level));
        long size = executions.stream().mapToLong(Execution::size).sum();
        take(!first.buy, first.price, size, executions, scored && better.isEmpty());
    }

    /** Executes a taker whose limit, size and trades are known. */
    void take(boolean buy, long limit, long size, List<Execution> executions, boolean scored) {
        boolean forced = !scored;
        List<BookEvent.Fill> fills = new ArrayList<>();
        for (Execution execution : executions) {
            Level level = execution.order.level;
            if (level == null) {
                market.omit(Omission.HIDDEN_TRADE);
            } else {
                if (!level.shown) {
                    // The trade proves that this order was in the venue's book, so the orders that block it were not.
                    List.copyOf(side(buy).upTo(level.price, true)).forEach(stale -> turn(side(buy), stale));
                    turn(side(!buy), level);
                    forced = true;
                }
                fills.add(new BookEvent.Fill(execution.order.id, execution.size));
            }
        }
        executions.forEach(execution -> subtract(execution.order, execution.size));
        if (!fills.isEmpty()) {
            market.emit(new BookEvent.Taking(time(), index, buy, limit, size, fills, !forced));
        }
        admit(side(!buy));
        admit(side(buy));
    }

    /**
     * Removes the orders that a taker skipped on its way to a price. The recording must have missed their deletions.
     * Returns whether there were any.
     */
    boolean removePassed(boolean takerBuys, long price, List<Execution> executions) {
        List<Order> passed = new ArrayList<>();
        side(!takerBuys).upTo(price, false).forEach(level -> passed.addAll(level.orders));
        passed.removeAll(executions.stream().map(Execution::order).collect(Collectors.toSet()));
        for (Order order : passed) {
            market.omit(Omission.PASSED_ORDER);
            reduce(order, order.size);
        }
        return !passed.isEmpty();
    }

    /**
     * Executes an order in a recording that omits some removals. The trade proves that the orders ahead of it have left
     * the book.
     */
    void executeAsFirst(Order order, long size) {
        removePassed(!order.buy, order.price, List.of());
        while (order.level != null && !order.level.orders.getFirst().equals(order)) {
            Order ahead = order.level.orders.getFirst();
            reduce(ahead, ahead.size);
        }
        execute(List.of(new Execution(order, size)), false);
    }

    /** The first order of a level that has no venue id and at least this size. */
    private @Nullable Order unnamed(Quote quote, long size) {
        Level level = side(quote.buy).at(quote.price);
        return level == null
                ? null
                : level.orders.stream()
                        .filter(order -> order.name == null && order.size >= size)
                        .findFirst()
                        .orElse(null);
    }

    /** The last order of a level, or null if there is none or it has a venue id. */
    private @Nullable Order growing(Quote quote) {
        Level level = side(quote.buy).at(quote.price);
        return level == null || level.orders.getLast().name != null ? null : level.orders.getLast();
    }

    /**
     * Applies a trade of a recording by level. The trade is newer than the known levels, so it proves that no better
     * level is left, and that its own level has at least its size. The next {@link #update} undoes any change that it
     * does not confirm.
     */
    void trade(boolean takerBuys, long price, long size) {
        Map<Quote, Long> proven = new LinkedHashMap<>();
        side(takerBuys).upTo(price, true).forEach(level -> proven.put(new Quote(takerBuys, level.price), 0L));
        side(!takerBuys).upTo(price, false).forEach(level -> proven.put(new Quote(!takerBuys, level.price), 0L));
        Quote met = new Quote(!takerBuys, price);
        proven.put(met, sizeAt(met));
        proven.keySet().forEach(quote -> beforeTrades.putIfAbsent(quote, sizeAt(quote)));
        if (beforeTrades.size() > ShadowMarket.MAX_ORDERS) {
            throw new IllegalArgumentException("the recording contains trades but no order book updates");
        }
        resize(proven);
        if (unnamed(met, size) == null) {
            Order last = growing(met);
            grow(met, size - (last == null ? 0 : last.size));
        }
        Order order = unnamed(met, size);
        if (order != null && size > 0) {
            executeAsFirst(order, size);
        }
    }

    /** Sets the sizes of levels. */
    void update(Map<Quote, Long> sizes) {
        Map<Quote, Long> all = new LinkedHashMap<>(beforeTrades);
        beforeTrades.clear();
        sizes.forEach((quote, size) -> {
            all.remove(quote);
            all.put(quote, size);
        });
        resize(all);
    }

    /**
     * Sets the best levels of both sides. Those beyond them stay as they were last seen.
     *
     * @param depth how many levels the recording shows. A side with fewer has no others
     */
    void showBest(Map<Quote, Long> best, int depth) {
        Map<Quote, Long> sizes = new LinkedHashMap<>();
        for (Side side : List.of(bids, asks)) {
            long worst = Long.MIN_VALUE;
            int levels = 0;
            for (Quote quote : best.keySet()) {
                if (quote.buy == side.buy) {
                    worst = Math.max(worst, side.rank(quote.price));
                    levels++;
                }
            }
            long end = levels < depth ? Long.MAX_VALUE : worst;
            side.waiting.values().forEach(level -> sizes.put(new Quote(side.buy, level.price), 0L));
            side.shown.headMap(end).values().forEach(level -> sizes.put(new Quote(side.buy, level.price), 0L));
        }
        beforeTrades.clear();
        sizes.putAll(best);
        resize(sizes);
    }

    /** Removes all orders. */
    void clear() {
        showBest(Map.of(), 1);
        List.copyOf(named.values()).forEach(order -> subtract(order, order.size));
    }

    /** Levels shrink before others grow, so that the book is never crossed in between. */
    private void resize(Map<Quote, Long> sizes) {
        sizes.forEach((quote, size) -> shrink(side(quote.buy).at(quote.price), size));
        sizes.forEach((quote, size) -> grow(quote, size - sizeAt(quote)));
    }

    private void shrink(@Nullable Level level, long size) {
        while (level != null && level.size > size) {
            Order order = level.orders.reversed().stream()
                    .filter(each -> each.name == null)
                    .findFirst()
                    .orElse(level.orders.getLast());
            reduce(order, Math.min(order.size, level.size - size));
        }
    }

    private void grow(Quote quote, long by) {
        if (by <= 0) {
            return;
        }
        if (quote.price <= 0) {
            market.omit(Omission.NO_PRICE);
            return;
        }
        while (crosses(quote.buy, quote.price)) {
            shrink(side(!quote.buy).shown.firstEntry().getValue(), 0);
        }
        Order order = growing(quote);
        if (order == null) {
            enter(create(quote.buy), quote.price, by);
        } else if (order.level != null) {
            order.size += by;
            order.level.size += by;
            tell(order, order.level, Place.KEPT);
        }
    }

    private long sizeAt(Quote quote) {
        Level level = side(quote.buy).at(quote.price);
        return level == null ? 0 : level.size;
    }

    private Order create(boolean buy) {
        peak = Math.max(peak, ++count);
        return new Order(market.open(), buy);
    }

    private void name(Order order, long name) {
        if (named.putIfAbsent(name, order) != null) {
            throw new IllegalArgumentException("the order " + Long.toUnsignedString(name) + " is already in the book");
        }
        order.name = name;
    }

    private void enter(Order order, long price, long size) {
        if (size <= 0) {
            throw new IllegalArgumentException("the size of the order must be more than 0, but is " + size);
        }
        order.price = price;
        order.size = size;
        if (price <= 0) {
            market.omit(Omission.NO_PRICE);
            return;
        }
        Side side = side(order.buy);
        Level level = side.at(price);
        if (level == null) {
            level = new Level(price);
            level.shown = !crosses(order.buy, price);
            side.levels(level.shown).put(side.rank(price), level);
        }
        if (size > Long.MAX_VALUE - level.size) {
            throw new IllegalArgumentException("the total size at this price overflows");
        }
        order.level = level;
        level.orders.add(order);
        level.size += size;
        tell(order, level, Place.LAST);
    }

    private void subtract(Order order, long size) {
        if (size <= 0 || size > order.size) {
            throw new IllegalArgumentException(
                    "the size must be from 1 to the order's remaining size of " + order.size + ", but is " + size);
        }
        order.size -= size;
        if (order.level != null) {
            order.level.size -= size;
        }
        if (order.size == 0) {
            leave(order);
            named.remove(order.name);
            count--;
            market.closed();
        }
    }

    private void leave(Order order) {
        Level level = order.level;
        if (level != null) {
            order.level = null;
            level.orders.remove(order);
            level.size -= order.size;
            if (level.orders.isEmpty()) {
                side(order.buy).levels(level.shown).remove(side(order.buy).rank(level.price));
            }
        }
    }

    private boolean crosses(boolean buy, long price) {
        Side opposite = side(!buy);
        return !opposite.shown.isEmpty() && opposite.shown.firstKey() <= opposite.rank(price);
    }

    /** Shows the waiting levels that no longer cross. */
    private void admit() {
        admit(bids);
        admit(asks);
    }

    private void admit(Side side) {
        while (!side.waiting.isEmpty()) {
            Level worst = side.waiting.lastEntry().getValue();
            if (crosses(side.buy, worst.price)) {
                return;
            }
            turn(side, worst);
        }
    }

    /** Shows a level that is being held back, or withdraws one that is shown. */
    private void turn(Side side, Level level) {
        side.levels(level.shown).remove(side.rank(level.price));
        level.shown = !level.shown;
        side.levels(level.shown).put(side.rank(level.price), level);
        level.orders.forEach(order -> tell(order, level, Place.LAST));
    }

    private void tell(Order order, Level level, Place ifShown) {
        Place place = level.shown ? ifShown : Place.OUTSIDE;
        market.emit(new BookEvent.Resting(time(), index, order.id, order.buy, order.price, order.size, place));
    }

    private long time() {
        if (market.time() < lastTime) {
            throw new IllegalArgumentException(
                    "an earlier file covers " + symbol + " until " + ShadowMarket.text(lastTime)
                            + ", and this one begins before that. List the files in chronological order");
        }
        lastTime = market.time();
        return lastTime;
    }

    private Side side(boolean buy) {
        return buy ? bids : asks;
    }
}
