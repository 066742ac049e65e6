package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.action.CorporateActions;
import dev.bourse.exchange.core.order.Listings;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.phase.CircuitBreaker;
import dev.bourse.exchange.core.phase.Phases;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginReviews;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.OptionalLimits;
import dev.bourse.exchange.core.table.PackedSymbols;
import dev.bourse.exchange.core.table.Retention;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.MatchingPolicy;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.exchange.protocol.AddInstrumentDecoder;
import dev.bourse.exchange.protocol.ChangePhaseDecoder;
import dev.bourse.exchange.protocol.DelistInstrumentDecoder;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.HashBookDecoder;
import dev.bourse.exchange.protocol.InstrumentLimitsSetEncoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetBoundsDecoder;
import dev.bourse.exchange.protocol.SetCapacitiesDecoder;
import dev.bourse.exchange.protocol.SetDurationsDecoder;
import dev.bourse.exchange.protocol.SetFeesDecoder;
import dev.bourse.exchange.protocol.SetIndexMemberDecoder;
import dev.bourse.exchange.protocol.SetInstrumentLimitsDecoder;
import dev.bourse.exchange.protocol.SetMarketHaltDecoder;
import dev.bourse.exchange.protocol.SetMatchingPolicyDecoder;
import dev.bourse.exchange.protocol.SetPriceBandsDecoder;
import dev.bourse.exchange.protocol.SetTicksDecoder;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.exchange.state.TickHistory;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands that add assets and instruments and change the settings of instruments. Each method returns the
 * reason for a rejection, or NULL_VAL. Not thread-safe.
 */
public final class MarketCommands {
    /**
     * Collar of a new instrument. It is wide enough for a volatile stock, and too narrow for a misplaced decimal point.
     */
    private static final int COLLAR_BPS = 1_000;

    private static final int BAND_BPS = 2_000;

    private final Assets assets;
    private final Capacities capacities;
    private final Instruments instruments;
    private final Markets markets;
    private final Identity identity;
    private final Retention orderIdRetention;
    private final OrderStore store;
    private final Listings listings;
    private final CorporateActions actions;
    private final Phases phases;
    private final CircuitBreaker breaker;
    private final TickCommands tickCommands;
    private final MarginReviews reviews;
    private final MarginOutputs marginOutputs;

    private final MarketOutputs outputs;

    public MarketCommands(
            CoreTables tables,
            Listings listings,
            CorporateActions actions,
            Phases phases,
            CircuitBreaker breaker,
            TickCommands tickCommands,
            MarginOutputs marginOutputs) {
        this.assets = tables.assets;
        this.capacities = tables.capacities;
        this.instruments = tables.instruments;
        this.markets = tables.markets;
        this.identity = tables.identity;
        this.orderIdRetention = tables.orderIdRetention;
        this.store = tables.store;
        this.reviews = tables.reviews;
        this.listings = listings;
        this.actions = actions;
        this.phases = phases;
        this.breaker = breaker;
        this.tickCommands = tickCommands;
        this.marginOutputs = marginOutputs;
        outputs = new MarketOutputs(tables.numbering);
    }

    RejectReason addAsset(AddAssetDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int assetId = command.assetId() == CommandWriter.NEXT_ID ? identity.nextAsset() : command.assetId();
        int symbolAt = command.offset() + AddAssetDecoder.symbolEncodingOffset();
        if (!PackedSymbols.isSymbol(command.buffer(), symbolAt)) {
            return RejectReason.INVALID_SYMBOL;
        }
        long first = PackedSymbols.part(command.buffer(), symbolAt);
        long last = PackedSymbols.part(command.buffer(), symbolAt + Long.BYTES);
        RejectReason reason = assets.checkNew(assetId, command.decimals(), first, last);
        if (reason == RejectReason.NULL_VAL && actions.reservesAssetSymbol(command.symbol())) {
            reason = RejectReason.ASSET_EXISTS;
        }
        if (reason == RejectReason.NULL_VAL) {
            assets.add(assetId, command.decimals(), first, last);
            outputs.assetAdded(assetId, command.decimals(), first, last);
        }
        return reason;
    }

