package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.marketdata.market.TradingPhase;
import dev.bourse.marketdata.protocol.AuctionEndedDecoder;
import dev.bourse.marketdata.protocol.DayClosedDecoder;
import dev.bourse.marketdata.protocol.Flag;
import dev.bourse.marketdata.protocol.InstrumentListedDecoder;
import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import dev.bourse.marketdata.protocol.OrderAddedDecoder;
import dev.bourse.marketdata.protocol.OrderChangedDecoder;
import dev.bourse.marketdata.protocol.OrderDeletedDecoder;
import dev.bourse.marketdata.protocol.OrderExecutedDecoder;
import dev.bourse.marketdata.protocol.PhaseSetDecoder;
import dev.bourse.marketdata.protocol.PricesAdjustedDecoder;
import dev.bourse.marketdata.protocol.Side;
import dev.bourse.marketdata.protocol.SymbolChangedDecoder;
import dev.bourse.marketdata.protocol.TicksRefinedDecoder;
import dev.bourse.marketdata.protocol.TradeRestatedDecoder;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Applies events to the books of a receiver, if they are complete. */
final class EventApplier {
    private final Map<Integer, ReceivedInstrument> instruments = new Int2ObjectHashMap<>();
    private final FeedListener listener;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final InstrumentListedDecoder listed = new InstrumentListedDecoder();
    private final TicksRefinedDecoder refined = new TicksRefinedDecoder();
    private final PhaseSetDecoder phaseSet = new PhaseSetDecoder();
    private final OrderAddedDecoder added = new OrderAddedDecoder();
    private final OrderChangedDecoder changed = new OrderChangedDecoder();
    private final OrderDeletedDecoder deleted = new OrderDeletedDecoder();
    private final OrderExecutedDecoder executed = new OrderExecutedDecoder();
    private final AuctionEndedDecoder ended = new AuctionEndedDecoder();
    private final TradeRestatedDecoder restated = new TradeRestatedDecoder();
    private final DayClosedDecoder dayClosed = new DayClosedDecoder();
    private final PricesAdjustedDecoder adjusted = new PricesAdjustedDecoder();
    private final SymbolChangedDecoder renamed = new SymbolChangedDecoder();

    EventApplier(FeedListener listener) {
        this.listener = listener;
    }

    Map<Integer, ReceivedInstrument> instruments() {
        return instruments;
    }

