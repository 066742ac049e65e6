package dev.bourse.files.replay;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.replay.BookEvent;
import dev.bourse.market.replay.MarketRecording;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Collects the events of a recording, and finds the tick and the lot of each instrument from them. */
final class SpooledRecording implements MarketRecording {
    private final EventSpool spool = new EventSpool();
    private final Seen[] seen = new Seen[ShadowMarket.MAX_INSTRUMENTS];
    private final List<Listing> listings = new ArrayList<>();
    private final List<EventSpool.Steps> steps = new ArrayList<>();
    private List<String> notes = List.of();
    private long firstTime = Long.MAX_VALUE;
    private long lastTime;
    private int peakOrders;
    private long venueTrades;

    /** The greatest common divisors of an instrument's prices and sizes, and the best prices before its first trade. */
    private static final class Seen {
        private long prices;
        private long sizes;
        private long bid;
        private long ask = Long.MAX_VALUE;
        private boolean hasTraded;

        void note(long price, long size) {
            prices = divisor(prices, price);
            sizes = divisor(sizes, size);
        }
    }

    SpooledRecording() throws IOException {
        Arrays.setAll(seen, _ -> new Seen());
    }

    void add(BookEvent event) {
        Seen of = seen[event.instrument()];
        switch (event) {
            case BookEvent.Resting order -> {
                of.note(order.price(), order.size());
                if (!of.hasTraded && order.size() > 0) {
                    of.bid = order.buy() ? Math.max(of.bid, order.price()) : of.bid;
                    of.ask = order.buy() ? of.ask : Math.min(of.ask, order.price());
                }
            }
            case BookEvent.Taking taker -> {
                of.note(taker.limit(), taker.size());
                taker.fills().forEach(fill -> of.note(0, fill.size()));
                of.hasTraded = true;
            }
            case BookEvent.StatusChange _ -> throw new IllegalStateException("the statuses are added at the end");
        }
        firstTime = Math.min(firstTime, event.time());
        lastTime = Math.max(lastTime, event.time());
        spool.add(event);
    }

    void endFile() {
        spool.endRun();
    }

    /** Ends the collection. Books that have never shown an order are not listed. */
    void finish(ShadowMarket market, List<String> fileNotes) {
        venueTrades = market.venueTrades();
        List<BookEvent.StatusChange> changes = new ArrayList<>();
        for (ShadowBook book : market.books()) {
            Seen of = seen[steps.size()];
            ShadowMarket.Notation notation = book.notation;
            long tick = divisor(notation.coarsestTick(), of.prices);
            long lot = divisor(Decimals.power(notation.sizeDecimals()), of.sizes);
            steps.add(new EventSpool.Steps(listings.size(), tick, lot));
            peakOrders = Math.min(peakOrders + book.peak(), ShadowMarket.MAX_ORDERS);
            if (of.prices != 0) {
                changes.addAll(market.statuses.of(book.symbol, steps.size() - 1, firstTime, lastTime));
                listings.add(new Listing(
                        book.symbol,
                        notation.currency(),
                        BigDecimal.valueOf(tick, notation.priceDecimals()).stripTrailingZeros(),
                        BigDecimal.valueOf(lot, notation.sizeDecimals()).stripTrailingZeros(),
                        (of.bid != 0 ? of.bid : of.ask) / tick));
            }
        }
        changes.sort(Comparator.comparingLong(BookEvent::time));
        changes.forEach(spool::add);
        spool.endRun();
        notes = Stream.of(fileNotes, market.statuses.notes(), market.notes())
                .flatMap(List::stream)
                .toList();
    }

    private static long divisor(long known, long number) {
        return known == 0 ? number : divisor(number % known, known);
    }

    @Override
    public List<Listing> listings() {
        return List.copyOf(listings);
    }

    @Override
    public long firstTime() {
        return firstTime;
    }

    @Override
    public long lastTime() {
        return lastTime;
    }

    @Override
    public int peakOrders() {
        return peakOrders;
    }

    @Override
    public long venueTrades() {
        return venueTrades;
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    @Override
    public Iterator<BookEvent> events() {
        return spool.read(steps);
    }

    @Override
    public void close() {
        spool.close();
    }
}
