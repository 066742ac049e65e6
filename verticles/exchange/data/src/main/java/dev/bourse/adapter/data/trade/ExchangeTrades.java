package dev.bourse.adapter.data.trade;

import dev.bourse.exchange.protocol.ActionChangedDecoder;
import dev.bourse.exchange.protocol.ActionKind;
import dev.bourse.exchange.protocol.AssetAddedDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAddedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.JournalListener;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.ListingListener;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.protocol.VersionSwitchedDecoder;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.exchange.state.ExchangeInstrument;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.files.record.InstrumentDirectory;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.ExchangeListing;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts outputs of the exchange to ticks, one per match, although each match has two outputs. Times are those of the
 * exchange's log in milliseconds. All processes share the maps of listed assets and instruments, so the saved state is
 * only the number of the last output. An output whose processing failed can be applied again. Used by one thread.
 */
public final class ExchangeTrades implements ExchangeModel, ListingListener, TradeListener, JournalListener {
    private static final int MICROS = 1_000;

    private final InstrumentDirectory instruments;
    private final Map<Integer, Integer> assetDecimals;
    private final Map<Integer, ExchangeListing> listed;
    private final OutputCounters counters;

    private final OutputDecoder decoder = new OutputDecoder(this);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    /** Local copies of {@code listed}, which may be remote. */
    private final Int2ObjectHashMap<ExchangeListing> known = new Int2ObjectHashMap<>();

    private final Int2ObjectHashMap<TradeScale> scales = new Int2ObjectHashMap<>();
    private final List<ExchangeTick> ticks = new ArrayList<>();
    private int version;
    private long number;
    private RecordVerdict verdict = RecordVerdict.REFERENCE;
    private String rejected = "";

    /**
     * Starts at output 1.
     *
     * @param instruments instruments of the analysis. Listed instruments are added if that is allowed
     * @param assetDecimals decimals of the listed assets, by id
     * @param listed listed instruments, by id
     * @param counters counts the outputs
     */
    public ExchangeTrades(
            InstrumentDirectory instruments,
            Map<Integer, Integer> assetDecimals,
            Map<Integer, ExchangeListing> listed,
            OutputCounters counters) {
        this.instruments = instruments;
        this.assetDecimals = assetDecimals;
        this.listed = listed;
        this.counters = counters;
    }

    /** Moves the ticks since the last call to the end of a list. */
    public void drainTo(List<ExchangeTick> target) {
        target.addAll(ticks);
        ticks.clear();
    }

    @Override
    public long number() {
        return number;
    }

    /** Always 0, since no history is needed. */
    @Override
    public long since() {
        return 0;
    }

    /** Makes a newly created converter continue after this output. */
    public void continueAfter(long output) {
        number = output;
    }

    @Override
    public void transfer(Snapshot snapshot) {
        number = snapshot.number("number", number);
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        exchangeState.visit(new ExchangeStateVisitor() {
            @Override
            public void asset(int id, String symbol, int decimals) {
                assetDecimals.put(id, decimals);
            }

            @Override
            public void instrument(ExchangeInstrument of) {
                ExchangeListing listing = new ExchangeListing(
                                of.id(),
                                of.symbol(),
                                decimals(of.base()),
                                decimals(of.quote()),
                                of.lotBaseUnits(),
                                of.tickQuoteUnits())
                        .withDivisor(0, of.ticks().listed());
                for (TickHistory.Change change : of.ticks().changes()) {
                    listing = listing.withDivisor(change.output(), change.divisor());
                }
                list(listing);
            }

            @Override
            public void action(CorporateAction action) {
                ExchangeListing listing = ExchangeTrades.this.instrument(action.instrument());
                if (listing != null && action.isApplied(ActionKind.SYMBOL_CHANGE)) {
                    rename(action.formerSymbol(), listing.symbol());
                }
            }
        });
        number = exchangeState.number();
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        int template = header.templateId();
        boolean ofOrder = template >= OrderAcceptedDecoder.TEMPLATE_ID && template <= OrderTriggeredDecoder.TEMPLATE_ID;
        verdict = ofOrder ? RecordVerdict.BOOK : RecordVerdict.REFERENCE;
        rejected = "";
        decoder.decode(buffer, offset);
        number++;
        counters.count(number, verdict, rejected);
    }

    @Override
    public void onHeader(long output, long timeMicros) {}

    @Override
    public void onAssetAdded(AssetAddedDecoder event) {
        assetDecimals.put(event.assetId(), event.decimals());
    }

    @Override
    public void onInstrumentAdded(InstrumentAddedDecoder event) {
        list(new ExchangeListing(
                        event.instrumentId(),
                        event.symbol(),
                        decimals(event.baseAssetId()),
                        decimals(event.quoteAssetId()),
                        event.lotBaseUnits(),
                        event.tickQuoteUnits())
                .withDivisor(0, Math.max(1, event.tickDivisor())));
        // Registers the instrument with the analysis before its first trade.
        scale(event.instrumentId());
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        ExchangeListing instrument = instrument(event.instrumentId());
        if (instrument != null) {
            list(instrument.withDivisor(event.outputNumber(), event.tickDivisor()));
        }
    }

    @Override
    public void onActionChanged(ActionChangedDecoder event) {
        ExchangeListing instrument = instrument(event.instrumentId());
        if (instrument != null && CorporateAction.of(event).isApplied(ActionKind.SYMBOL_CHANGE)) {
            rename(event.formerSymbol(), event.symbol());
            list(instrument.named(event.symbol()));
        }
    }

