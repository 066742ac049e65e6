package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.AuctionUncrossedDecoder;
import dev.bourse.exchange.protocol.BookHashedDecoder;
import dev.bourse.exchange.protocol.BookListener;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.IndexChangedDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.InstrumentDelistedDecoder;
import dev.bourse.exchange.protocol.JournalListener;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.MarketBuyFundedDecoder;
import dev.bourse.exchange.protocol.MarketHaltSetDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.StatusListener;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.protocol.VersionSwitchedDecoder;
import dev.bourse.exchange.risk.BreakerRules;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.IndexState;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the public market data of all instruments from the exchange's outputs. The same outputs always give the same
 * data. A book contains orders only while they rest, so incoming orders and waiting stop orders change none. The market
 * orders of an auction only show in its indicative result. One thread, without clock or I/O.
 */
public final class MarketModel
        implements ExchangeModel, ListingListener, BookListener, TradeListener, StatusListener, JournalListener {
    private final MarketLimits limits;
    private final MarketListener listener;
    private final OutputDecoder decoder = new OutputDecoder(this);
    private final Map<Integer, AssetDefinition> assets = new HashMap<>();
    private final Int2ObjectHashMap<InstrumentMarket> byId = new Int2ObjectHashMap<>();
    private final Map<String, InstrumentMarket> bySymbol = new HashMap<>();
    private final List<InstrumentMarket> all = new ArrayList<>();
    private long number;
    private long time;
    private long since;
    /** In microseconds. All trades since this time are known. */
    private long completeSince = Long.MIN_VALUE;

    public MarketModel(MarketLimits limits, MarketListener listener) {
        this.limits = limits;

        this.listener = listener;
    }

    /** The number of the last output, 0 before the first. */
    @Override
    public long number() {
        return number;
    }

    /**
     * Outputs up to this number were not read, 0 if all were read. Books are complete, but candles, trades and
     * statistics start after it.
     */
    @Override
    public long since() {
        return since;
    }

    /**
     * All trades and books since this time are known, in microseconds since 1970 UTC. {@link Long#MIN_VALUE} if all are
     * known.
     */
    public long completeSince() {
        return completeSince;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
        time = snapshot.number("time", time);
        since = snapshot.number("since", since);
        completeSince = snapshot.number("complete since", completeSince);
        snapshot.values("assets", assets, int.class, AssetDefinition.class);
        snapshot.objects(
                "instruments",
                all,
                InstrumentDefinition.class,
                InstrumentMarket::definition,
                this::add,
                market -> market.transfer(snapshot));
        if (snapshot.isLoading()) {
            all.forEach(this::index);
        }
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        number = exchangeState.number();
        time = exchangeState.time();
        since = exchangeState.number();
        completeSince = exchangeState.time();
        exchangeState.visit(new Seed());
    }

    /** The time of the last output in microseconds. */
    public long time() {
        return time;
    }

    /** The instruments in the order in which they were added. Unmodifiable. */
    public List<InstrumentMarket> instruments() {
        return Collections.unmodifiableList(all);
    }

    /** Finds an instrument by its current or a former symbol. */
    public Optional<InstrumentMarket> instrument(String symbol) {
        return Optional.ofNullable(bySymbol.get(symbol));
    }

    /** The instrument with an id, or null. */
    public @Nullable InstrumentMarket instrument(int id) {
        return byId.get(id);
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        decoder.decode(buffer, offset);
    }

    @Override
    public void onVersionSwitched(VersionSwitchedDecoder event) {}

    /** The host of the model keeps track of the timelines. */
    @Override
    public void onTimelineBegan(TimelineBeganDecoder event) {}

    /** Completes all candles whose periods have ended by the given time. */
    public void advanceCandles(long timeMicros) {
        for (InstrumentMarket each : all) {
            each.candles().advance(timeMicros);
        }
    }

    @Override
    public void onHeader(long number, long timeMicros) {
        this.number = number;
        time = timeMicros;
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        assets.put(event.assetId(), new AssetDefinition(event.symbol(), event.decimals()));
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        InstrumentDefinition definition =
                InstrumentDefinition.of(event, asset(event.baseAssetId()), asset(event.quoteAssetId()));
        add(definition).touch(number, time);
        listener.instrumentAdded(number, time, definition);
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        touched(event.instrumentId()).setTicks(event);
        if (event.factor() != 1) {
            listener.ticksRefined(number, time, event.instrumentId(), event.tickDivisor(), event.factor());
        }
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        touched(event.instrumentId()).setReferencePrice(event.marketPrice());
    }

    @Override
    public void onIndexChanged(IndexChangedDecoder event) {
        for (InstrumentMarket each : all) {
            boolean before = each.isHaltedByBreaker();
            each.setBreakerHalts(event.halting() == Flag.YES);
            if (each.isHaltedByBreaker() != before) {
                each.touch(number, time);
            }
        }
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        TradingPhase phase = TradingPhase.of(event.phase().value());
        int id = event.instrumentId();
        touched(id).setPhase(phase);
        listener.phaseChanged(number, time, id, phase, event.byPriceBand() == Flag.YES);
    }

    /** Nothing to do: earlier outputs have already changed the phase of each instrument. */
    @Override
    public void onMarketHaltSet(MarketHaltSetDecoder event) {}

    /** The cancellations and the change of the phase came before. */
    @Override
    public void onInstrumentDelisted(InstrumentDelistedDecoder event) {}

    @Override
    public void onAuctionUncrossed(AuctionUncrossedDecoder event) {
        int id = event.instrumentId();
        touched(id);
        listener.uncrossed(number, time, id, event.price(), event.quantity());
    }

    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        CorporateAction action = CorporateAction.of(event);
        if (action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            if (action.renamesAsset()) {
                assets.put(
                        action.asset(),
                        new AssetDefinition(
                                action.terms().symbol(), asset(action.asset()).decimals()));
            }
            for (InstrumentMarket each : all) {
                InstrumentDefinition renamed = each.definition().after(action);
                if (!renamed.equals(each.definition())) {
                    touched(renamed.id()).rename(renamed);
                }
            }
            listener.renamed(number, time, touched(action.instrument()).definition());
        }
        remember(action);
    }

    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        touched(event.instrumentId()).adjust(event);
        listener.adjusted(number, time, event.instrumentId(), Adjustment.of(event));
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        if (event.moved() == Flag.YES) {
            remove(event.instrumentId(), event.orderId());
        }
    }

    private void remember(CorporateAction action) {
        InstrumentMarket named = byId.get(action.instrument());
        if (named != null && action.isApplied(ActionKind.SYMBOL_CHANGE)) {
            named.remember(action);
            index(named);
        } else if (action.isApplied(ActionKind.SPLIT)) {
            AssetDefinition base = asset(action.asset());
            all.stream().filter(each -> each.definition().base().equals(base)).forEach(each -> each.remember(action));
        }
    }

    private void index(InstrumentMarket instrument) {
        instrument.symbols().forEach(symbol -> bySymbol.put(symbol, instrument));
    }

    @Override
    public void onBookHashed(BookHashedDecoder event) {
        touched(event.instrumentId()).hashed(event.topHash(), event.deepHash());
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        for (InstrumentMarket each : instruments()) {
            each.touch(number, time);
            each.day().endDay();
            each.profile().endDay();
        }
        listener.dayEnded(number, time);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        int id = event.instrumentId();
        boolean buy = event.side() == Side.BUY;
        long displayed = event.displayed();
        touched(id).book().add(event.orderId(), buy, event.price(), displayed, event.remaining() - displayed);
        if (event.price() != 0) {
            listener.orderAdded(number, time, id, event.orderId(), buy, event.price(), displayed);
        }
    }

    @Override
    public void onMarketBuyFunded(MarketBuyFundedDecoder event) {
        if (resting(event.instrumentId(), event.orderId()) != null) {
            touched(event.instrumentId()).book().setHighestPrice(event.orderId(), event.highestPrice());
        }
    }

    /**
     * The incoming order of a match is in no book, so only the event of the resting order counts. In an auction, the
     * buyer's event comes first.
     */
    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (event.liquidity() == Liquidity.TAKER) {
            return;
        }
        boolean buy = event.side() == Side.BUY;
        boolean auction = event.liquidity() == Liquidity.AUCTION;
        boolean counts = !auction || !buy;
        Aggressor aggressor = auction ? Aggressor.AUCTION : buy ? Aggressor.SELL : Aggressor.BUY;
        int id = event.instrumentId();
        long orderId = event.orderId();
        long matchId = event.matchId();
        long price = event.price();
        long quantity = event.quantity();
        InstrumentMarket instrument = touched(id);
        instrument.book().execute(orderId, quantity);
        if (counts) {
            instrument.trade(matchId, price, quantity, aggressor);
        }
        if (auction) {
            listener.orderAuctioned(number, time, id, orderId, matchId, price, quantity, counts);
        } else {
            listener.orderExecuted(number, time, id, orderId, matchId, price, quantity, aggressor);
        }
    }

    /** Both sides have an event, and the seller's is the second. */
    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        if (event.side() == Side.SELL) {
            AmendedTrade amended = AmendedTrade.of(event);
            touched(event.instrumentId()).amend(amended, event, completeSince);
            listener.tradeAmended(event.instrumentId(), amended);
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        remove(event.instrumentId(), event.orderId());
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        int id = event.instrumentId();
        long orderId = event.orderId();
        if (event.keptPriority() != Flag.YES) {
            remove(id, orderId);
        } else if (resting(id, orderId) != null) {
            long displayed = touched(id).book().reduce(orderId, event.remaining());
            if (touched(id).book().shows(orderId)) {
                listener.orderChanged(number, time, id, orderId, displayed);
            }
        }
    }

    private void remove(int instrumentId, long orderId) {
        if (resting(instrumentId, orderId) != null) {
            boolean shown = touched(instrumentId).book().shows(orderId);
            touched(instrumentId).book().remove(orderId);
            if (shown) {
                listener.orderDeleted(number, time, instrumentId, orderId);
            }
        }
    }

    private @Nullable InstrumentMarket resting(int instrumentId, long orderId) {
        InstrumentMarket instrument = instrument(instrumentId);
        return instrument != null && instrument.book().has(orderId) ? instrument : null;
    }

    /** The instrument that an output changes. The change is recorded. */
    private InstrumentMarket touched(int id) {
        InstrumentMarket instrument = byId.get(id);
        if (instrument == null) {
            throw new IllegalArgumentException("output " + number + " refers to the unknown instrument " + id);
        }
        instrument.touch(number, time);
        return instrument;
    }

    private InstrumentMarket add(InstrumentDefinition definition) {
        InstrumentMarket instrument = new InstrumentMarket(definition, limits);
        byId.put(definition.id(), instrument);
        bySymbol.put(definition.symbol(), instrument);
        all.add(instrument);
        return instrument;
    }

    private AssetDefinition asset(int id) {
        AssetDefinition asset = assets.get(id);
        if (asset == null) {
            throw new IllegalArgumentException("output " + number + " refers to the unknown asset " + id);
        }
        return asset;
    }

    /** Initialises a market from the exchange's state. */
    private final class Seed implements ExchangeStateVisitor {
        @Override
        public void circuitBreaker(BreakerRules rules, IndexState index) {
            all.forEach(each -> each.setBreakerHalts(index.halting()));
        }

        @Override
        public void asset(int id, String symbol, int decimals) {
            assets.put(id, new AssetDefinition(symbol, decimals));
        }

        @Override
        public void instrument(ExchangeInstrument of) {
            add(InstrumentDefinition.of(of, MarketModel.this.asset(of.base()), MarketModel.this.asset(of.quote())))
                    .seed(of, number, time);
        }

        @Override
        public void action(CorporateAction action) {
            remember(action);
        }

        @Override
        public void order(ExchangeOrder of) {
            if (!of.waits()) {
                MarketBook book = touched(of.instrument()).book();
                book.add(of.id(), of.side() == Side.BUY, of.price(), of.displayed(), of.hidden());
                if (of.side() == Side.BUY && of.price() == 0) {
                    book.setHighestPrice(of.id(), of.highestPrice());
                }
            }
        }
    }
}
