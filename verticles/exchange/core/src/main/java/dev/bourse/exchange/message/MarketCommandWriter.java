package dev.bourse.exchange.message;

import dev.bourse.exchange.protocol.AddAssetEncoder;
import dev.bourse.exchange.protocol.AddInstrumentEncoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentEncoder;
import dev.bourse.exchange.protocol.ChangePhaseEncoder;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.DelistInstrumentEncoder;
import dev.bourse.exchange.protocol.EndDayEncoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.HashBookEncoder;
import dev.bourse.exchange.protocol.MarkSnapshotEncoder;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OverrideDayEncoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.ScheduleTransitionEncoder;
import dev.bourse.exchange.protocol.SetCalendarEncoder;
import dev.bourse.exchange.protocol.SetCapacitiesEncoder;
import dev.bourse.exchange.protocol.SetFeesEncoder;
import dev.bourse.exchange.protocol.SetInstrumentLimitsEncoder;
import dev.bourse.exchange.protocol.SetMarketHaltEncoder;
import dev.bourse.exchange.protocol.SetMatchingPolicyEncoder;
import dev.bourse.exchange.protocol.SetPriceBandsEncoder;
import dev.bourse.exchange.protocol.TickEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Writes commands for assets, instruments, markets and time as SBE messages, like {@link CommandWriter}. Not
 * thread-safe.
 */
public final class MarketCommandWriter {
    /** Keeps the current limit or price. */
    public static final long KEEP = Long.MIN_VALUE;
    /** Keeps the current basis points or the current 32-bit limit. */
    public static final int KEEP_INT = Integer.MIN_VALUE;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AddAssetEncoder addAsset = new AddAssetEncoder();
    private final AddInstrumentEncoder addInstrument = new AddInstrumentEncoder();
    private final SetInstrumentLimitsEncoder setInstrumentLimits = new SetInstrumentLimitsEncoder();
    private final SetCapacitiesEncoder setCapacities = new SetCapacitiesEncoder();
    private final SetFeesEncoder setFees = new SetFeesEncoder();
    private final SetMatchingPolicyEncoder setMatchingPolicy = new SetMatchingPolicyEncoder();
    private final SetPriceBandsEncoder setPriceBands = new SetPriceBandsEncoder();
    private final SetMarketHaltEncoder setMarketHalt = new SetMarketHaltEncoder();
    private final HashBookEncoder hashBook = new HashBookEncoder();
    private final DelistInstrumentEncoder delistInstrument = new DelistInstrumentEncoder();
    private final ChangePhaseEncoder changePhase = new ChangePhaseEncoder();
    private final CancelAllOfInstrumentEncoder cancelAllOfInstrument = new CancelAllOfInstrumentEncoder();
    private final TickEncoder tick = new TickEncoder();
    private final EndDayEncoder endDay = new EndDayEncoder();
    private final MarkSnapshotEncoder markSnapshot = new MarkSnapshotEncoder();
    private final SetCalendarEncoder setCalendar = new SetCalendarEncoder();
    private final ScheduleTransitionEncoder scheduleTransition = new ScheduleTransitionEncoder();
    private final OverrideDayEncoder overrideDay = new OverrideDayEncoder();
    private final MutableDirectBuffer buffer;

    MarketCommandWriter(MutableDirectBuffer buffer) {
        this.buffer = buffer;
    }

    /** Adds an asset. */
    public int addAsset(long correlationId, int assetId, int decimals, String symbol) {
        addAsset.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .assetId(assetId)
                .decimals(decimals)
                .symbol(symbol);
        return HEADER + AddAssetEncoder.BLOCK_LENGTH;
    }

    /** Adds an instrument in phase CLOSED with the default collar and price band, and no limits. */
    public int addInstrument(
            long correlationId,
            int instrumentId,
            int baseAssetId,
            int quoteAssetId,
            int makerFeeBps,
            int takerFeeBps,
            long lotBaseUnits,
            long tickQuoteUnits,
            String symbol) {
        addInstrument
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .baseAssetId(baseAssetId)
                .quoteAssetId(quoteAssetId)
                .makerFeeBps(makerFeeBps)
                .takerFeeBps(takerFeeBps)
                .marketId(0)
                .lotBaseUnits(lotBaseUnits)
                .tickQuoteUnits(tickQuoteUnits)
                .symbol(symbol);
        return HEADER + AddInstrumentEncoder.BLOCK_LENGTH;
    }

    /** Assigns the instrument of the last {@link #addInstrument} to another market than the first. */
    public void inMarket(int marketId) {
        addInstrument.marketId(marketId);
    }

    /**
     * Sets an instrument's risk limits for every account. 0 means no limit, -1 allows nothing, and {@link #KEEP} keeps
     * a limit.
     */
    public int setInstrumentLimits(
            long correlationId,
            int instrumentId,
            long maxOrderQuantity,
            long maxOrderValue,
            long maxPosition,
            long maxDayVolume) {
        setInstrumentLimits
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .maxOrderQuantity(maxOrderQuantity)
                .maxOrderValue(maxOrderValue)
                .maxPosition(maxPosition)
                .maxDayVolume(maxDayVolume);
        buffer.putInt(setInstrumentLimits.offset() + SetInstrumentLimitsEncoder.paddingEncodingOffset(), 0);
        return HEADER + SetInstrumentLimitsEncoder.BLOCK_LENGTH;
    }

