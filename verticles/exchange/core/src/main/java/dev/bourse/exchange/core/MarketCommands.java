package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.BookImage;
import dev.bourse.exchange.matching.MatchingPolicy;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.AddAssetDecoder;
import dev.bourse.exchange.protocol.AddInstrumentDecoder;
import dev.bourse.exchange.protocol.ChangePhaseDecoder;
import dev.bourse.exchange.protocol.DeclareMarketDecoder;
import dev.bourse.exchange.protocol.DelistInstrumentDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.HashBookDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetBoundsDecoder;
import dev.bourse.exchange.protocol.SetCapacitiesDecoder;
import dev.bourse.exchange.protocol.SetFeesDecoder;
import dev.bourse.exchange.protocol.SetInstrumentLimitsDecoder;
import dev.bourse.exchange.protocol.SetMarketHaltDecoder;
import dev.bourse.exchange.protocol.SetMatchingPolicyDecoder;
import dev.bourse.exchange.protocol.SetPriceBandsDecoder;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.InstrumentLimits;
import dev.bourse.market.csv.Csv;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands that add assets and instruments and change the settings of instruments. Each method returns the
 * reason for a rejection, or NULL_VAL. Not thread-safe.
 */
final class MarketCommands {
    /**
     * Collar of a new instrument. It is wide enough for a volatile stock, and too narrow for a misplaced decimal point.
     */
    private static final int COLLAR_BPS = 1_000;

    private static final int BAND_BPS = 2_000;

    private final CoreState state;
    private final MarketOutputs outputs;

    MarketCommands(CoreState state) {
        this.state = state;
        outputs = new MarketOutputs(state.numbering);
    }

    RejectReason declare(DeclareMarketDecoder command) {
        if (command.simulatedRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        if (state.simulated == Flag.NULL_VAL) {
            state.simulated = command.simulated();
        }
        return state.simulated == command.simulated() ? RejectReason.NULL_VAL : RejectReason.OTHER_KIND_OF_MARKET;
    }

    RejectReason addAsset(AddAssetDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int assetId = command.assetId() == CommandWriter.NEXT_ID ? state.identity.nextAsset() : command.assetId();
        int symbolAt = command.offset() + AddAssetDecoder.symbolEncodingOffset();
        if (!isSymbol(command.buffer(), symbolAt)) {
            return RejectReason.INVALID_SYMBOL;
        }
        long first = symbolPart(command.buffer(), symbolAt);
        long last = symbolPart(command.buffer(), symbolAt + Long.BYTES);
        RejectReason reason = state.assets.checkNew(assetId, command.decimals(), first, last);
        if (reason == RejectReason.NULL_VAL) {
            state.assets.add(assetId, command.decimals(), first, last);
            outputs.assetAdded(assetId, command.decimals(), first, last);
        }
        return reason;
    }

    RejectReason addInstrument(AddInstrumentDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        int id = command.instrumentId() == CommandWriter.NEXT_ID
                ? state.identity.nextInstrument()
                : command.instrumentId();
        RejectReason reason = checkInstrument(id, command);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        CoreInstrument instrument = state.list(new CoreInstrument.Listing(
                id,
                command.marketId(),
                command.baseAssetId(),
                command.quoteAssetId(),
                command.lotBaseUnits(),
                command.tickQuoteUnits(),
                symbolPart(command.buffer(), symbolAt),
                symbolPart(command.buffer(), symbolAt + Long.BYTES)));
        instrument.makerFeeBps = command.makerFeeBps();
        instrument.takerFeeBps = command.takerFeeBps();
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
        outputs.limitsBefore(limits);
        limits.set(
                OptionalLimits.after(command.maxOrderQuantity(), limits.maxOrderQuantity()),
                OptionalLimits.after(command.maxOrderValue(), limits.maxOrderValue()),
                OptionalLimits.after(command.maxPosition(), limits.maxPosition()),
                OptionalLimits.after(command.maxDayVolume(), limits.maxDayVolume()));
        outputs.limitsSet(limits, instrument.id);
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
        state.capacities.setIds(command.idsPerSecond(), command.idSeconds());
        state.orderIdRetention.setPeriods(state.capacities.idSeconds());
        state.capacities.set(orders, perSide, perAccount, command.accounts(), command.holdings());
        state.store.setMaxOrders(state.capacities.orders());
        outputs.capacitiesSet(state.capacities);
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
                OptionalLimits.after(command.maxRoundOrders(), before.maxRoundOrders()));
        if (!after.isValid()) {
            return RejectReason.INVALID_BOUND;
        }
        instrument.setBounds(after);
        outputs.boundsSet(instrument.id, after, before);
        return RejectReason.NULL_VAL;
    }

