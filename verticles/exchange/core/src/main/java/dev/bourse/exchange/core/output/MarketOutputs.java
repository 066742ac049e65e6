package dev.bourse.exchange.core.output;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.LevelHash;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.AssetAddedEncoder;
import dev.bourse.exchange.protocol.AuctionUncrossedEncoder;
import dev.bourse.exchange.protocol.BookHashedEncoder;
import dev.bourse.exchange.protocol.BoundsSetEncoder;
import dev.bourse.exchange.protocol.CalendarSetEncoder;
import dev.bourse.exchange.protocol.CapacitiesSetEncoder;
import dev.bourse.exchange.protocol.DayEndedEncoder;
import dev.bourse.exchange.protocol.DayOverriddenEncoder;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.DurationsSetEncoder;
import dev.bourse.exchange.protocol.FeesSetEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedEncoder;
import dev.bourse.exchange.protocol.InstrumentDelistedEncoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetEncoder;
import dev.bourse.exchange.protocol.MarketHaltSetEncoder;
import dev.bourse.exchange.protocol.MarketTransitionEncoder;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.MatchingPolicySetEncoder;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedEncoder;
import dev.bourse.exchange.protocol.PriceBandsSetEncoder;
import dev.bourse.exchange.protocol.TransitionScheduledEncoder;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.InstrumentLimits;

/** Writes the outputs about assets, instruments, halts, capacities and trading days as numbered SBE messages. */
public final class MarketOutputs {
    private final OutputNumbering numbering;
    private final AssetAddedEncoder assetAdded = new AssetAddedEncoder();
    private final InstrumentAddedEncoder instrumentAdded = new InstrumentAddedEncoder();
    private final InstrumentLimitsSetEncoder limitsSet = new InstrumentLimitsSetEncoder();
    private final BoundsSetEncoder boundsSet = new BoundsSetEncoder();
    private final FeesSetEncoder feesSet = new FeesSetEncoder();
    private final DurationsSetEncoder durationsSet = new DurationsSetEncoder();
    private final MatchingPolicySetEncoder matchingPolicySet = new MatchingPolicySetEncoder();
    private final PriceBandsSetEncoder bandsSet = new PriceBandsSetEncoder();
    private final PhaseChangedEncoder phaseChanged = new PhaseChangedEncoder();
    private final AuctionUncrossedEncoder uncrossed = new AuctionUncrossedEncoder();
    private final MarketHaltSetEncoder marketHaltSet = new MarketHaltSetEncoder();
    private final BookHashedEncoder bookHashed = new BookHashedEncoder();
    private final LevelHash topHash = new LevelHash(LevelHash.TOP);
    private final LevelHash deepHash = new LevelHash(LevelHash.DEEP);
    private final InstrumentDelistedEncoder delisted = new InstrumentDelistedEncoder();
    private final CapacitiesSetEncoder capacitiesSet = new CapacitiesSetEncoder();
    private final CalendarSetEncoder calendarSet = new CalendarSetEncoder();
    private final TransitionScheduledEncoder scheduled = new TransitionScheduledEncoder();
    private final DayOverriddenEncoder overridden = new DayOverriddenEncoder();
    private final MarketTransitionEncoder transition = new MarketTransitionEncoder();
    private final DayEndedEncoder dayEnded = new DayEndedEncoder();

    public MarketOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void assetAdded(int assetId, int decimals, long symbolFirst, long symbolLast) {
        assetAdded
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .assetId(assetId)
                .decimals(decimals);
        putSymbol(assetAdded.offset() + AssetAddedEncoder.symbolEncodingOffset(), symbolFirst, symbolLast);
        numbering.send(AssetAddedEncoder.BLOCK_LENGTH);
    }