    RejectReason addInstrument(AddInstrumentDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        int id = command.instrumentId() == CommandWriter.NEXT_ID ? identity.nextInstrument() : command.instrumentId();
        RejectReason reason = checkInstrument(id, command);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        CoreInstrument instrument = listings.list(new CoreInstrument.Listing(
                id,
                command.marketId(),
                command.baseAssetId(),
                command.quoteAssetId(),
                command.lotBaseUnits(),
                command.tickQuoteUnits(),
                PackedSymbols.part(command.buffer(), symbolAt),
                PackedSymbols.part(command.buffer(), symbolAt + Long.BYTES)));
        instrument.fees = FeeSchedule.ofBps(command.makerFeeBps(), command.takerFeeBps());
        instrument.setTicks(TickHistory.of(command.tickDivisor()));
        BookImage closed = new BookImage();
        instrument.book.copyTo(closed);
        closed.phase = Phase.CLOSED;
        closed.collarBps = COLLAR_BPS;
        closed.bandBps = BAND_BPS;
        instrument.book.restore(closed);
        outputs.instrumentAdded(instrument);
        outputs.bandsSet(instrument, 0, 0, 0);
        return RejectReason.NULL_VAL;
    }

    RejectReason setLimits(SetInstrumentLimitsDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        boolean valid = OptionalLimits.isValid(command.maxOrderQuantity())
                && OptionalLimits.isValid(command.maxOrderValue())
                && OptionalLimits.isValid(command.maxPosition())
                && OptionalLimits.isValid(command.maxDayVolume());
        if (!valid) {
            return RejectReason.INVALID_LIMIT;
        }
        InstrumentLimits limits = instrument.limits;
        InstrumentLimitsSetEncoder output = outputs.limitsBefore(limits);
        limits.set(
                OptionalLimits.after(command.maxOrderQuantity(), limits.maxOrderQuantity()),
                OptionalLimits.after(command.maxOrderValue(), limits.maxOrderValue()),
                OptionalLimits.after(command.maxPosition(), limits.maxPosition()),
                OptionalLimits.after(command.maxDayVolume(), limits.maxDayVolume()));
        outputs.limitsSet(output, limits, instrument.id);
        return RejectReason.NULL_VAL;
    }

    RejectReason setCapacities(SetCapacitiesDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int orders = command.orders();
        int perSide = command.ordersPerSide();
        int perAccount = command.ordersPerAccount();
        if (!Capacities.areValid(orders, perSide, perAccount, command.accounts(), command.holdings())
                || (command.idsPerSecond() | command.idSeconds()) < 0
                || command.idSeconds() > Capacities.MAX_ID_SECONDS) {
            return RejectReason.INVALID_LIMIT;
        }
        capacities.setIds(command.idsPerSecond(), command.idSeconds());
        orderIdRetention.setPeriods(capacities.idSeconds());
        capacities.set(orders, perSide, perAccount, command.accounts(), command.holdings());
        store.setMaxOrders(capacities.orders());
        outputs.capacitiesSet(capacities);
        return RejectReason.NULL_VAL;
    }

    RejectReason setBounds(SetBoundsDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        Bounds before = instrument.bounds();
        Bounds after = new Bounds(
                OptionalLimits.after(command.minOrderValue(), before.minOrderValue()),
                OptionalLimits.after(command.maxIcebergParts(), before.maxIcebergParts()),
                OptionalLimits.after(command.maxTrailingStops(), before.maxTrailingStops()),
                OptionalLimits.after(command.maxTrades(), before.maxTrades()),
                OptionalLimits.after(command.maxRoundOrders(), before.maxRoundOrders()),
                OptionalLimits.afterChange(command.maxOpenOrders(), before.maxOpenOrders()),
                OptionalLimits.afterChange(command.maxStopOrders(), before.maxStopOrders()),
                OptionalLimits.afterChange(command.maxOcoOrders(), before.maxOcoOrders()),
                OptionalLimits.afterChange(command.maxIcebergOrders(), before.maxIcebergOrders()),
                OptionalLimits.afterChange(command.exemptMarketOrders(), before.exemptMarketOrders()),
                OptionalLimits.afterChange(command.queueOrders(), before.queueOrders()));
        if (!after.isValid()) {
            return RejectReason.INVALID_BOUND;
        }
        instrument.setBounds(after);
        outputs.boundsSet(instrument.id, after, before);
        return RejectReason.NULL_VAL;
    }

