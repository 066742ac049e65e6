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
import dev.bourse.exchange.state.OutputListener;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import org.jspecify.annotations.Nullable;

/**
 * Applies outputs to a market and notifies its listener of the public events. A book contains orders only while they
 * rest. Outputs about incoming orders and waiting stop orders change no book.
 */
final class MarketUpdater implements OutputListener {
    private final MarketModel market;
    private final MarketListener listener;

    MarketUpdater(MarketModel market, MarketListener listener) {
        this.market = market;
        this.listener = listener;
    }

    @Override
    public long number() {
        return market.number;
    }

    @Override
    public void onHeader(long number, long timeMicros) {
        market.number = number;
        market.time = timeMicros;
    }

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        market.assets.put(event.assetId(), new AssetDefinition(event.symbol(), event.decimals()));
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        InstrumentDefinition definition = new InstrumentDefinition(
                event.instrumentId(),
                event.symbol(),
                market.asset(event.baseAssetId()),
                market.asset(event.quoteAssetId()),
                event.lotBaseUnits(),
                event.tickQuoteUnits());
        market.add(definition).touch(market.number, market.time);
        listener.instrumentAdded(market.number, market.time, definition);
    }

    @Override
    public void onPriceBandsSet(PriceBandsSetDecoder event) {
        market.touched(event.instrumentId()).setReferencePrice(event.marketPrice());
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        TradingPhase phase = TradingPhase.of(event.phase().value());
        int id = event.instrumentId();
        market.touched(id).setPhase(phase);
        listener.phaseChanged(market.number, market.time, id, phase, event.byPriceBand() == Flag.YES);
    }

    @Override
    public void onAuctionUncrossed(AuctionUncrossedDecoder event) {
        int id = event.instrumentId();
        market.touched(id);
        listener.uncrossed(market.number, market.time, id, event.price(), event.quantity());
    }

    @Override
    public void onBookHashed(BookHashedDecoder event) {
        market.touched(event.instrumentId()).hashed(event.topHash(), event.deepHash());
    }

    @Override
    public void onDayEnded(DayEndedDecoder event) {
        for (InstrumentMarket each : market.instruments()) {
            each.touch(market.number, market.time);
            each.day().endDay();
        }
        listener.dayEnded(market.number, market.time);
    }

    @Override
    public void onOrderRested(OrderRestedDecoder event) {
        int id = event.instrumentId();
        boolean buy = event.side() == Side.BUY;
        long displayed = event.displayed();
        market.touched(id).book().add(event.orderId(), buy, event.price(), displayed, event.remaining() - displayed);
        listener.orderAdded(market.number, market.time, id, event.orderId(), buy, event.price(), displayed);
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
        InstrumentMarket instrument = market.touched(id);
        instrument.book().execute(orderId, quantity);
        if (counts) {
            instrument.trade(matchId, price, quantity, aggressor);
        }
        if (auction) {
            listener.orderAuctioned(market.number, market.time, id, orderId, matchId, price, quantity, counts);
        } else {
            listener.orderExecuted(market.number, market.time, id, orderId, matchId, price, quantity, aggressor);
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
            long displayed = market.touched(id).book().reduce(orderId, event.remaining());
            listener.orderChanged(market.number, market.time, id, orderId, displayed);
        }
    }

    private void remove(int instrumentId, long orderId) {
        if (resting(instrumentId, orderId) != null) {
            market.touched(instrumentId).book().remove(orderId);
            listener.orderDeleted(market.number, market.time, instrumentId, orderId);
        }
    }

    private @Nullable InstrumentMarket resting(int instrumentId, long orderId) {
        InstrumentMarket instrument = market.instrument(instrumentId);
        return instrument != null && instrument.book().has(orderId) ? instrument : null;
    }
}
