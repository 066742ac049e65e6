package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.Phase;
import dev.bourse.marketdata.protocol.Side;
import dev.bourse.marketdata.protocol.SnapshotEndedEncoder;
import dev.bourse.marketdata.protocol.SnapshotOrderEncoder;
import dev.bourse.marketdata.protocol.SnapshotStartedEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends snapshots of a sector's books in a loop, one instrument after another, as fast as the stream accepts them. Each
 * book is copied at once and sent in parts, so that a snapshot shows one moment. One thread.
 */
final class SnapshotCycle {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int FIELDS = 4;

    private final List<Integer> instrumentIds;
    private final MessageStream stream;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SnapshotStartedEncoder started = new SnapshotStartedEncoder();
    private final SnapshotOrderEncoder order = new SnapshotOrderEncoder();
    private final SnapshotEndedEncoder ended = new SnapshotEndedEncoder();
    private long[] orders = new long[FIELDS * 64];
    private int count;
    /** -1 for the start message, then the index of the next order, then {@code count} for the end message. */
    private int position;

    private boolean copied;
    private int next;
    private long number;
    private int instrumentId;

    SnapshotCycle(List<Integer> instrumentIds, MessageStream stream) {
        this.instrumentIds = instrumentIds;
        this.stream = stream;
    }

    void restart() {
        copied = false;
        next = 0;
    }

    /**
     * Sends messages, at most the given number.
     *
     * @return number of messages sent
     */
    int send(MarketModel market, int messages) {
        int sent = 0;
        while (sent < messages && !instrumentIds.isEmpty()) {
            if (!copied) {
                copy(market);
            }
            if (!step()) {
                return sent;
            }
            sent++;
        }
        return sent;
    }

    private void copy(MarketModel market) {
        InstrumentMarket instrument = Objects.requireNonNull(market.instrument(instrumentIds.get(next)));
        number = market.number();
        instrumentId = instrument.definition().id();
        count = 0;
        instrument.book().visit(true, Integer.MAX_VALUE, this::copyOrder);
        instrument.book().visit(false, Integer.MAX_VALUE, this::copyOrder);
        writeStart(instrument, market.time());
        position = -1;
        copied = true;
    }

    private void copyOrder(long orderId, boolean buy, long price, long displayed) {
        int at = count++ * FIELDS;
        if (at + FIELDS > orders.length) {
            orders = Arrays.copyOf(orders, orders.length * 2);
        }
        orders[at] = orderId;
        orders[at + 1] = price;
        orders[at + 2] = displayed;
        orders[at + 3] = buy ? 0 : 1;
    }

    /** Sends the next message. The start message was encoded when the book was copied. */
    private boolean step() {
        int length;
        if (position < 0) {
            length = HEADER + SnapshotStartedEncoder.BLOCK_LENGTH;
        } else if (position < count) {
            length = writeOrder();
        } else {
            length = writeEnd();
        }
        if (!stream.offer(buffer, 0, length)) {
            return false;
        }
        if (position++ == count) {
            copied = false;
            next = (next + 1) % instrumentIds.size();
        }
        return true;
    }

    private void writeStart(InstrumentMarket instrument, long time) {
        InstrumentDefinition definition = instrument.definition();
        started.wrapAndApplyHeader(buffer, 0, header)
                .number(number)
                .time(time)
                .lotBaseUnits(definition.lotBaseUnits())
                .tickQuoteUnits(definition.tickQuoteUnits())
                .tickDivisor(definition.ticks().divisor())
                .instrumentId(definition.id())
                .baseDecimals(definition.base().decimals())
                .quoteDecimals(definition.quote().decimals())
                .orders(count)
                .instruments(instrumentIds.size())
                .symbol(definition.symbol())
                .baseAsset(definition.base().symbol())
                .quoteAsset(definition.quote().symbol())
                .phase(Phase.get((short) instrument.phase().ordinal()));
    }

    private int writeOrder() {
        int at = position * FIELDS;
        order.wrapAndApplyHeader(buffer, 0, header)
                .number(number)
                .orderId(orders[at])
                .price(orders[at + 1])
                .quantity(orders[at + 2])
                .instrumentId(instrumentId)
                .place(position)
                .side(orders[at + 3] == 0 ? Side.BUY : Side.SELL);
        return HEADER + SnapshotOrderEncoder.BLOCK_LENGTH;
    }

    private int writeEnd() {
        ended.wrapAndApplyHeader(buffer, 0, header)
                .number(number)
                .instrumentId(instrumentId)
                .orders(count);
        return HEADER + SnapshotEndedEncoder.BLOCK_LENGTH;
    }
}