    RejectReason setTicks(SetTicksDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        return instrument == null
                ? notFoundReason(subject)
                : tickCommands.set(instrument, command.tickDivisor(), TickTable.read(command::starts, command::steps));
    }

    RejectReason setFees(SetFeesDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        if (command.setsFeeAssetRaw() > Flag.YES.value()
                || command.feeAssetRaw() > (command.setsFeeAsset() == Flag.YES ? FeeAsset.RECEIVED.value() : 0)) {
            return RejectReason.MALFORMED;
        }
        FeeAsset asset = command.setsFeeAsset() == Flag.YES ? command.feeAsset() : instrument.feeAsset;
        FeeSchedule before = instrument.fees;
        FeeSchedule after = FeeSchedule.of(
                ppm(command.makerFeeBps(), command.makerExtraPpm(), before.makerPpm()),
                ppm(command.takerFeeBps(), command.takerExtraPpm(), before.takerPpm()));
        if (!after.isValid()
                || (asset == FeeAsset.RECEIVED && (after.makerPpm() < 0 || instrument.lotBaseUnits == 1))) {
            return RejectReason.INVALID_FEE;
        }
        outputs.feesSet(instrument, after, asset);
        instrument.fees = after;
        instrument.feeAsset = asset;
        return RejectReason.NULL_VAL;
    }

    /** Combines the two fee fields of a command into millionths. Invalid basis points give an out-of-range result. */
    private static int ppm(int bps, int extraPpm, int before) {
        if (bps == CommandWriter.KEEP_INT && extraPpm == 0) {
            return before;
        }
        return isBps(bps) ? bps * FeeSchedule.PPM_PER_BPS + extraPpm : Integer.MAX_VALUE;
    }

    RejectReason setDurations(SetDurationsDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        AuctionDurations before = instrument.durations;
        AuctionDurations after = new AuctionDurations(
                OptionalLimits.after(command.auctionSeconds(), before.auctionSeconds()),
                OptionalLimits.after(command.extensionSeconds(), before.extensionSeconds()),
                OptionalLimits.after(command.reopeningSeconds(), before.reopeningSeconds()),
                OptionalLimits.after(command.randomEndSeconds(), before.randomEndSeconds()),
                OptionalLimits.after(command.calmSeconds(), before.calmSeconds()));
        if (!after.isValid()) {
            return RejectReason.INVALID_DURATION;
        }
        instrument.durations = after;
        outputs.durationsSet(instrument.id, after, before);
        return RejectReason.NULL_VAL;
    }

    RejectReason setIndexMember(SetIndexMemberDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        return instrument == null ? notFoundReason(subject) : breaker.setWeight(instrument, command.weight());
    }

    RejectReason setMatchingPolicy(SetMatchingPolicyDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        if (command.policyRaw() > MatchingPolicy.PRICE_SIZE_TIME.code()) {
            return RejectReason.MALFORMED;
        }
        outputs.matchingPolicySet(instrument.id, command.policy(), instrument.matchingPolicy());
        instrument.book.setPolicy(MatchingPolicy.of(command.policyRaw()));
        return RejectReason.NULL_VAL;
    }

