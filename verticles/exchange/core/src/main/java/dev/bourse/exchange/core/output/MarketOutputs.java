package dev.bourse.exchange.core.output;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.LevelHash;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.AssetAddedEncoder;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAddedEncoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetEncoder;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.InstrumentLimits;

/** Writes the outputs about assets, instruments, halts, capacities and trading days as numbered SBE messages. */
public final class MarketOutputs {
    private final OutputNumbering numbering;
    private final LevelHash topHash = new LevelHash(LevelHash.TOP);
    private final LevelHash deepHash = new LevelHash(LevelHash.DEEP);

    public MarketOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    public void assetAdded(int assetId, int decimals, long symbolFirst, long symbolLast) {
        AssetAddedEncoder assetAdded =
                numbering.begin().assetAdded().assetId(assetId).decimals(decimals);
        putSymbol(assetAdded.offset() + AssetAddedEncoder.symbolEncodingOffset(), symbolFirst, symbolLast);
        numbering.send(assetAdded);
    }

    public void instrumentAdded(CoreInstrument instrument) {
        InstrumentAddedEncoder instrumentAdded = numbering
                .begin()
                .instrumentAdded()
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
        numbering.send(instrumentAdded);
    }

    /** Begins with the previous limits of an instrument. {@link #limitsSet} adds the new ones and sends the output. */
    public InstrumentLimitsSetEncoder limitsBefore(InstrumentLimits limits) {
        return numbering
                .begin()
                .instrumentLimitsSet()
                .oldMaxOrderQuantity(limits.maxOrderQuantity())
                .oldMaxOrderValue(limits.maxOrderValue())
                .oldMaxPosition(limits.maxPosition())
                .oldMaxDayVolume(limits.maxDayVolume());
    }

    public void limitsSet(InstrumentLimitsSetEncoder output, InstrumentLimits limits, int instrumentId) {
        numbering.send(output.instrumentId(instrumentId)
                .maxOrderQuantity(limits.maxOrderQuantity())
                .maxOrderValue(limits.maxOrderValue())
                .maxPosition(limits.maxPosition())
                .maxDayVolume(limits.maxDayVolume()));
    }

    public void boundsSet(int instrumentId, Bounds after, Bounds before) {
        numbering.send(numbering
                .begin()
                .boundsSet()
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
                .maxOpenOrders(after.maxOpenOrders())
                .maxStopOrders(after.maxStopOrders())
                .maxOcoOrders(after.maxOcoOrders())
                .maxIcebergOrders(after.maxIcebergOrders())
                .exemptMarketOrders(after.exemptMarketOrders())
                .oldMaxOpenOrders(before.maxOpenOrders())
                .oldMaxStopOrders(before.maxStopOrders())
                .oldMaxOcoOrders(before.maxOcoOrders())
                .oldMaxIcebergOrders(before.maxIcebergOrders())
                .oldExemptMarketOrders(before.exemptMarketOrders())
                .queueOrders(after.queueOrders())
                .oldQueueOrders(before.queueOrders())
                .instrumentId(instrumentId));
    }

    public void matchingPolicySet(int instrumentId, MatchingPolicy policy, MatchingPolicy oldPolicy) {
        numbering.send(numbering
                .begin()
                .matchingPolicySet()
                .instrumentId(instrumentId)
                .policy(policy)
                .oldPolicy(oldPolicy));
    }

    /** Call it while the instrument still has its old fees. */
    public void feesSet(CoreInstrument instrument, FeeSchedule after, FeeAsset asset) {
        FeeSchedule before = instrument.fees;
        numbering.send(numbering
                .begin()
                .feesSet()
                .instrumentId(instrument.id)
                .feeAsset(asset)
                .oldFeeAsset(instrument.feeAsset)
                .makerFeeBps(FeeSchedule.wholeBps(after.makerPpm()))
                .makerExtraPpm(FeeSchedule.extraPpm(after.makerPpm()))
                .takerFeeBps(FeeSchedule.wholeBps(after.takerPpm()))
                .takerExtraPpm(FeeSchedule.extraPpm(after.takerPpm()))
                .oldMakerFeeBps(FeeSchedule.wholeBps(before.makerPpm()))
                .oldMakerExtraPpm(FeeSchedule.extraPpm(before.makerPpm()))
                .oldTakerFeeBps(FeeSchedule.wholeBps(before.takerPpm()))
                .oldTakerExtraPpm(FeeSchedule.extraPpm(before.takerPpm())));
    }

