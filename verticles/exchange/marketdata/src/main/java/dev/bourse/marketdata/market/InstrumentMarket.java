package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.AuctionIndication;
import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.matching.LevelHash;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.market.bar.Period;
import dev.bourse.market.bar.Split;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.InstrumentSnapshot.Hashed;
import dev.bourse.marketdata.market.InstrumentSnapshot.Indication;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.DayStatistics;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import dev.bourse.marketdata.trade.TradeRing;
import dev.bourse.marketdata.trade.VolumeProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The public market data of one instrument. Only {@link MarketModel} modifies it and the objects that it returns. One
 * thread.
 */
public final class InstrumentMarket {

    private InstrumentDefinition definition;
    /** The splits of its asset and the changes of its symbol, in the order in which they took effect. */
    private final List<CorporateAction> actions = new ArrayList<>();

    private List<String> symbols;

    private final MarketBook book = new MarketBook();
    private final Candles candles;
    private final CandleBackfill past;
    private final TradeRing trades;
    private final DayStatistics day = new DayStatistics();
    private final VolumeProfile profile = new VolumeProfile();
    private final BookHistory history;
    private final int pastLevels;
    private final AuctionIndication auction = new AuctionIndication();
    private TradingPhase phase = TradingPhase.CLOSED;
    private boolean breakerHalts;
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
        symbols = List.of(definition.symbol());
        candles = new Candles(limits.candles(), limits.calendar());
        past = limits.past();
        for (Period period : Period.values()) {
            candles.ring(period).beginWith(() -> past.of(definition.symbol(), period));
        }
        trades = new TradeRing(limits.trades());
        history = new BookHistory(limits.books());
        pastLevels = limits.levels();
    }

    public InstrumentDefinition definition() {
        return definition;
    }

    /** All current and former symbols of the instrument, oldest first. */
    public List<String> symbols() {
        return symbols;
    }

    /** The splits of the instrument, oldest first. */
    public List<Split> splits() {
        return actions.stream()
                .filter(action -> action.isApplied(ActionKind.SPLIT))
                .map(split -> new Split(
                        split.timeMicros(),
                        split.terms().newShares(),
                        split.terms().oldShares()))
                .toList();
    }

    public MarketBook book() {
        return book;
    }

    public Candles candles() {
        return candles;
    }

    /** The stored candles of a minute, after the invented ones that the statistics of a window need. */
    public List<Candle> candlesOfWindow(Duration length) {
        return candles.ring(Period.MINUTE)
                .between(Long.MIN_VALUE, Long.MAX_VALUE, () -> past.ofWindow(symbols.getFirst(), length));
    }

    public TradeRing trades() {
        return trades;
    }

    public DayStatistics day() {
        return day;
    }

    public VolumeProfile profile() {
        return profile;
    }

    public BookHistory history() {
        return history;
    }

    public TradingPhase phase() {
        return phase;
    }

    /** Whether the circuit breaker is the reason for a halt. */
    public boolean isHaltedByBreaker() {
        return breakerHalts && phase == TradingPhase.HALTED;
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
        auction.find(book, referencePrice, lastPrice, definition.grid());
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
                symbols,
                phase,
                isHaltedByBreaker(),
                BookSnapshot.of(book, levels, number, time),
                day.copy(),
                indication(),
                newest,
                hashed);
    }

    void transfer(Snapshot snapshot) {
        phase = TradingPhase.of(snapshot.integer("phase", phase.ordinal(), 0, TradingPhase.values().length - 1));
        breakerHalts = snapshot.flag("halt by the circuit breaker", breakerHalts);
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
        snapshot.values("corporate actions", actions, CorporateAction.class, this::remember);
        profile.transfer(snapshot);
    }

    /** Initialises the instrument from the exchange's state. Its orders are added to the book afterwards. */
    void seed(ExchangeInstrument of, long outputNumber, long timeMicros) {
        touch(outputNumber, timeMicros);
        phase = TradingPhase.of(of.phase().value());
        setReferencePrice(of.marketPrice());
        lastPrice = of.lastPrice() == 0 ? AuctionIndication.NO_PRICE : of.lastPrice();
        day.begin(of.lastPrice());
        if (of.lastPrice() != 0) {
            profile.markIncomplete();
        }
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
        profile.trade(matchId, price, quantity);
    }

    /** @param completeSince the time since which the candles and statistics have all trades */
    void amend(AmendedTrade amended, TradeAmendedDecoder event, long completeSince) {
        if (trades.amend(amended) || amended.tradeTime() > completeSince) {
            candles.amend(amended, trades);
            if (event.sameDay() == Flag.YES) {
                day.amend(amended, this::pricesOf);
                profile.amend(amended);
            }
        }
        lastPrice = event.lastPrice() == 0 ? lastPrice : event.lastPrice();
        day.restate(event.lastPrice(), event.closePrice());
    }

    /** Replaces estimated prices by those of the history, if that has the same trades. */
    public void settle(Candles.Estimate estimate, Candle recorded) {
        if (candles.settle(estimate, recorded, trades)) {
            pricesOf(day.copy()).ifPresent(day::setRange);
            changed = true;
        }
    }

    private Optional<Prices> pricesOf(DayStatistics.Day sums) {
        return candles.ofNewest(sums.trades(), sums.volume(), trades);
    }

    void hashed(int topHash, int deepHash) {
        // Clear it first, or each copy would keep a reference to the previous one.
        hashed = Optional.empty();
        hashed = Optional.of(new Hashed(copy(LevelHash.DEEP), topHash, deepHash));
    }

    /** Past books keep their ticks, since the price of a cancelled order could overflow. */
    void setTicks(TicksSetDecoder event) {
        int factor = event.factor();
        definition = definition.with(event);
        referencePrice *= referencePrice == AuctionIndication.NO_PRICE ? 1 : factor;
        lastPrice *= lastPrice == AuctionIndication.NO_PRICE ? 1 : factor;
        hashed = Optional.empty();
        book.refine(factor);
        candles.refine(factor);
        trades.refine(factor);
        day.refine(factor);
        profile.refine(factor);
    }

    /** Notes a split or a change of symbol. The definition must have the present symbol. */
    void remember(CorporateAction action) {
        actions.add(action);
        actions.sort(Comparator.comparingLong(CorporateAction::sequence));
        symbols = Stream.concat(
                        actions.stream()
                                .filter(each -> each.isApplied(ActionKind.SYMBOL_CHANGE))
                                .map(CorporateAction::formerSymbol),
                        Stream.of(definition.symbol()))
                .toList();
    }

    void rename(InstrumentDefinition renamed) {
        definition = renamed;
    }

    /** Trades and past books stay as they were. Candles follow a split, but not a dividend, as charts usually do. */
    void adjust(InstrumentAdjustedDecoder event) {
        Adjustment adjustment = Adjustment.of(event);
        setReferencePrice(event.marketPrice());
        lastPrice = event.lastPrice() == 0 ? AuctionIndication.NO_PRICE : event.lastPrice();
        day.adjust(adjustment, event.lastPrice());
        if (adjustment.isSplit()) {
            candles.split(adjustment);
            profile.split(adjustment);
        }
    }

    void setBreakerHalts(boolean halts) {
        breakerHalts = halts;
    }

    void setPhase(TradingPhase to) {
        phase = to;
    }

    void setReferencePrice(long ticks) {
        referencePrice = ticks == 0 ? AuctionIndication.NO_PRICE : ticks;
    }
}
