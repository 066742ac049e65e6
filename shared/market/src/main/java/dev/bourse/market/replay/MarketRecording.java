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

    /**
     * How many trades with displayed orders the venue itself has reported outside of auctions, including those that
     * cannot be played. It is 0 for files whose trades cannot test the matching.
     */
    long venueTrades();

    /** What a user has to know: the formats of the files, and what is left out. */
    List<String> notes();

    /** All events in the order of their times. Only the first status of an instrument comes before the first time. */
    Iterator<BookEvent> events();

    /** A calendar that never closes, because the events have the hours and halts of the venue. */
    default TradingCalendar calendar() {
        return TradingCalendar.of(TradingCalendar.CONTINUOUS);
    }

    /** Frees the space of the events. */
    @Override
    void close();
}