    /** Sets the capacities of the exchange. 0 keeps a capacity. */
    public int setCapacities(
            long correlationId, int orders, int ordersPerSide, int ordersPerAccount, int accounts, int holdings) {
        setCapacities
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .orders(orders)
                .ordersPerSide(ordersPerSide)
                .ordersPerAccount(ordersPerAccount)
                .accounts(accounts)
                .holdings(holdings);
        buffer.putInt(setCapacities.offset() + SetCapacitiesEncoder.paddingEncodingOffset(), 0);
        return HEADER + SetCapacitiesEncoder.BLOCK_LENGTH;
    }

    /** Sets an instrument's fees for new orders. {@link #KEEP_INT} keeps a fee. */
    public int setFees(long correlationId, int instrumentId, int makerFeeBps, int takerFeeBps) {
        setFees.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .makerFeeBps(makerFeeBps)
                .takerFeeBps(takerFeeBps);
        return HEADER + SetFeesEncoder.BLOCK_LENGTH;
    }

    /** Sets the matching policy of an instrument for all further trades. */
    public int setMatchingPolicy(long correlationId, int instrumentId, MatchingPolicy policy) {
        setMatchingPolicy
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .policy(policy);
        return HEADER + SetMatchingPolicyEncoder.BLOCK_LENGTH;
    }

    /**
     * Sets the price band, the price collar and the reference price of an instrument. 0 means no band or collar.
     * {@link #KEEP_INT} and {@link #KEEP} keep a value.
     */
    public int setPriceBands(long correlationId, int instrumentId, int bandBps, int collarBps, long referencePrice) {
        setPriceBands
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .bandBps(bandBps)
                .collarBps(collarBps)
                .referencePrice(referencePrice);
        buffer.putInt(setPriceBands.offset() + SetPriceBandsEncoder.paddingEncodingOffset(), 0);
        return HEADER + SetPriceBandsEncoder.BLOCK_LENGTH;
    }

    /** Halts all instruments, or resumes each in the phase that it had or that is now due. */
    public int setMarketHalt(long correlationId, Flag halted) {
        setMarketHalt
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .halted(halted);
        return HEADER + SetMarketHaltEncoder.BLOCK_LENGTH;
    }

    /** Hashes the best levels of an instrument's book. */
    public int hashBook(long correlationId, int instrumentId) {
        hashBook.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId);
        return HEADER + HashBookEncoder.BLOCK_LENGTH;
    }

    /** Delists an instrument permanently. */
    public int delistInstrument(long correlationId, int instrumentId) {
        delistInstrument
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId);
        return HEADER + DelistInstrumentEncoder.BLOCK_LENGTH;
    }

    /** Moves an instrument to a phase. */
    public int changePhase(long correlationId, int instrumentId, Phase phase) {
        changePhase
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId)
                .phase(phase);
        return HEADER + ChangePhaseEncoder.BLOCK_LENGTH;
    }

    /** Cancels every open order of an instrument. */
    public int cancelAllOfInstrument(long correlationId, int instrumentId) {
        cancelAllOfInstrument
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .instrumentId(instrumentId);
        return HEADER + CancelAllOfInstrumentEncoder.BLOCK_LENGTH;
    }

    /** Advances the time. Orders that are due expire, as they do before any other command. */
    public int tick(long correlationId) {
        tick.wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId);
        return HEADER + TickEncoder.BLOCK_LENGTH;
    }

    /** Ends the trading day. DAY orders expire and the daily volumes restart from zero. */
    public int endDay(long correlationId) {
        endDay.wrapAndApplyHeader(buffer, 0, header).correlationId(correlationId);
        return HEADER + EndDayEncoder.BLOCK_LENGTH;
    }

    /** Sets the calendar of a market. */
    public int setCalendar(long correlationId, int marketId, long calendarId, String name) {
        setCalendar
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .calendarId(calendarId)
                .marketId(marketId)
                .name(name);
        return HEADER + SetCalendarEncoder.BLOCK_LENGTH;
    }

    /** Schedules the next phase transition of a market. The date is in days since 1970. */
    public int scheduleTransition(
            long correlationId, int marketId, long timeMicros, Phase phase, int date, boolean endsDay) {
        scheduleTransition
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .time(timeMicros)
                .marketId(marketId)
                .date(date)
                .phase(phase)
                .endsDay(endsDay ? Flag.YES : Flag.NO);
        return HEADER + ScheduleTransitionEncoder.BLOCK_LENGTH;
    }

    /**
     * Changes the trading day of a market. {@code date} is only used for a holiday, and {@code byMicros} only for a
     * later close.
     */
    public int overrideDay(
            long correlationId, int marketId, DayOverride action, int date, long byMicros, String reason) {
        overrideDay
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .by(byMicros)
                .marketId(marketId)
                .date(date)
                .action(action)
                .reason(reason);
        return HEADER + OverrideDayEncoder.BLOCK_LENGTH;
    }

    /** Marks a point in the log at which every replica takes a snapshot. */
    public int markSnapshot(long correlationId, long snapshotId) {
        markSnapshot
                .wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .snapshotId(snapshotId);
        return HEADER + MarkSnapshotEncoder.BLOCK_LENGTH;
    }
}