    /** Applies an event. If {@code only} is not 0, events of other instruments are ignored. */
    void apply(DirectBuffer buffer, int offset, int only) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case InstrumentListedDecoder.TEMPLATE_ID -> list(buffer, offset);
            case PhaseSetDecoder.TEMPLATE_ID -> {
                phaseSet.wrapAndApplyHeader(buffer, offset, header);
                ReceivedInstrument to = ready(phaseSet.instrumentId(), phaseSet.number(), only);
                if (to != null) {
                    to.setPhase(TradingPhase.of(phaseSet.phase().value()));
                    listener.phaseChanged(
                            phaseSet.number(),
                            phaseSet.time(),
                            phaseSet.instrumentId(),
                            to.phase(),
                            phaseSet.byPriceBand() == Flag.YES);
                }
            }
            case TicksRefinedDecoder.TEMPLATE_ID -> refine(buffer, offset, only);
            case PricesAdjustedDecoder.TEMPLATE_ID -> adjust(buffer, offset, only);
            case SymbolChangedDecoder.TEMPLATE_ID -> rename(buffer, offset, only);
            case OrderAddedDecoder.TEMPLATE_ID -> add(buffer, offset, only);
            case OrderChangedDecoder.TEMPLATE_ID -> {
                changed.wrapAndApplyHeader(buffer, offset, header);
                ReceivedInstrument to = ready(changed.instrumentId(), changed.number(), only);
                if (to != null) {
                    to.book().change(changed.orderId(), changed.quantity());
                    listener.orderChanged(
                            changed.number(),
                            changed.time(),
                            changed.instrumentId(),
                            changed.orderId(),
                            changed.quantity());
                }
            }
            case OrderDeletedDecoder.TEMPLATE_ID -> {
                deleted.wrapAndApplyHeader(buffer, offset, header);
                ReceivedInstrument to = ready(deleted.instrumentId(), deleted.number(), only);
                if (to != null) {
                    to.book().remove(deleted.orderId());
                    listener.orderDeleted(deleted.number(), deleted.time(), deleted.instrumentId(), deleted.orderId());
                }
            }
            case OrderExecutedDecoder.TEMPLATE_ID -> execute(buffer, offset, only);
            default -> notifyListener(buffer, offset, only);
        }
    }

    private void list(DirectBuffer buffer, int offset) {
        listed.wrapAndApplyHeader(buffer, offset, header);
        InstrumentDefinition definition = new InstrumentDefinition(
                listed.instrumentId(),
                listed.symbol(),
                new AssetDefinition(listed.baseAsset(), listed.baseDecimals()),
                new AssetDefinition(listed.quoteAsset(), listed.quoteDecimals()),
                listed.lotBaseUnits(),
                listed.tickQuoteUnits(),
                TickHistory.of(listed.tickDivisor()),
                TickTable.EVERY_TICK);
        ReceivedInstrument known = instruments.get(definition.id());
        if (known == null || !known.isComplete()) {
            ReceivedInstrument fresh = new ReceivedInstrument(definition);
            fresh.restored(listed.number());
            instruments.put(definition.id(), fresh);
            listener.instrumentAdded(listed.number(), listed.time(), definition);
        }
    }

    private void refine(DirectBuffer buffer, int offset, int only) {
        refined.wrapAndApplyHeader(buffer, offset, header);
        ReceivedInstrument to = ready(refined.instrumentId(), refined.number(), only);
        if (to != null) {
            to.refine(refined.tickDivisor(), refined.factor());
            listener.ticksRefined(
                    refined.number(), refined.time(), refined.instrumentId(), refined.tickDivisor(), refined.factor());
        }
    }

    private void add(DirectBuffer buffer, int offset, int only) {
        added.wrapAndApplyHeader(buffer, offset, header);
        int id = added.instrumentId();
        ReceivedInstrument to = ready(id, added.number(), only);
        if (to != null) {
            boolean buy = added.side() == Side.BUY;
            to.book().add(added.orderId(), buy, added.price(), added.quantity(), 0);
            listener.orderAdded(
                    added.number(), added.time(), id, added.orderId(), buy, added.price(), added.quantity());
        }
    }

    private void adjust(DirectBuffer buffer, int offset, int only) {
        adjusted.wrapAndApplyHeader(buffer, offset, header);
        if (ready(adjusted.instrumentId(), adjusted.number(), only) != null) {
            listener.adjusted(
                    adjusted.number(),
                    adjusted.time(),
                    adjusted.instrumentId(),
                    new Adjustment(adjusted.newShares(), adjusted.oldShares(), adjusted.priceCut()));
        }
    }

    private void rename(DirectBuffer buffer, int offset, int only) {
        renamed.wrapAndApplyHeader(buffer, offset, header);
        ReceivedInstrument to = ready(renamed.instrumentId(), renamed.number(), only);
        if (to != null) {
            to.rename(renamed.symbol(), renamed.baseAsset());
            listener.renamed(renamed.number(), renamed.time(), to.definition());
        }
    }

    private void execute(DirectBuffer buffer, int offset, int only) {
        executed.wrapAndApplyHeader(buffer, offset, header);
        int id = executed.instrumentId();
        ReceivedInstrument to = ready(id, executed.number(), only);
        if (to != null) {
            to.book().execute(executed.orderId(), executed.quantity());
            notifyExecuted(id);
        }
    }

    private void notifyExecuted(int id) {
        Aggressor aggressor = Aggressor.values()[executed.aggressor().value()];
        long number = executed.number();
        long time = executed.time();
        long orderId = executed.orderId();
        long matchId = executed.matchId();
        long price = executed.price();
        long quantity = executed.quantity();
        if (aggressor == Aggressor.AUCTION) {
            boolean counts = executed.counts() == Flag.YES;
            listener.orderAuctioned(number, time, id, orderId, matchId, price, quantity, counts);
        } else {
            listener.orderExecuted(number, time, id, orderId, matchId, price, quantity, aggressor);
        }
    }

    /** Notifies the listener of events that change no book. */
    private void notifyListener(DirectBuffer buffer, int offset, int only) {
        if (header.templateId() == AuctionEndedDecoder.TEMPLATE_ID) {
            ended.wrapAndApplyHeader(buffer, offset, header);
            ReceivedInstrument to = ready(ended.instrumentId(), ended.number(), only);
            if (to != null) {
                listener.uncrossed(ended.number(), ended.time(), ended.instrumentId(), ended.price(), ended.quantity());
            }
        } else if (header.templateId() == TradeRestatedDecoder.TEMPLATE_ID) {
            restated.wrapAndApplyHeader(buffer, offset, header);
            if (ready(restated.instrumentId(), restated.number(), only) != null) {
                listener.tradeAmended(
                        restated.instrumentId(),
                        new AmendedTrade(
                                restated.number(),
                                restated.time(),
                                restated.matchId(),
                                restated.tradeTime(),
                                restated.oldPrice(),
                                restated.oldQuantity(),
                                restated.price(),
                                restated.quantity()));
            }
        } else if (header.templateId() == DayClosedDecoder.TEMPLATE_ID && only == 0) {
            dayClosed.wrapAndApplyHeader(buffer, offset, header);
            listener.dayEnded(dayClosed.number(), dayClosed.time());
        }
    }

    /** The instrument to which an event applies. Null if its book is incomplete or already includes the event. */
    private @Nullable ReceivedInstrument ready(int id, long number, int only) {
        ReceivedInstrument instrument = instruments.get(id);
        if (instrument == null
                || !instrument.isComplete()
                || number <= instrument.number()
                || (only != 0 && only != id)) {
            return null;
        }
        instrument.applied(number);
        return instrument;
    }
}
