package dev.bourse.data.venue;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.venue.VenueEvent.Heartbeat;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Trade;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one market into ticks: every trade, and a quote whenever the best levels have changed. Used by
 * one thread.
 */
public final class VenueMarket {
    private final Instrument instrument;
    private final TradeSequence trades;
    private final QuoteSequence quotes;
    private final RecordCounters counters;
    private final VenueTicks ticks;
    private final VenueBook book = new VenueBook();
    private List<Level> quotedBid = List.of();
    private List<Level> quotedAsk = List.of();
    /** The id of the last trade on this connection. */
    private OptionalLong streamed = OptionalLong.empty();

    /** @param latest the latest time that a tick may have now, in milliseconds since 1970 */
    public VenueMarket(
            Instrument instrument,
            TradeSequence trades,
            QuoteSequence quotes,
            RecordCounters counters,
            LongSupplier latest) {
        ticks = new VenueTicks(instrument, counters, latest);
        this.instrument = instrument;
        this.trades = trades;
        this.quotes = quotes;
        this.counters = counters;
    }

    public VenueBook book() {
        return book;
    }

    /** Applies an event. Returns the reason if the book needs a new snapshot now. */
    public Optional<String> apply(VenueEvent event) {
        switch (event) {
            case Trade trade -> {
                streamed = OptionalLong.of(trade.id());
                if (!trades.add(trade)) {
                    ticks.count(RecordVerdict.REPEATED, "");
                }
            }
            case Heartbeat heartbeat -> trades.exists(heartbeat.lastTrade());
            case Levels levels -> {
                ticks.count(RecordVerdict.BOOK, "");
                Optional<String> fault = book.apply(levels);
                if (book.isValid() && !book.isCrossed() && book.time() > 0) {
                    quote();
                }
                return fault;
            }
        }
        return Optional.empty();
    }

    /** Buffers a trade while another process publishes the trades. */
    public void standBy(Trade trade) {
        streamed = OptionalLong.of(trade.id());
        trades.standBy(trade);
    }

    /** The connection is lost, and with it the book. */
    public void disconnected() {
        book.invalidate();
        streamed = OptionalLong.empty();
    }

    /**
     * Passes on the ticks that are due. Those that have waited keep the order of the stream, and a quote never
     * overtakes missing trades.
     *
     * @param target returns false if it has no room. The next call offers the tick again
     */
    public void drain(Predicate<LiveTick> target) {
        for (Trade trade = trades.next(); trade != null; trade = trades.next()) {
            if (!drainQuotes(trade, target)) {
                return;
            }
            LiveTick tick = ticks.tick(
                    trade.time(), new Level(trade.price(), trade.size()), trade.buy() ? TickFlags.BUY : TickFlags.SELL);
            if (tick != null) {
                if (!target.test(tick)) {
                    return;
                }
                ticks.count(RecordVerdict.ACCEPTED, "");
                counters.ticks(1);
            }
            trades.advance(trade);
        }
        if (!trades.hasGap()) {
            drainQuotes(null, target);
        }
    }

    private boolean drainQuotes(@Nullable Trade before, Predicate<LiveTick> target) {
        for (LiveTick quote = quotes.next();
                quote != null && (before == null || quotes.isNextBefore(before));
                quote = quotes.next()) {
            if (!target.test(quote)) {
                return false;
            }
            counters.ticks(2);
            quotes.advance();
        }
        return true;
    }

    /** Gives these levels the same decimals: those of the instrument, or more if one of them needs more. */
    public UnaryOperator<Level> aligning(List<Level> levels) {
        int price = levels.stream()
                .map(Level::price)
                .mapToInt(Listing::decimalsOf)
                .reduce(instrument.priceDecimals(), Math::max);
        int size = levels.stream()
                .map(Level::size)
                .mapToInt(Listing::decimalsOf)
                .reduce(instrument.sizeDecimals(), Math::max);
        return level -> new Level(level.price().setScale(price), level.size().setScale(size));
    }

    private void quote() {
        List<Level> bestBid = book.bids(1);
        List<Level> bestAsk = book.asks(1);
        if (bestBid.equals(quotedBid) && bestAsk.equals(quotedAsk)) {
            return;
        }
        LiveTick quote = ticks.quote(book.time(), bestBid, bestAsk);
        if (quote != null) {
            quotes.add(quote, streamed);
            quotedBid = bestBid;
            quotedAsk = bestAsk;
        }
    }
}
