package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.client.ApiCredentials;
import dev.bourse.client.BinaryClient;
import dev.bourse.client.protocol.LogonEncoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.MessageHeaderEncoder;
import dev.bourse.client.protocol.OrderExecutedDecoder;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.SubscribeEncoder;
import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends buy orders that trade at once to the binary gateway. The answer to an order is its execution. */
final class BinaryConnection extends Connection {
    private static final int WINDOW = 32;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final long PRICE_TICKS = 10_000;

    private final byte[] orderBytes = new byte[HEADER + PlaceOrderEncoder.BLOCK_LENGTH];
    private final PlaceOrderEncoder order = new PlaceOrderEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(orderBytes), 0, new MessageHeaderEncoder())
            .side(Side.BUY)
            .orderType(OrderType.LIMIT)
            .price(PRICE_TICKS)
            .quantity(1);
    private final UnsafeBuffer received = new UnsafeBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final long[] dueNanos = new long[WINDOW];
    private int sent;
    private int executed;

    /** Connects, logs on and subscribes. */
    BinaryConnection(int port, Trader trader) throws IOException {
        super(port);
        write(logonAndSubscribe(trader));
    }

    static byte[] logonAndSubscribe(Trader trader) {
        UnsafeBuffer start =
                new UnsafeBuffer(new byte[2 * HEADER + LogonEncoder.BLOCK_LENGTH + SubscribeEncoder.BLOCK_LENGTH]);
        LogonEncoder logon = new LogonEncoder().wrapAndApplyHeader(start, 0, new MessageHeaderEncoder());
        new ApiCredentials(trader.key(), trader.secret().text())
                .sign(logon, Clock.SYSTEM.micros())
                .timeoutSeconds(300);
        new SubscribeEncoder()
                .wrapAndApplyHeader(start, logon.limit(), new MessageHeaderEncoder())
                .after(BinaryClient.NEW_EVENTS);
        return start.byteArray();
    }

    /** Moves past the next message and wraps its header. Returns false if it is not complete. */
    static boolean takeMessage(ByteBuffer from, UnsafeBuffer received, MessageHeaderDecoder header) {
        received.wrap(from.array());
        if (from.remaining() < HEADER
                || from.remaining()
                        < HEADER + header.wrap(received, from.position()).blockLength()) {
            return false;
        }
        from.position(from.position() + HEADER + header.blockLength());
        return true;
    }

    @Override
    boolean hasRoom() {
        return inFlight() < WINDOW;
    }

    @Override
    int inFlight() {
        return sent - executed;
    }

    @Override
    void encode(ByteBuffer into, long due) {
        dueNanos[sent++ % WINDOW] = due;
        order.requestId(sent).symbol("S" + sent % ProtocolsBench.SYMBOLS);
        into.put(orderBytes);
    }

    @Override
    boolean decode(ByteBuffer from, AnswerListener listener) throws IOException {
        int start = from.position();
        if (!takeMessage(from, received, header)) {
            return false;
        }
        if (header.templateId() == OrderExecutedDecoder.TEMPLATE_ID) {
            listener.onAnswer(dueNanos[executed++ % WINDOW], 201);
        } else if (header.templateId() == RejectedDecoder.TEMPLATE_ID) {
            throw new IOException(new RejectedDecoder()
                    .wrapAndApplyHeader(received, start, header)
                    .detail());
        }
        return true;
    }
}