    /**
     * A split becomes a tick that makes the analysis convert all its data of the instrument. A dividend becomes a tick
     * that lowers the previous close.
     */
    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        TradeScale scale = scale(event.instrumentId());
        if (scale == null || scale.verdict() != RecordVerdict.ACCEPTED) {
            return;
        }
        if (Adjustment.of(event).isSplit()) {
            verdict = RecordVerdict.ACCEPTED;
            ticks.add(new ExchangeTick(
                    number + 1,
                    scale.instrument(),
                    event.timestamp() / MICROS,
                    event.newShares(),
                    event.oldShares(),
                    TickFlags.SPLIT));
        } else if (scale.check(event.priceCut(), 1) == RecordVerdict.ACCEPTED) {
            verdict = RecordVerdict.ACCEPTED;
            ticks.add(new ExchangeTick(
                    number + 1,
                    scale.instrument(),
                    event.timestamp() / MICROS,
                    event.priceCut() * scale.priceFactor(),
                    0,
                    TickFlags.DIVIDEND | TickFlags.extraDecimals(scale.extraDecimals(), 0)));
        }
    }

    private void rename(String from, String to) {
        if (Instrument.isSymbol(to)) {
            instruments.rename(from, to);
        }
    }

    /** Removes from the shared listings any tick size changes that belong to the abandoned timeline. */
    @Override
    public void onTimelineBegan(TimelineBeganDecoder event) {
        for (ExchangeListing instrument : List.copyOf(listed.values())) {
            if (instrument.tickDivisors().higherKey(event.fork()) != null) {
                list(instrument.withDivisor(event.fork() + 1, instrument.divisorAt(event.fork())));
            }
        }
    }

    /** Ignored, because the format of ticks depends on the cluster's version and not on the journal's. */
    @Override
    public void onVersionSwitched(VersionSwitchedDecoder event) {}

    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (!ExchangeTrade.isCountedBy(event)) {
            return;
        }
        TradeScale scale = scale(event.instrumentId());
        verdict = scale == null ? RecordVerdict.UNKNOWN_SYMBOL : scale.check(event.price(), event.quantity());
        if (scale != null && verdict == RecordVerdict.ACCEPTED) {
            ticks.add(new ExchangeTick(
                    number + 1,
                    scale.instrument(),
                    event.timestamp() / MICROS,
                    event.price() * scale.priceFactor(),
                    event.quantity() * scale.sizeFactor(),
                    aggressor(event) | TickFlags.extraDecimals(scale.extraDecimals(), 0)));
        } else {
            rejected = text(event);
        }
    }

    /** The buyer's output cancels the trade, and the seller's has the correction. */
    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        boolean buy = event.side() == Side.BUY;
        long price = buy ? event.oldPrice() : event.price();
        long lots = buy ? event.oldQuantity() : event.quantity();
        TradeScale scale = scale(event.instrumentId());
        if (scale == null || lots == 0 || scale.check(price, lots) != RecordVerdict.ACCEPTED) {
            return;
        }
        int aggressor = event.liquidity() == Liquidity.AUCTION
                ? TickFlags.TRADE
                : buy == (event.liquidity() == Liquidity.TAKER) ? TickFlags.BUY : TickFlags.SELL;
        ticks.add(new ExchangeTick(
                number + 1,
                scale.instrument(),
                event.tradeTime() / MICROS,
                price * scale.priceFactor(),
                lots * scale.sizeFactor(),
                (buy ? TickFlags.CANCEL : TickFlags.CORRECTION)
                        | aggressor
                        | TickFlags.extraDecimals(scale.extraDecimals(), 0)));
    }

    /** The side opposite to the resting order. An auction has no aggressor. */
    private static int aggressor(ExecutedDecoder resting) {
        if (resting.liquidity() == Liquidity.AUCTION) {
            return TickFlags.TRADE;
        }
        return resting.side() == Side.SELL ? TickFlags.BUY : TickFlags.SELL;
    }

    private void list(ExchangeListing instrument) {
        listed.put(instrument.id(), instrument);
        known.put(instrument.id(), instrument);
        scales.remove(instrument.id());
    }

    private int decimals(int asset) {
        Integer decimals = assetDecimals.get(asset);
        if (decimals == null) {
            throw new IllegalArgumentException("asset " + asset + " was not listed before its instrument");
        }
        return decimals;
    }

    private @Nullable TradeScale scale(int id) {
        if (instruments.version() != version) {
            version = instruments.version();
            scales.clear();
        }
        TradeScale scale = scales.get(id);
        ExchangeListing instrument = scale == null ? instrument(id) : null;
        if (instrument != null) {
            scale = TradeScale.of(instrument, find(instrument), number + 1);
            scales.put(id, scale);
        }
        return scale;
    }

    private @Nullable ExchangeListing instrument(int id) {
        ExchangeListing found = known.get(id);
        if (found == null) {
            found = listed.get(id);
            if (found != null) {
                known.put(id, found);
            }
        }
        return found;
    }

    private Optional<Instrument> find(ExchangeListing instrument) {
        return instruments.find(instrument.symbol()).or(() -> instrument.draft().flatMap(instruments::findOrAdd));
    }

    private String text(ExecutedDecoder event) {
        ExchangeListing instrument = instrument(event.instrumentId());
        return "output " + (number + 1) + ": match " + event.matchId() + " of "
                + (instrument == null ? "instrument " + event.instrumentId() : instrument.symbol()) + ", "
                + event.quantity() + " lots at " + event.price() + " ticks";
    }
}
