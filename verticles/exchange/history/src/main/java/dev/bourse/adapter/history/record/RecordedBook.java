package dev.bourse.adapter.history.record;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.market.snapshot.Snapshot;

/** The order book of an instrument, and its best prices after the last output. */
final class RecordedBook {
    /** Price and quantity of the best bid, then those of the best ask. A side without orders has the quantity 0. */
    private static final int WORDS = 4;

    private InstrumentDefinition definition;
    private final MarketBook book = new MarketBook();
    private final long[] best = new long[WORDS];

    RecordedBook(InstrumentDefinition definition) {
        this.definition = definition;
    }

    InstrumentDefinition definition() {
        return definition;
    }

    void rename(CorporateAction change) {
        definition = definition.after(change);
    }

    MarketBook book() {
        return book;
    }

    /** A finer tick changes no decimal price, and so gives no row. */
    void setTicks(TicksSetDecoder event) {
        definition = definition.with(event);
        book.refine(event.factor());
        update();
    }

    /** Updates the best prices. Returns whether they have changed. */
    boolean update() {
        boolean bid = update(0, true);
        boolean ask = update(2, false);
        return bid || ask;
    }

    /** Adds a row with the best prices. */
    void write(long number, long timeMicros, RowBuilder rows) {
        rows.row(timeMicros).put(number).put(definition.symbol());
        for (int at = 0; at < WORDS; at += 2) {
            if (best[at + 1] == 0) {
                rows.skip().skip();
            } else {
                rows.put(definition.price(best[at])).put(definition.quantity(best[at + 1]));
            }
        }
        rows.end();
    }

    private boolean update(int at, boolean buy) {
        boolean present = book.levelCount(buy) > 0;
        long price = present ? book.price(buy, 0) : 0;
        long quantity = present ? book.displayed(buy, 0) : 0;
        boolean changed = price != best[at] || quantity != best[at + 1];
        best[at] = price;
        best[at + 1] = quantity;
        return changed;
    }

    void transfer(Snapshot snapshot) {
        snapshot.numbers("best prices", best, 0, WORDS);
        book.transfer(snapshot);
    }
}