    public void instrumentAdded(CoreInstrument instrument) {
        instrumentAdded
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrument.id)
                .baseAssetId(instrument.baseAssetId)
                .quoteAssetId(instrument.quoteAssetId)
                .makerFeeBps(FeeSchedule.wholeBps(instrument.fees.makerPpm()))
                .takerFeeBps(FeeSchedule.wholeBps(instrument.fees.takerPpm()))
                .marketId(instrument.marketId)
                .lotBaseUnits(instrument.lotBaseUnits)
                .tickQuoteUnits(instrument.tickQuoteUnits)
                .tickDivisor(instrument.tickDivisor == 1 ? 0 : instrument.tickDivisor);
        int symbol = instrumentAdded.offset() + InstrumentAddedEncoder.symbolEncodingOffset();
        putSymbol(symbol, instrument.symbolFirst, instrument.symbolLast);
        numbering.send(InstrumentAddedEncoder.BLOCK_LENGTH);
    }

    /** Writes the previous limits of an instrument. {@link #limitsSet} adds the new limits and sends the message. */
    public void limitsBefore(InstrumentLimits limits) {
        limitsSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .oldMaxOrderQuantity(limits.maxOrderQuantity())
                .oldMaxOrderValue(limits.maxOrderValue())
                .oldMaxPosition(limits.maxPosition())
                .oldMaxDayVolume(limits.maxDayVolume());
    }

    public void limitsSet(InstrumentLimits limits, int instrumentId) {
        limitsSet
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .maxOrderQuantity(limits.maxOrderQuantity())
                .maxOrderValue(limits.maxOrderValue())
                .maxPosition(limits.maxPosition())
                .maxDayVolume(limits.maxDayVolume());
        numbering.buffer.putInt(limitsSet.offset() + InstrumentLimitsSetEncoder.paddingEncodingOffset(), 0);
        numbering.send(InstrumentLimitsSetEncoder.BLOCK_LENGTH);
    }

    public void boundsSet(int instrumentId, Bounds after, Bounds before) {
        boundsSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .minOrderValue(after.minOrderValue())
                .maxIcebergParts(after.maxIcebergParts())
                .maxTrailingStops(after.maxTrailingStops())
                .maxTrades(after.maxTrades())
                .maxRoundOrders(after.maxRoundOrders())
                .oldMinOrderValue(before.minOrderValue())
                .oldMaxIcebergParts(before.maxIcebergParts())
                .oldMaxTrailingStops(before.maxTrailingStops())
                .oldMaxTrades(before.maxTrades())
                .oldMaxRoundOrders(before.maxRoundOrders())
                .instrumentId(instrumentId);
        numbering.buffer.putInt(boundsSet.offset() + BoundsSetEncoder.paddingEncodingOffset(), 0);
        numbering.send(BoundsSetEncoder.BLOCK_LENGTH);
    }

    public void matchingPolicySet(int instrumentId, MatchingPolicy policy, MatchingPolicy oldPolicy) {
        matchingPolicySet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .policy(policy)
                .oldPolicy(oldPolicy);
        numbering.send(MatchingPolicySetEncoder.BLOCK_LENGTH);
    }

    public void feesSet(int instrumentId, FeeSchedule after, FeeSchedule before) {
        feesSet.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .makerFeeBps(FeeSchedule.wholeBps(after.makerPpm()))
                .makerExtraPpm(FeeSchedule.extraPpm(after.makerPpm()))
                .takerFeeBps(FeeSchedule.wholeBps(after.takerPpm()))
                .takerExtraPpm(FeeSchedule.extraPpm(after.takerPpm()))
                .oldMakerFeeBps(FeeSchedule.wholeBps(before.makerPpm()))
                .oldMakerExtraPpm(FeeSchedule.extraPpm(before.makerPpm()))
                .oldTakerFeeBps(FeeSchedule.wholeBps(before.takerPpm()))
                .oldTakerExtraPpm(FeeSchedule.extraPpm(before.takerPpm()));
        numbering.send(FeesSetEncoder.BLOCK_LENGTH);
    }

    public void durationsSet(int instrumentId, AuctionDurations after, AuctionDurations before) {
        durationsSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .auctionSeconds(after.auctionSeconds())
                .extensionSeconds(after.extensionSeconds())
                .reopeningSeconds(after.reopeningSeconds())
                .randomEndSeconds(after.randomEndSeconds())
                .calmSeconds(after.calmSeconds())
                .oldAuctionSeconds(before.auctionSeconds())
                .oldExtensionSeconds(before.extensionSeconds())
                .oldReopeningSeconds(before.reopeningSeconds())
                .oldRandomEndSeconds(before.randomEndSeconds())
                .oldCalmSeconds(before.calmSeconds());
        numbering.send(DurationsSetEncoder.BLOCK_LENGTH);
    }

    /** Writes a change of the reference price that no command requested. */
    public void bandsSet(CoreInstrument instrument, long oldReferencePrice) {
        bandsSet(
                instrument,
                instrument.book.guard().band(),
                instrument.book.guard().collar(),
                oldReferencePrice);
    }

    public void bandsSet(CoreInstrument instrument, int oldBandBps, int oldCollarBps, long oldReferencePrice) {
        long reference = instrument.book.guard().reference();
        long market = instrument.book.guard().market();
        bandsSet.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrument.id)
                .bandBps(instrument.book.guard().band())
                .collarBps(instrument.book.guard().collar())
                .oldBandBps(oldBandBps)
                .oldCollarBps(oldCollarBps)
                .referencePrice(reference == OrderBook.NO_PRICE ? 0 : reference)
                .oldReferencePrice(oldReferencePrice)
                .marketPrice(market == OrderBook.NO_PRICE ? 0 : market);
        numbering.buffer.putInt(bandsSet.offset() + PriceBandsSetEncoder.paddingEncodingOffset(), 0);
        numbering.send(PriceBandsSetEncoder.BLOCK_LENGTH);
    }

    public void phaseChanged(int instrumentId, Phase phase, boolean byPriceBand) {
        phaseChanged
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .phase(phase)
                .byPriceBand(byPriceBand ? Flag.YES : Flag.NO);
        numbering.send(PhaseChangedEncoder.BLOCK_LENGTH);
    }

    public void marketHaltSet(int instruments, boolean halted, boolean wasHalted) {
        marketHaltSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instruments(instruments)
                .halted(halted ? Flag.YES : Flag.NO)
                .wasHalted(wasHalted ? Flag.YES : Flag.NO);
        numbering.send(MarketHaltSetEncoder.BLOCK_LENGTH);
    }

    public void delisted(int instrumentId, long orders) {
        delisted.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .orders(orders);
        numbering.buffer.putInt(delisted.offset() + InstrumentDelistedEncoder.paddingEncodingOffset(), 0);
        numbering.send(InstrumentDelistedEncoder.BLOCK_LENGTH);
    }

    public void bookHashed(CoreInstrument instrument) {
        bookHashed
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrument.id)
                .topHash(topHash.of(instrument.book))
                .deepHash(deepHash.of(instrument.book))
                .padding(0);
        numbering.send(BookHashedEncoder.BLOCK_LENGTH);
    }

    public void uncrossed(int instrumentId, long price, long quantity) {
        uncrossed
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .instrumentId(instrumentId)
                .price(price)
                .quantity(quantity);
        int padding = uncrossed.offset() + AuctionUncrossedEncoder.paddingEncodingOffset();
        numbering.buffer.putInt(padding, 0);
        numbering.send(AuctionUncrossedEncoder.BLOCK_LENGTH);
    }

    public void capacitiesSet(Capacities capacities) {
        capacitiesSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .orders(capacities.orders())
                .ordersPerSide(capacities.ordersPerSide())
                .ordersPerAccount(capacities.ordersPerAccount())
                .accounts(capacities.accounts())
                .holdings(capacities.holdings())
                .idsPerSecond(capacities.idsPerSecond())
                .idSeconds(capacities.idSeconds());
        numbering.buffer.putInt(capacitiesSet.offset() + CapacitiesSetEncoder.paddingEncodingOffset(), 0);
        numbering.send(CapacitiesSetEncoder.BLOCK_LENGTH);
    }

    private void putSymbol(int at, long first, long last) {
        numbering.buffer.putLong(at, first, AssetAddedEncoder.BYTE_ORDER);
        numbering.buffer.putLong(at + Long.BYTES, last, AssetAddedEncoder.BYTE_ORDER);
    }

    public void calendarSet(Market market) {
        calendarSet
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .marketId(market.id)
                .name(market.calendar);
        numbering.send(CalendarSetEncoder.BLOCK_LENGTH);
    }

    public void scheduled(Market market, int index) {
        Schedule schedule = market.schedule;
        scheduled
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .time(schedule.time(index))
                .marketId(market.id)
                .date(schedule.date(index))
                .phase(phase(schedule, index))
                .endsDay(schedule.endsDay(index) ? Flag.YES : Flag.NO);
        numbering.send(TransitionScheduledEncoder.BLOCK_LENGTH);
    }

    /** Writes the change, followed by all transitions that are now scheduled for the date. */
    public void overridden(Market market, DayOverride action, int date, OverrideDayDecoder command) {
        overridden
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .marketId(market.id)
                .date(date)
                .by(command.by())
                .action(action)
                .reason(command.reason());
        numbering.send(DayOverriddenEncoder.BLOCK_LENGTH);
        for (int i = 0; i < market.schedule.size(); i++) {
            if (market.schedule.date(i) == date) {
                scheduled(market, i);
            }
        }
    }

    public void transitioned(Market market, int index) {
        Schedule schedule = market.schedule;
        transition
                .wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .time(schedule.time(index))
                .marketId(market.id)
                .date(schedule.date(index))
                .phase(phase(schedule, index))
                .endsDay(schedule.endsDay(index) ? Flag.YES : Flag.NO);
        numbering.send(MarketTransitionEncoder.BLOCK_LENGTH);
    }

    public void dayEnded(Market market, long orders) {
        dayEnded.wrapAndApplyHeader(numbering.buffer, 0, numbering.header)
                .outputNumber(numbering.next())
                .commandNumber(numbering.commandNumber)
                .timestamp(numbering.timestamp)
                .correlationId(numbering.correlationId)
                .orders(orders)
                .marketId(market.id)
                .date(market.date);
        numbering.send(DayEndedEncoder.BLOCK_LENGTH);
    }

    private static Phase phase(Schedule schedule, int index) {
        return Phase.get((short) schedule.phase(index).code());
    }
}
