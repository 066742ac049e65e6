package dev.bourse.fix.market;

import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.LevelChanges;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.trade.DayStatistics;
import dev.bourse.marketdata.trade.DayStatistics.Day;
import dev.bourse.marketdata.trade.TradeRing;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import quickfix.Message;
import quickfix.field.MDEntryType;
import quickfix.field.MDUpdateAction;

/**
 * The book, the trades and the statistics of one instrument: a snapshot, and then the differences to the last message.
 */
final class RefreshStream implements MarketStream {
    private static final int MAX_TRADES_IN_MESSAGE = 200;
    private static final BookSnapshot NO_BOOK = new BookSnapshot(0, 0, new long[0], new long[0]);
    private static final Day NO_DAY = new DayStatistics().copy();

    private final BookRequest request;
    private final int instrumentId;
    private final MarketSubscriber subscriber;
    private @Nullable InstrumentMarket source;
    private BookSnapshot sentBook = NO_BOOK;
    private Day sentDay = NO_DAY;
    private long nextTrade;
    private long sentAmendments;
    private int sentDivisor;
    private String sentSymbol = "";

    RefreshStream(BookRequest request, int instrumentId, MarketSubscriber subscriber) {
        this.subscriber = subscriber;
        this.request = request;
        this.instrumentId = instrumentId;
    }

    @Override
    public Optional<Message> next(MarketModel market) {
        InstrumentMarket instrument = Objects.requireNonNull(market.instrument(instrumentId));
        if (!instrument.equals(source)) {
            RefreshMessage snapshot = snapshot(market, instrument);
            if (source != null) {
                // The model has started again, because its next outputs were purged.
                snapshot.markMissedTrades();
            }
            source = instrument;
            return Optional.of(snapshot.message());
        }
        if (instrument.definition().ticks().divisor() != sentDivisor
                || !instrument.definition().symbol().equals(sentSymbol)) {
            return Optional.of(refined(market, instrument).message());
        }
        if (instrument.number() == sentBook.number()
                && nextTrade == instrument.trades().count()
                && sentAmendments == instrument.trades().amended()) {
            return Optional.empty();
        }
        RefreshMessage changes = advance(market, instrument, true);
        if (changes.isEmpty()) {
            // Even an empty message would reveal a change of a hidden quantity.
            return Optional.empty();
        }
        return Optional.of((request.incremental() ? changes : snapshot(market, instrument)).message());
    }

    /**
     * The ticks have become finer, or the symbol has changed. A snapshot replaces the client's book, and no trade is
     * left out.
     */
    private RefreshMessage refined(MarketModel market, InstrumentMarket instrument) {
        long unsent = nextTrade;
        long amendments = sentAmendments;
        RefreshMessage snapshot = snapshot(market, instrument);
        nextTrade = unsent;
        sentAmendments = amendments;
        return snapshot;
    }

    private RefreshMessage snapshot(MarketModel market, InstrumentMarket instrument) {
        sentBook = NO_BOOK;
        sentDivisor = instrument.definition().ticks().divisor();
        sentSymbol = instrument.definition().symbol();
        sentDay = NO_DAY;
        TradeRing trades = instrument.trades();
        nextTrade = Math.max(0, trades.count() - 1);
        while (nextTrade > trades.oldest() && !trades.stands(nextTrade)) {
            nextTrade--;
        }
        sentAmendments = trades.amended();
        RefreshMessage snapshot = advance(market, instrument, false);
        if (subscriber.needsUpdateTime()) {
            snapshot.updatedAt(instrument.time());
        }
        return snapshot;
    }

    private RefreshMessage advance(MarketModel market, InstrumentMarket instrument, boolean incremental) {
        RefreshMessage message =
                new RefreshMessage(request.id(), instrument.definition(), incremental, subscriber.usesMicros());
        BookSnapshot book = BookSnapshot.of(instrument.book(), request.depth(), instrument.number(), instrument.time());
        addLevels(message, MDEntryType.BID, sentBook.bids(), book.bids());
        addLevels(message, MDEntryType.OFFER, sentBook.asks(), book.asks());
        sentBook = book;
        addTrades(message, instrument.trades());
        Day day = instrument.day().copy();
        // A model that lacks early outputs has complete statistics only after the end of a day.
        if (market.since() == 0 || day.previousClose() != 0) {
            for (char type : request.types()) {
                message.statistic(type, statistic(sentDay, type), statistic(day, type));
            }
            sentDay = day;
        }
        return message;
    }

    /** Deletions come first, so that the client's book is never deeper than requested. */
    private void addLevels(RefreshMessage message, char type, long[] before, long[] now) {
        if (!request.wants(type)) {
            return;
        }
        boolean buy = type == MDEntryType.BID;
        LevelChanges.visit(before, now, buy, (price, size, orders) -> {
            if (orders == 0) {
                message.level(MDUpdateAction.DELETE, type, price, size, orders);
            }
        });
        LevelChanges.visit(before, now, buy, (price, size, orders) -> {
            if (orders > 0) {
                message.level(
                        has(before, price) ? MDUpdateAction.CHANGE : MDUpdateAction.NEW, type, price, size, orders);
            }
        });
    }

    private void addTrades(RefreshMessage message, TradeRing trades) {
        if (!request.wants(MDEntryType.TRADE)) {
            nextTrade = trades.count();
        } else if (nextTrade < trades.oldest()) {
            message.markMissedTrades();
            nextTrade = trades.oldest();
        }
        long end = Math.min(trades.count(), nextTrade + MAX_TRADES_IN_MESSAGE);
        for (; nextTrade < end; nextTrade++) {
            if (trades.stands(nextTrade)) {
                message.trade(trades.get(nextTrade));
            }
        }
        while (nextTrade < trades.count() && !trades.stands(nextTrade)) {
            nextTrade++;
        }
        if (nextTrade == trades.count()) {
            if (request.wants(MDEntryType.TRADE)) {
                trades.amendmentsAfter(sentAmendments).forEach(message::amended);
            }
            sentAmendments = trades.amended();
        }
    }

    private static long statistic(Day day, char type) {
        return switch (type) {
            case MDEntryType.OPENING_PRICE -> day.open();
            case MDEntryType.CLOSING_PRICE -> day.previousClose();
            case MDEntryType.TRADING_SESSION_HIGH_PRICE -> day.high();
            case MDEntryType.TRADING_SESSION_LOW_PRICE -> day.low();
            case MDEntryType.TRADE_VOLUME -> day.volume();
            default -> 0;
        };
    }

    private static boolean has(long[] levels, long price) {
        for (int at = 0; at < levels.length; at += BookSnapshot.LEVEL) {
            if (levels[at] == price) {
                return true;
            }
        }
        return false;
    }
}
