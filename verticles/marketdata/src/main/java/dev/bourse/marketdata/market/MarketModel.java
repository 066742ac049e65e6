package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.AuctionUncrossedDecoder;
import dev.bourse.exchange.protocol.BookHashedDecoder;
import dev.bourse.exchange.protocol.DayEndedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.PriceBandsSetDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.OutputListener;
import dev.bourse.market.snapshot.Snapshot;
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
 * data. A book contains orders only while they rest, so incoming orders and waiting stop orders change none. One
 * thread, without clock or I/O.
 */
public final class MarketModel implements ExchangeModel, OutputListener {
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

    /** The instrument with a symbol, if there is one. */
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
        InstrumentDefinition definition = new InstrumentDefinition(
                event.instrumentId(),
                event.symbol(),
                asset(event.baseAssetId()),
                asset(event.quoteAssetId()),
                event.lotBaseUnits(),
                event.tickQuoteUnits());
        add(definition).touch(number, time);
        listener.instrumentAdded(number, time, definition);
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        touched(event.instrumentId()).setReferencePrice(event.marketPrice());
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        TradingPhase phase = TradingPhase.of(event.phase().value());
        int id = event.instrumentId();
        touched(id).setPhase(phase);
        listener.phaseChanged(number, time, id, phase, event.byPriceBand() == Flag.YES);
    }

    @Override
    public void onAuctionUncrossed(AuctionUncrossedDecoder event) {
        int id = event.instrumentId();
        touched(id);
        listener.uncrossed(number, time, id, event.price(), event.quantity());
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
        }
        listener.dayEnded(number, time);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        int id = event.instrumentId();
        boolean buy = event.side() == Side.BUY;
        long displayed = event.displayed();
        touched(id).book().add(event.orderId(), buy, event.price(), displayed, event.remaining() - displayed);
        listener.orderAdded(number, time, id, event.orderId(), buy, event.price(), displayed);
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
            listener.orderChanged(number, time, id, orderId, displayed);
        }
    }

    private void remove(int instrumentId, long orderId) {
        if (resting(instrumentId, orderId) != null) {
            touched(instrumentId).book().remove(orderId);
            listener.orderDeleted(number, time, instrumentId, orderId);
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
        public void asset(int id, String symbol, int decimals) {
            assets.put(id, new AssetDefinition(symbol, decimals));
        }

        @Override
        public void instrument(ExchangeInstrument of) {
            add(new InstrumentDefinition(
                            of.id(),
                            of.symbol(),
                            MarketModel.this.asset(of.base()),
                            MarketModel.this.asset(of.quote()),
                            of.lotBaseUnits(),
                            of.tickQuoteUnits()))
                    .seed(of, number, time);
        }

        @Override
        public void order(ExchangeOrder of) {
            if (!of.waits()) {
                touched(of.instrument())
                        .book()
                        .add(of.id(), of.side() == Side.BUY, of.price(), of.displayed(), of.hidden());
            }
        }
    }
}
