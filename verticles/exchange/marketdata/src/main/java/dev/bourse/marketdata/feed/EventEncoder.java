package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.TradingPhase;
import dev.bourse.marketdata.protocol.AuctionEndedEncoder;
import dev.bourse.marketdata.protocol.DayClosedEncoder;
import dev.bourse.marketdata.protocol.Flag;
import dev.bourse.marketdata.protocol.InstrumentListedEncoder;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.OrderAddedEncoder;
import dev.bourse.marketdata.protocol.OrderChangedEncoder;
import dev.bourse.marketdata.protocol.OrderDeletedEncoder;
import dev.bourse.marketdata.protocol.OrderExecutedEncoder;
import dev.bourse.marketdata.protocol.Phase;
import dev.bourse.marketdata.protocol.PhaseSetEncoder;
import dev.bourse.marketdata.protocol.PricesAdjustedEncoder;
import dev.bourse.marketdata.protocol.Side;
import dev.bourse.marketdata.protocol.SymbolChangedEncoder;
import dev.bourse.marketdata.protocol.TicksRefinedEncoder;
import dev.bourse.marketdata.protocol.TradeRestatedEncoder;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import java.util.List;
import java.util.Objects;
import org.agrona.collections.Int2ObjectHashMap;

/** Encodes market events into the ring of their sector. Each event carries the number of the previous one. */
final class EventEncoder implements MarketListener {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final FeedSectors sectors;
    private final List<SectorPublisher> publishers;
    private final Int2ObjectHashMap<EventBuffer> byInstrument = new Int2ObjectHashMap<>();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final InstrumentListedEncoder listed = new InstrumentListedEncoder();
    private final TicksRefinedEncoder refined = new TicksRefinedEncoder();
    private final PhaseSetEncoder phaseSet = new PhaseSetEncoder();
    private final OrderAddedEncoder added = new OrderAddedEncoder();
    private final OrderChangedEncoder changed = new OrderChangedEncoder();
    private final OrderDeletedEncoder deleted = new OrderDeletedEncoder();
    private final OrderExecutedEncoder executed = new OrderExecutedEncoder();
    private final AuctionEndedEncoder ended = new AuctionEndedEncoder();
    private final TradeRestatedEncoder restated = new TradeRestatedEncoder();
    private final DayClosedEncoder dayClosed = new DayClosedEncoder();
    private final PricesAdjustedEncoder adjusted = new PricesAdjustedEncoder();
    private final SymbolChangedEncoder renamed = new SymbolChangedEncoder();

    EventEncoder(FeedSectors sectors, List<SectorPublisher> publishers) {
        this.sectors = sectors;
        this.publishers = publishers;
    }

    /** Adds an instrument to the sector of its first symbol, which it never leaves. */
    void assign(int instrumentId, String firstSymbol) {
        SectorPublisher publisher = publishers.get(sectors.of(firstSymbol));
        publisher.add(instrumentId);
        byInstrument.put(instrumentId, publisher.events());
    }

    private EventBuffer eventsOf(int instrumentId) {
        return Objects.requireNonNull(byInstrument.get(instrumentId));
    }

