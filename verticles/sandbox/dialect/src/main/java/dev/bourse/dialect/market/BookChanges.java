package dev.bourse.dialect.market;

import dev.bourse.dialect.market.SymbolData.Level;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.LevelChanges;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The changes of a book. Comparing it with the last published book is not enough: a level can change and change back,
 * and a client's snapshot can be from in between. Such a level has received an order, so all levels that received one
 * are published too.
 */
public final class BookChanges {
    private final int instrument;
    private final BookSide bids = new BookSide(true);
    private final BookSide asks = new BookSide(false);
    private long published;
    private volatile boolean closed;

    /**
     * The levels that have changed, with their new quantities.
     *
     * @param from the first output that it covers
     * @param to the last one
     * @param time of the last one, in microseconds
     */
    public record Change(long from, long to, long time, List<Level> bids, List<Level> asks) {}

    public BookChanges(int instrument) {
        this.instrument = instrument;
    }

    /** Returns the change since the last call. The first call only notes the book. */
    public Optional<Change> poll(PublicMarket market) {
        SymbolData symbol = market.symbol(instrument);
        long previous = published;
        published = symbol.number();
        if (published == previous) {
            return Optional.empty();
        }
        BookSnapshot book = symbol.book();
        Change change = new Change(previous + 1, published, book.time(), bids.advance(book), asks.advance(book));
        if (previous == 0) {
            market.watch(instrument, this);
            return Optional.empty();
        }
        return Optional.of(change);
    }

    /** Stops watching the book. Thread-safe. */
    public void close() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    void added(boolean buy, long price) {
        if (!closed) {
            (buy ? bids : asks).changed.put(price, 0L);
        }
    }

    /** Converts the prices to ticks that are finer by a factor. */
    void refine(int factor) {
        bids.refine(factor);
        asks.refine(factor);
    }

    private static final class BookSide {
        private final boolean buy;

        /** Lots by price, best first. */
        private final Map<Long, Long> changed;

        private long[] levels = {};

        BookSide(boolean buy) {
            this.buy = buy;
            changed = new TreeMap<>(buy ? Comparator.<Long>reverseOrder() : Comparator.<Long>naturalOrder());
        }

        List<Level> advance(BookSnapshot book) {
            long[] fresh = book.side(buy);
            for (int at = 0; at < fresh.length; at += BookSnapshot.LEVEL) {
                changed.replace(fresh[at], fresh[at + 1]);
            }
            LevelChanges.visit(levels, fresh, buy, (price, size, orders) -> changed.put(price, size));
            List<Level> changes = changed.entrySet().stream()
                    .map(level -> new Level(level.getKey(), level.getValue()))
                    .toList();
            changed.clear();
            levels = fresh;
            return changes;
        }

        void refine(int factor) {
            List<Long> prices = List.copyOf(changed.keySet());
            changed.clear();
            prices.forEach(price -> changed.put(price * factor, 0L));
            for (int at = 0; at < levels.length; at += BookSnapshot.LEVEL) {
                levels[at] *= factor;
            }
        }
    }
}
