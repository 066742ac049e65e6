package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.AuctionIndication;
import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.matching.LevelHash;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.market.bar.Period;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.Candle;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.InstrumentSnapshot.Hashed;
import dev.bourse.marketdata.market.InstrumentSnapshot.Indication;
import dev.bourse.marketdata.trade.DayStatistics;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import dev.bourse.marketdata.trade.TradeRing;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The public market data of one instrument. Only {@link MarketModel} modifies it and the objects that it returns. One
 * thread.
 */
public final class InstrumentMarket {

    private final InstrumentDefinition definition;
    private final MarketBook book = new MarketBook();
    private final Candles candles;
    private final TradeRing trades;
    private final DayStatistics day = new DayStatistics();
    private final BookHistory history;
    private final int pastLevels;
    private final AuctionIndication auction = new AuctionIndication();
    private TradingPhase phase = TradingPhase.CLOSED;
    /** The price of the last trade, or a later price set by the exchange's operator. */
    private long referencePrice = AuctionIndication.NO_PRICE;

    private long lastPrice = AuctionIndication.NO_PRICE;
    private long number;
    private long time;
    private long stepEnd = Long.MAX_VALUE;
    private boolean changed = true;
    private Optional<Hashed> hashed = Optional.empty();

    InstrumentMarket(InstrumentDefinition definition, MarketLimits limits) {
        this.definition = definition;
        candles = new Candles(limits.candles(), limits.calendar());
        trades = new TradeRing(limits.trades());
        history = new BookHistory(limits.books());
        pastLevels = limits.levels();
    }

    public InstrumentDefinition definition() {
        return definition;
    }

    public MarketBook book() {
        return book;
    }

    public Candles candles() {
        return candles;
    }

    public TradeRing trades() {
        return trades;
    }

    public DayStatistics day() {
        return day;
    }

    public BookHistory history() {
        return history;
    }

    public TradingPhase phase() {
        return phase;
    }

    /** The number of the last output that changed this instrument. */
    public long number() {
        return number;
    }

    /** The time of that output in microseconds. */
    public long time() {
        return time;
    }

    /** Whether the instrument changed since the last call. */
    public boolean takeChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    /** Computes the price at which an auction would match the book now. */
    public AuctionIndication auction() {
        auction.find(book, referencePrice, lastPrice);
        return auction;
    }

    /**
     * Copies the published data.
     *
     * @param levels maximum number of levels on each side
     */
    public InstrumentSnapshot copy(int levels) {
        Map<Period, List<Candle>> newest = new EnumMap<>(Period.class);
        for (Period period : Period.values()) {
            CandleRing ring = candles.ring(period);
            newest.put(
                    period,
                    switch (ring.size()) {
                        case 0 -> List.of();
                        case 1 -> List.of(ring.newest(0));
                        default -> List.of(ring.newest(1), ring.newest(0));
                    });
        }
        return new InstrumentSnapshot(
                definition,
                phase,
                BookSnapshot.of(book, levels, number, time),
                day.copy(),
                indication(),
                newest,
                hashed);
    }

    void transfer(Snapshot snapshot) {
        phase = TradingPhase.of(snapshot.integer("phase", phase.ordinal(), 0, TradingPhase.values().length - 1));
        referencePrice = snapshot.number("reference price", referencePrice);
        lastPrice = snapshot.number("last price", lastPrice);
        number = snapshot.number("number", number);
        time = snapshot.number("time", time);
        stepEnd = snapshot.number("step end", stepEnd);
        book.transfer(snapshot);
        candles.transfer(snapshot);
        trades.transfer(snapshot);
        day.transfer(snapshot);
        history.transfer(snapshot);
    }

    /** Initialises the instrument from the exchange's state. Its orders are added to the book afterwards. */
    void seed(ExchangeInstrument of, long outputNumber, long timeMicros) {
        touch(outputNumber, timeMicros);
        phase = TradingPhase.of(of.phase().value());
        setReferencePrice(of.marketPrice());
        lastPrice = of.lastPrice() == 0 ? AuctionIndication.NO_PRICE : of.lastPrice();
        day.begin(of.lastPrice());
    }

    private Optional<Indication> indication() {
        if (!phase.collects()) {
            return Optional.empty();
        }
        AuctionIndication found = auction();
        return found.price == AuctionIndication.NO_PRICE
                ? Optional.empty()
                : Optional.of(new Indication(found.price, found.volume, found.surplus));
    }

    /**
     * Records that an output changes this instrument. Adds the current book to the history first if its second has
     * ended.
     */
    void touch(long outputNumber, long timeMicros) {
        if (timeMicros >= stepEnd) {
            history.add(BookSnapshot.of(book, pastLevels, number, time));
        }
        stepEnd = timeMicros - Math.floorMod(timeMicros, BookHistory.STEP_MICROS) + BookHistory.STEP_MICROS;
        number = outputNumber;
        time = timeMicros;
        changed = true;
    }

    void trade(long matchId, long price, long quantity, Aggressor aggressor) {
        lastPrice = price;
        referencePrice = price;
        trades.add(number, matchId, time, price, quantity, aggressor);
        candles.trade(time, price, quantity);
        day.trade(price, quantity);
    }

    void hashed(int topHash, int deepHash) {
        // Without this, each copy would refer to the one before it.
        hashed = Optional.empty();
        hashed = Optional.of(new Hashed(copy(LevelHash.DEEP), topHash, deepHash));
    }

    void setPhase(TradingPhase to) {
        phase = to;
    }

    void setReferencePrice(long ticks) {
        referencePrice = ticks == 0 ? AuctionIndication.NO_PRICE : ticks;
    }
}