    @Override
    public void instrumentAdded(long number, long time, InstrumentDefinition definition) {
        assign(definition.id(), definition.symbol());
        EventBuffer events = eventsOf(definition.id());
        listed.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .lotBaseUnits(definition.lotBaseUnits())
                .tickQuoteUnits(definition.tickQuoteUnits())
                .tickDivisor(definition.ticks().divisor())
                .instrumentId(definition.id())
                .baseDecimals(definition.base().decimals())
                .quoteDecimals(definition.quote().decimals())
                .symbol(definition.symbol())
                .baseAsset(definition.base().symbol())
                .quoteAsset(definition.quote().symbol());
        events.append(number, HEADER + InstrumentListedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void ticksRefined(long number, long time, int instrumentId, int tickDivisor, int factor) {
        EventBuffer events = eventsOf(instrumentId);
        refined.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .instrumentId(instrumentId)
                .tickDivisor(tickDivisor)
                .factor(factor);
        events.append(number, HEADER + TicksRefinedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void phaseChanged(long number, long time, int instrumentId, TradingPhase phase, boolean byPriceBand) {
        EventBuffer events = eventsOf(instrumentId);
        phaseSet.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .instrumentId(instrumentId)
                .phase(Phase.get((short) phase.ordinal()))
                .byPriceBand(byPriceBand ? Flag.YES : Flag.NO);
        events.append(number, HEADER + PhaseSetEncoder.BLOCK_LENGTH);
    }

    @Override
    public void orderAdded(
            long number, long time, int instrumentId, long orderId, boolean buy, long price, long displayed) {
        EventBuffer events = eventsOf(instrumentId);
        added.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .orderId(orderId)
                .price(price)
                .quantity(displayed)
                .instrumentId(instrumentId)
                .side(buy ? Side.BUY : Side.SELL);
        events.append(number, HEADER + OrderAddedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void orderChanged(long number, long time, int instrumentId, long orderId, long displayed) {
        EventBuffer events = eventsOf(instrumentId);
        changed.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .orderId(orderId)
                .quantity(displayed)
                .instrumentId(instrumentId);
        events.append(number, HEADER + OrderChangedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void orderDeleted(long number, long time, int instrumentId, long orderId) {
        EventBuffer events = eventsOf(instrumentId);
        deleted.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .orderId(orderId)
                .instrumentId(instrumentId);
        events.append(number, HEADER + OrderDeletedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void orderExecuted(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            Aggressor aggressor) {
        encode(number, time, instrumentId, orderId, matchId, price, quantity)
                .aggressor(dev.bourse.marketdata.protocol.Aggressor.get((short) aggressor.ordinal()))
                .counts(Flag.YES);
        eventsOf(instrumentId).append(number, HEADER + OrderExecutedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void orderAuctioned(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            boolean counts) {
        encode(number, time, instrumentId, orderId, matchId, price, quantity)
                .aggressor(dev.bourse.marketdata.protocol.Aggressor.AUCTION)
                .counts(counts ? Flag.YES : Flag.NO);
        eventsOf(instrumentId).append(number, HEADER + OrderExecutedEncoder.BLOCK_LENGTH);
    }

    private OrderExecutedEncoder encode(
            long number, long time, int instrumentId, long orderId, long matchId, long price, long quantity) {
        EventBuffer events = eventsOf(instrumentId);
        return executed.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .orderId(orderId)
                .matchId(matchId)
                .price(price)
                .quantity(quantity)
                .instrumentId(instrumentId);
    }

    @Override
    public void tradeAmended(int instrumentId, AmendedTrade amended) {
        EventBuffer events = eventsOf(instrumentId);
        restated.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(amended.number())
                .previous(events.lastNumber())
                .time(amended.time())
                .matchId(amended.matchId())
                .tradeTime(amended.tradeTime())
                .oldPrice(amended.oldPrice())
                .oldQuantity(amended.oldQuantity())
                .price(amended.price())
                .quantity(amended.quantity())
                .instrumentId(instrumentId);
        events.append(amended.number(), HEADER + TradeRestatedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void uncrossed(long number, long time, int instrumentId, long price, long quantity) {
        EventBuffer events = eventsOf(instrumentId);
        ended.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .price(price)
                .quantity(quantity)
                .instrumentId(instrumentId);
        events.append(number, HEADER + AuctionEndedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void adjusted(long number, long time, int instrumentId, Adjustment adjustment) {
        EventBuffer events = eventsOf(instrumentId);
        adjusted.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .priceCut(adjustment.priceCut())
                .newShares((int) adjustment.newShares())
                .oldShares((int) adjustment.oldShares())
                .instrumentId(instrumentId);
        events.append(number, HEADER + PricesAdjustedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void renamed(long number, long time, InstrumentDefinition definition) {
        EventBuffer events = eventsOf(definition.id());
        renamed.wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                .number(number)
                .previous(events.lastNumber())
                .time(time)
                .instrumentId(definition.id())
                .symbol(definition.symbol())
                .baseAsset(definition.base().symbol());
        events.append(number, HEADER + SymbolChangedEncoder.BLOCK_LENGTH);
    }

    @Override
    public void dayEnded(long number, long time) {
        for (SectorPublisher publisher : publishers) {
            EventBuffer events = publisher.events();
            dayClosed
                    .wrapAndApplyHeader(events.buffer(), events.nextOffset(), header)
                    .number(number)
                    .previous(events.lastNumber())
                    .time(time);
            events.append(number, HEADER + DayClosedEncoder.BLOCK_LENGTH);
        }
    }
}