    RejectReason setFees(SetFeesDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        int maker = instrument.makerFeeBps;
        int taker = instrument.takerFeeBps;
        int newMaker = OptionalLimits.after(command.makerFeeBps(), maker);
        int newTaker = OptionalLimits.after(command.takerFeeBps(), taker);
        if (!isBps(newMaker) || !isBps(newTaker)) {
            return RejectReason.INVALID_FEE;
        }
        instrument.makerFeeBps = newMaker;
        instrument.takerFeeBps = newTaker;
        outputs.feesSet(instrument, maker, taker);
        return RejectReason.NULL_VAL;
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
        }
        outputs.bandsSet(instrument, band, collar, reference == OrderBook.NO_PRICE ? 0 : reference);
        return RejectReason.NULL_VAL;
    }

    RejectReason changePhase(ChangePhaseDecoder command, CommandSubject subject) {
        CoreInstrument instrument = find(command.instrumentId(), subject);
        if (instrument == null) {
            return notFoundReason(subject);
        }
        return command.phaseRaw() > Phase.VOLATILITY_AUCTION.code()
                ? RejectReason.MALFORMED
                : state.phases.change(instrument, Phase.of(command.phaseRaw()));
    }

    RejectReason setHalt(SetMarketHaltDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        if (command.haltedRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        boolean halt = command.halted() == Flag.YES;
        boolean before = state.phases.isHalted();
        int changed = halt == before ? 0 : halt ? state.phases.halt() : state.phases.resume();
        outputs.marketHaltSet(changed, halt, before);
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
        outputs.delisted(instrument.id, state.phases.delist(instrument));
        return RejectReason.NULL_VAL;
    }

    /** Returns an instrument that can be changed, or null if it does not exist or is delisted. */
    private @Nullable CoreInstrument find(int instrumentId, CommandSubject subject) {
        subject.set(0, instrumentId, 0);
        CoreInstrument instrument = state.instruments.find(instrumentId);
        return instrument == null || instrument.delisted ? null : instrument;
    }

    private RejectReason notFoundReason(CommandSubject subject) {
        return state.instruments.find(subject.instrumentId) == null
                ? RejectReason.UNKNOWN_INSTRUMENT
                : RejectReason.INSTRUMENT_DELISTED;
    }

    private RejectReason checkInstrument(int id, AddInstrumentDecoder command) {
        RejectReason reason = state.instruments.checkNew(id);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (!isSymbol(command.buffer(), command.offset() + AddInstrumentDecoder.symbolEncodingOffset())) {
            return RejectReason.INVALID_SYMBOL;
        }
        if (command.marketId() < 0 || command.marketId() >= state.markets.count()) {
            return RejectReason.INVALID_MARKET;
        }
        int symbolAt = command.offset() + AddInstrumentDecoder.symbolEncodingOffset();
        if (state.instruments.hasSymbol(
                symbolPart(command.buffer(), symbolAt), symbolPart(command.buffer(), symbolAt + Long.BYTES))) {
            return RejectReason.INSTRUMENT_EXISTS;
        }
        if (!state.assets.exists(command.baseAssetId()) || !state.assets.exists(command.quoteAssetId())) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (command.baseAssetId() == command.quoteAssetId()
                || command.lotBaseUnits() < 1
                || command.tickQuoteUnits() < 1) {
            return RejectReason.INVALID_INSTRUMENT;
        }
        return isBps(command.makerFeeBps()) && isBps(command.takerFeeBps())
                ? RejectReason.NULL_VAL
                : RejectReason.INVALID_FEE;
    }

    private static boolean isBps(int bps) {
        return bps >= 0 && bps <= Money.FULL_BPS;
    }

    private static long symbolPart(DirectBuffer buffer, int at) {
        return buffer.getLong(at, AddAssetDecoder.BYTE_ORDER);
    }

    /** Returns whether a symbol has one or more printable characters, followed by zeros, and is no formula. */
    private static boolean isSymbol(DirectBuffer buffer, int at) {
        int length = 0;
        while (length < AddAssetDecoder.symbolLength() && buffer.getByte(at + length) != 0) {
            byte character = buffer.getByte(at + length++);
            if (character <= ' ' || character > '~') {
                return false;
            }
        }
        for (int i = length; i < AddAssetDecoder.symbolLength(); i++) {
            if (buffer.getByte(at + i) != 0) {
                return false;
            }
        }
        return length > 0 && !Csv.startsFormula(buffer.getByte(at));
    }
}