    public void durationsSet(int instrumentId, AuctionDurations after, AuctionDurations before) {
        numbering.send(numbering
                .begin()
                .durationsSet()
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
                .oldCalmSeconds(before.calmSeconds()));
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
        numbering.send(numbering
                .begin()
                .priceBandsSet()
                .instrumentId(instrument.id)
                .bandBps(instrument.book.guard().band())
                .collarBps(instrument.book.guard().collar())
                .oldBandBps(oldBandBps)
                .oldCollarBps(oldCollarBps)
                .referencePrice(reference == OrderBook.NO_PRICE ? 0 : reference)
                .oldReferencePrice(oldReferencePrice)
                .marketPrice(market == OrderBook.NO_PRICE ? 0 : market));
    }

    public void phaseChanged(int instrumentId, Phase phase, boolean byPriceBand) {
        numbering.send(numbering
                .begin()
                .phaseChanged()
                .instrumentId(instrumentId)
                .phase(phase)
                .byPriceBand(byPriceBand ? Flag.YES : Flag.NO));
    }

    public void marketHaltSet(int instruments, boolean halted, boolean wasHalted) {
        numbering.send(numbering
                .begin()
                .marketHaltSet()
                .instruments(instruments)
                .halted(halted ? Flag.YES : Flag.NO)
                .wasHalted(wasHalted ? Flag.YES : Flag.NO));
    }

    public void delisted(int instrumentId, long orders) {
        numbering.send(numbering
                .begin()
                .instrumentDelisted()
                .instrumentId(instrumentId)
                .orders(orders));
    }

    public void bookHashed(CoreInstrument instrument) {
        numbering.send(numbering
                .begin()
                .bookHashed()
                .instrumentId(instrument.id)
                .topHash(topHash.of(instrument.book))
                .deepHash(deepHash.of(instrument.book)));
    }

    public void uncrossed(int instrumentId, long price, long quantity) {
        numbering.send(numbering
                .begin()
                .auctionUncrossed()
                .instrumentId(instrumentId)
                .price(price)
                .quantity(quantity));
    }

    public void capacitiesSet(Capacities capacities) {
        numbering.send(numbering
                .begin()
                .capacitiesSet()
                .orders(capacities.orders())
                .ordersPerSide(capacities.ordersPerSide())
                .ordersPerAccount(capacities.ordersPerAccount())
                .accounts(capacities.accounts())
                .holdings(capacities.holdings())
                .idsPerSecond(capacities.idsPerSecond())
                .idSeconds(capacities.idSeconds()));
    }

    private void putSymbol(int at, long first, long last) {
        numbering.buffer.putLong(at, first, AssetAddedEncoder.BYTE_ORDER);
        numbering.buffer.putLong(at + Long.BYTES, last, AssetAddedEncoder.BYTE_ORDER);
    }

    public void calendarSet(Market market) {
        numbering.send(numbering.begin().calendarSet().marketId(market.id).name(market.calendar));
    }

    public void scheduled(Market market, int index) {
        Schedule schedule = market.schedule;
        numbering.send(numbering
                .begin()
                .transitionScheduled()
                .time(schedule.time(index))
                .marketId(market.id)
                .date(schedule.date(index))
                .phase(phase(schedule, index))
                .endsDay(schedule.endsDay(index) ? Flag.YES : Flag.NO));
    }

    /** Writes the change, followed by all transitions that are now scheduled for the date. */
    public void overridden(Market market, DayOverride action, int date, OverrideDayDecoder command) {
        numbering.send(numbering
                .begin()
                .dayOverridden()
                .marketId(market.id)
                .date(date)
                .by(command.by())
                .action(action)
                .reason(command.reason()));
        for (int i = 0; i < market.schedule.size(); i++) {
            if (market.schedule.date(i) == date) {
                scheduled(market, i);
            }
        }
    }

    public void transitioned(Market market, int index) {
        Schedule schedule = market.schedule;
        numbering.send(numbering
                .begin()
                .marketTransition()
                .time(schedule.time(index))
                .marketId(market.id)
                .date(schedule.date(index))
                .phase(phase(schedule, index))
                .endsDay(schedule.endsDay(index) ? Flag.YES : Flag.NO));
    }

    public void dayEnded(Market market, long orders) {
        numbering.send(
                numbering.begin().dayEnded().orders(orders).marketId(market.id).date(market.date));
    }

    private static Phase phase(Schedule schedule, int index) {
        return Phase.get((short) schedule.phase(index).code());
    }
}