    RejectReason setPriceBands(SetPriceBandsDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        OrderBook book = instrument.book;
        int band = book.guard().band();
        int collar = book.guard().collar();
        long reference = book.guard().reference();
        int newBand = OptionalLimits.after(command.bandBps(), band);
        int newCollar = OptionalLimits.after(command.collarBps(), collar);
        long newReference = command.referencePrice();
        boolean moves = newReference != SetPriceBandsDecoder.referencePriceNullValue();
        if (!isBps(newBand) || !isBps(newCollar) || (moves && (newReference < 1 || newReference > Money.MAX))) {
            return RejectReason.INVALID_BAND;
        }
        book.guard().setBand(newBand);
        book.guard().setCollar(newCollar);
        if (moves) {
            book.guard().setReference(newReference);
            instrument.trades.setReference(0, newReference);
            if (book.lastPrice() == OrderBook.NO_PRICE) {
                instrument.trades.beginAt(newReference);
            }
        }
        outputs.bandsSet(instrument, band, collar, reference == OrderBook.NO_PRICE ? 0 : reference);
        if (moves) {
            instrument.mark.set(newReference);
            marginOutputs.marked(instrument);
            reviews.hurry();
        }
        return RejectReason.NULL_VAL;
    }

    RejectReason changePhase(ChangePhaseDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        return command.phaseRaw() > Phase.REOPENING_AUCTION.code() || command.immediatelyRaw() > Flag.YES.value()
                ? RejectReason.MALFORMED
                : phases.change(instrument, Phase.of(command.phaseRaw()), command.immediately() == Flag.YES);
    }

    RejectReason setHalt(SetMarketHaltDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        if (command.haltedRaw() > Flag.YES.value() || command.immediatelyRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        breaker.release();
        phases.setHalt(command.halted() == Flag.YES, command.immediately() == Flag.YES);
        return RejectReason.NULL_VAL;
    }

    RejectReason hashBook(HashBookDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        outputs.bookHashed(instrument);
        return RejectReason.NULL_VAL;
    }

    RejectReason delist(DelistInstrumentDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        if (instrument.indexMember != null) {
            breaker.setWeight(instrument, 0);
        }
        outputs.delisted(instrument.id, phases.delist(instrument));
        return RejectReason.NULL_VAL;
    }

    /** Returns an instrument that can be changed, or null if it does not exist or is delisted. */
    private @Nullable CoreInstrument find(int instrumentId, CommandSubject subject) {
        subject.set(0, instrumentId, 0);
        CoreInstrument instrument = instruments.find(instrumentId);
        return instrument == null || instrument.delisted ? null : instrument;
    }

    private RejectReason notFoundReason(CommandSubject subject) {
        return instruments.find(subject.instrumentId) == null
                ? RejectReason.UNKNOWN_INSTRUMENT
                : RejectReason.INSTRUMENT_DELISTED;
    }

    private RejectReason checkInstrument(int id, AddInstrumentDecoder command) {
        RejectReason reason = instruments.checkNew(id);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (!PackedSymbols.isSymbol(command.buffer(), command.offset() + AddInstrumentDecoder.symbolEncodingOffset())) {
            return RejectReason.INVALID_SYMBOL;
        }
        if (command.marketId() < 0 || command.marketId() >= markets.count()) {
            return RejectReason.INVALID_MARKET;
        }
        int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        if (actions.reservesSymbol(command.symbol())
                || instruments.hasSymbol(
                        PackedSymbols.part(command.buffer(), symbolAt),
                        PackedSymbols.part(command.buffer(), symbolAt + Long.BYTES))) {
            return RejectReason.INSTRUMENT_EXISTS;
        }
        if (!assets.exists(command.baseAssetId()) || !assets.exists(command.quoteAssetId())) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (command.baseAssetId() == command.quoteAssetId()
                || command.lotBaseUnits() < 1
                || command.tickQuoteUnits() < 1
                || command.tickDivisor() < 0
                || command.tickDivisor() > TickHistory.MAX_DIVISOR) {
            return RejectReason.INVALID_INSTRUMENT;
        }
        return isBps(command.makerFeeBps()) && isBps(command.takerFeeBps())
                ? RejectReason.NULL_VAL
                : RejectReason.INVALID_FEE;
    }

    private static boolean isBps(int bps) {
        return bps >= 0 && bps <= Money.FULL_BPS;
    }
}
