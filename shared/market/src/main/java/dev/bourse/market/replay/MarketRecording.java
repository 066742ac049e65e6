package dev.bourse.market.replay;

import dev.bourse.market.calendar.TradingCalendar;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;

/** A recorded market that has been checked. Any number of threads can go through its events at once. */
public interface MarketRecording extends AutoCloseable {
    /**
     * An instrument of a recording.
     *
     * @param tick the step of its prices
     * @param lot the step of its sizes
     * @param referencePrice in ticks
     */
    record Listing(String symbol, String currency, BigDecimal tick, BigDecimal lot, long referencePrice) {}

    /** The instruments, at least one. */
    List<Listing> listings();

    /** The time of the first event in microseconds since 1970. */
    long firstTime();

    /** The time of the last event. */
    long lastTime();

    /** A bound for the number of orders that rest at the same time. */
    int peakOrders();

    /** What a user has to know: the formats of the files, and what is left out. */
    List<String> notes();

    /** All events from the first, in the order of their times. */
    Iterator<BookEvent> events();

    /** A calendar that never closes, because the recording already reflects the hours and auctions of its venue. */
    default TradingCalendar calendar() {
        return TradingCalendar.of(TradingCalendar.CONTINUOUS);
    }

    /** Frees the space of the events. */
    @Override
    void close();
}
