package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.marketdata.market.TradingPhase;
import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import dev.bourse.marketdata.protocol.SnapshotEndedDecoder;
import dev.bourse.marketdata.protocol.SnapshotOrderDecoder;
import dev.bourse.marketdata.protocol.SnapshotStartedDecoder;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the book snapshots of one sender. A snapshot with a missing message is dropped, and the next one is used.
 */
final class SnapshotAssembler {
    private final Map<Integer, ReceivedInstrument> instruments;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotStartedDecoder started = new SnapshotStartedDecoder();
    private final SnapshotOrderDecoder order = new SnapshotOrderDecoder();
    private final SnapshotEndedDecoder ended = new SnapshotEndedDecoder();
    private @Nullable ReceivedInstrument incomplete;
    private long number;
    private int orders;
    private int position;

    SnapshotAssembler(Map<Integer, ReceivedInstrument> instruments) {
        this.instruments = instruments;
    }

    /**
     * Handles a snapshot message.
     *
     * @param oldest snapshots with a lower number are ignored
     * @return the instrument whose snapshot is complete now, with its number set, or null
     */
    @Nullable
    ReceivedInstrument onMessage(DirectBuffer buffer, int offset, long oldest) {
        header.wrap(buffer, offset);
        return switch (header.templateId()) {
            case SnapshotStartedDecoder.TEMPLATE_ID -> {
                started.wrapAndApplyHeader(buffer, offset, header);
                incomplete = started.number() < oldest ? null : start();
                yield null;
            }
            case SnapshotOrderDecoder.TEMPLATE_ID -> {
                order.wrapAndApplyHeader(buffer, offset, header);
                fill();
                yield null;
            }
            default -> {
                ended.wrapAndApplyHeader(buffer, offset, header);
                yield end(oldest);
            }
        };
    }

    private @Nullable ReceivedInstrument start() {
        if (isComplete(started.instrumentId())) {
            return null;
        }
        ReceivedInstrument instrument = new ReceivedInstrument(definition());
        instrument.setPhase(TradingPhase.of(started.phase().value()));
        number = started.number();
        orders = started.orders();
        position = 0;
        return instrument;
    }

    private InstrumentDefinition definition() {
        return new InstrumentDefinition(
                started.instrumentId(),
                started.symbol(),
                new AssetDefinition(started.baseAsset(), started.baseDecimals()),
                new AssetDefinition(started.quoteAsset(), started.quoteDecimals()),
                started.lotBaseUnits(),
                started.tickQuoteUnits(),
                TickHistory.of(started.tickDivisor()),
                TickTable.EVERY_TICK);
    }

    private void fill() {
        ReceivedInstrument into = incomplete;
        if (into == null) {
            return;
        }
        boolean next = into.definition().id() == order.instrumentId()
                && order.number() == number
                && order.place() == position
                && position < orders;
        if (!next) {
            incomplete = null;
            return;
        }
        boolean buy = order.side() == dev.bourse.marketdata.protocol.Side.BUY;
        into.book().add(order.orderId(), buy, order.price(), order.quantity(), 0);
        position++;
    }

    private @Nullable ReceivedInstrument end(long oldest) {
        ReceivedInstrument complete = incomplete;
        incomplete = null;
        if (complete == null
                || complete.definition().id() != ended.instrumentId()
                || ended.number() != number
                || position != orders
                || number < oldest
                || isComplete(ended.instrumentId())) {
            return null;
        }
        complete.restored(number);
        instruments.put(ended.instrumentId(), complete);
        return complete;
    }

    private boolean isComplete(int instrumentId) {
        ReceivedInstrument known = instruments.get(instrumentId);
        return known != null && known.isComplete();
    }
}
