package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.client.protocol.CancelOrderEncoder;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.LogoutDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.MessageHeaderEncoder;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.Side;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member on the binary gateway. Nine of its ten messages place or cancel quotes. The tenth is an order at the middle,
 * where it trades with that of another member. The answer to a message is its confirmation.
 */
final class MemberConnection extends Connection {
    /** As many requests as the gateway reads from one connection. */
    private static final int WINDOW = 64;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long MIDDLE_TICKS = 10_000;
    private static final int QUOTED_LEVELS = 20;
    private static final int RESTING_QUOTES = 300;

    private final byte[] orderBytes = new byte[HEADER + PlaceOrderEncoder.BLOCK_LENGTH];
    private final PlaceOrderEncoder order = new PlaceOrderEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(orderBytes), 0, new MessageHeaderEncoder())
            .orderType(OrderType.LIMIT)
            .quantity(10);
    private final byte[] cancelBytes = new byte[HEADER + CancelOrderEncoder.BLOCK_LENGTH];
    private final CancelOrderEncoder cancel =
            new CancelOrderEncoder().wrapAndApplyHeader(new UnsafeBuffer(cancelBytes), 0, new MessageHeaderEncoder());
    private final UnsafeBuffer received = new UnsafeBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConfirmedDecoder confirmed = new ConfirmedDecoder();
    private final RejectedDecoder rejected = new RejectedDecoder();
    /** The due time of each request, by its id. The id is negative for a new quote. */
    private final Long2LongHashMap dueNanos = new Long2LongHashMap(Long.MIN_VALUE);

    private final Long2LongHashMap sentNanos = new Long2LongHashMap(Long.MIN_VALUE);
    private final LongArrayQueue quotes = new LongArrayQueue();
    private final Market market;
    private long sent;

    /** The state that all members share. */
    static final class Market {
        /** Nanoseconds from sending a message to its answer, excluding the time that it waited to be sent. */
        final Histogram sinceSent = new Histogram(3);

        private final SplittableRandom random = new SplittableRandom(1);
        private final int stocks;
        private long middleOrders;
        /** The last rejection, or empty. */
        String rejection = "";

        Market(int stocks) {
            this.stocks = stocks;
        }
    }

    MemberConnection(int port, Trader trader, Market market) throws IOException {
        super(port);
        this.market = market;
        write(BinaryConnection.logonAndSubscribe(trader));
    }

    @Override
    boolean hasRoom() {
        return inFlight() < WINDOW;
    }

    @Override
    int inFlight() {
        return dueNanos.size();
    }

    @Override
    void encode(ByteBuffer into, long due) {
        long request = ++sent;
        if (market.random.nextInt(10) == 0) {
            long number = market.middleOrders++;
            into.put(place(request, number / 2 % market.stocks, number % 2 == 0, 0));
        } else if (quotes.size() > RESTING_QUOTES) {
            cancel.requestId(request).orderId(quotes.pollLong());
            into.put(cancelBytes);
        } else {
            request = -request;
            SplittableRandom random = market.random;
            into.put(place(
                    request, random.nextInt(market.stocks), random.nextBoolean(), 1 + random.nextInt(QUOTED_LEVELS)));
        }
        dueNanos.put(request, due);
        sentNanos.put(request, System.nanoTime());
    }

    private byte[] place(long request, long stock, boolean buy, int ticksAway) {
        order.requestId(request)
                .clientOrderId("o" + sent)
                .symbol("S" + stock)
                .side(buy ? Side.BUY : Side.SELL)
                .price(MIDDLE_TICKS + (buy ? -ticksAway : ticksAway));
        return orderBytes;
    }

    @Override
    boolean decode(ByteBuffer from, AnswerListener listener) throws IOException {
        int start = from.position();
        if (!BinaryConnection.takeMessage(from, received, header)) {
            return false;
        }
        switch (header.templateId()) {
            case ConfirmedDecoder.TEMPLATE_ID -> {
                if (confirmed.wrapAndApplyHeader(received, start, header).requestId() < 0) {
                    quotes.addLong(confirmed.orderId());
                }
                answered(confirmed.requestId(), 200, listener);
            }
            case RejectedDecoder.TEMPLATE_ID -> {
                market.rejection =
                        rejected.wrapAndApplyHeader(received, start, header).detail();
                answered(rejected.requestId(), rejected.status(), listener);
            }
            case LogoutDecoder.TEMPLATE_ID ->
                throw new IOException(new LogoutDecoder()
                        .wrapAndApplyHeader(received, start, header)
                        .detail());
            default -> {}
        }
        return true;
    }

    /** The logon and the subscription have the id 0. */
    private void answered(long request, int status, AnswerListener listener) {
        if (request != 0) {
            market.sinceSent.recordValue(System.nanoTime() - sentNanos.remove(request));
            listener.onAnswer(dueNanos.remove(request), status);
        }
    }
}
