package dev.bourse.binance.market;

import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.LevelChanges;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The changes of a book. Comparing it with the one published last is not enough: a level can change and change back,
 * and a client's snapshot can be from in between. Such a level has got an order, so those levels are published too.
 */
final class DepthDifferences implements StreamSource {
    private final int instrument;
    private final BookSide bids = new BookSide(true);
    private final BookSide asks = new BookSide(false);
    private long published;
    private volatile boolean closed;

    DepthDifferences(int instrument) {
        this.instrument = instrument;
    }

    @Override
    public List<?> poll(PublicMarket market, long now) {
        SymbolMarket symbol = market.symbol(instrument);
        long previous = published;
        published = symbol.updateId();
        if (published == previous) {
            return List.of();
        }
        BookSnapshot book = symbol.book();
        JsonObject event = symbol.event("depthUpdate", book.time())
                .put("U", previous + 1)
                .put("u", published)
                .put("b", bids.advance(book, symbol))
                .put("a", asks.advance(book, symbol));
        if (previous == 0) {
            market.watch(instrument, this);
            return List.of();
        }
        return List.of(event);
    }

    @Override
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

    /** Counts the prices in ticks that are finer by a factor. */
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

        List<List<String>> advance(BookSnapshot book, SymbolMarket symbol) {
            long[] fresh = book.side(buy);
            for (int at = 0; at < fresh.length; at += BookSnapshot.LEVEL) {
                changed.replace(fresh[at], fresh[at + 1]);
            }
            LevelChanges.visit(levels, fresh, buy, (price, size, orders) -> changed.put(price, size));
            List<List<String>> changes = changed.entrySet().stream()
                    .map(level -> symbol.level(level.getKey(), level.getValue()))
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
