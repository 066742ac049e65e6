package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.marketdata.market.TradingPhase;

/** An instrument of a receiver, with its book. */
public final class ReceivedInstrument {
    private InstrumentDefinition definition;
    private final MarketBook book = new MarketBook();
    private TradingPhase phase = TradingPhase.CLOSED;
    private boolean complete;
    private long number;

    ReceivedInstrument(InstrumentDefinition definition) {
        this.definition = definition;
    }

    public InstrumentDefinition definition() {
        return definition;
    }

    /** The book, for reading only. Use it only while {@link #isComplete} is true. */
    public MarketBook book() {
        return book;
    }

    public TradingPhase phase() {
        return phase;
    }

    /** Whether the book equals that of the exchange after the last event. */
    public boolean isComplete() {
        return complete;
    }

    /** The number of the last event or snapshot that the book includes. */
    public long number() {
        return number;
    }

    void refine(int tickDivisor, int factor) {
        definition = definition.withTicks(TickHistory.of(tickDivisor), definition.grid());
        book.refine(factor);
    }

    void rename(String symbol, String baseAsset) {
        definition = definition.named(symbol, baseAsset);
    }

    void setPhase(TradingPhase to) {
        phase = to;
    }

    void restored(long upTo) {
        complete = true;
        number = upTo;
    }

    void applied(long event) {
        number = event;
    }

    void discardBook() {
        complete = false;
        book.clear();
    }
}
