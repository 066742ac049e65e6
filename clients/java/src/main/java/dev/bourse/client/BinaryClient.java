package dev.bourse.client;

import dev.bourse.client.protocol.BalanceChangedDecoder;
import dev.bourse.client.protocol.BatchEncoder;
import dev.bourse.client.protocol.CancelAfterEncoder;
import dev.bourse.client.protocol.CancelOrderEncoder;
import dev.bourse.client.protocol.CancelOrdersEncoder;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.DescribeInstrumentEncoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.HeartbeatEncoder;
import dev.bourse.client.protocol.InstrumentDescribedDecoder;
import dev.bourse.client.protocol.LogonEncoder;
import dev.bourse.client.protocol.LogoutDecoder;
import dev.bourse.client.protocol.MarginChangedDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.MessageHeaderEncoder;
import dev.bourse.client.protocol.OrderAcceptedDecoder;
import dev.bourse.client.protocol.OrderCancelledDecoder;
import dev.bourse.client.protocol.OrderEventDecoder;
import dev.bourse.client.protocol.OrderExecutedDecoder;
import dev.bourse.client.protocol.OrderReplacedDecoder;
import dev.bourse.client.protocol.OrderTriggeredDecoder;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.PreviewedDecoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.ReplaceOrderEncoder;
import dev.bourse.client.protocol.SubscribeEncoder;
import dev.bourse.client.protocol.TradeAmendedDecoder;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A connection to the binary gateway. Prices are in ticks and quantities are in lots; see {@link #describe}.
 *
 * <p>Any thread can send requests. Each request method returns a request ID, which the response echoes, and fields that
 * you do not set are treated as absent. Rejections are delivered to {@link BinaryListener#onRejected}, while an
 * {@link IOException} means that the connection failed. One thread must call {@link #receive} in a loop, which also
 * keeps the connection alive.
 */
public final class BinaryClient implements AutoCloseable {

    /** Subscribes to new events only. */
    public static final long NEW_EVENTS = -1;

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int MAX_REQUEST = 256;
    private static final int TIMEOUT_SECONDS = 10;

    private final Socket socket;
    private final DataInputStream input;
    private final UnsafeBuffer sent = new UnsafeBuffer(new byte[MAX_REQUEST]);
    private final UnsafeBuffer received = new UnsafeBuffer(new byte[HEADER + 0xFFFF]);
    private final MessageHeaderEncoder sentHeader = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long requestId;
    private long answered;
    private volatile long subscription = -1;
    private volatile long sequence = NEW_EVENTS;

    /** @param socket a connected plain or TLS socket. Its read timeout is set to 10 s if it has none */
    public BinaryClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        if (socket.getSoTimeout() == 0) {
            socket.setSoTimeout(TIMEOUT_SECONDS * 1_000);
        }
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Logs on; see {@link ApiCredentials#sign}. You can send more requests without waiting for the response. */
    public synchronized long logOn(Consumer<LogonEncoder> fields) throws IOException {
        fields.accept(new LogonEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId)
                .timeoutSeconds(TIMEOUT_SECONDS));
        return send(LogonEncoder.BLOCK_LENGTH);
    }

    /** Subscribes to events after an earlier connection's {@link #sequence}, or to {@link #NEW_EVENTS}. */
    public long subscribe(long after) throws IOException {
        return subscribe(after, 0);
    }

    /**
     * Like {@link #subscribe(long)}, but is rejected with {@code exchange-restored} if that event was lost in a
     * restore.
     *
     * @param timeline the timeline that {@code GET /v1/market} returned during the earlier connection
     */
    public long subscribe(long after, int timeline) throws IOException {
        return subscribe(after, timeline, false);
    }

    /** Like {@link #subscribe(long, int)}, optionally including balance and margin updates. */
    public synchronized long subscribe(long after, int timeline, boolean balances) throws IOException {
        subscription = ++requestId;
        sequence = after;
        new SubscribeEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(requestId)
                .after(after)
                .timeline(timeline)
                .balances(balances ? Flag.YES : Flag.NO);
        return send(SubscribeEncoder.BLOCK_LENGTH);
    }

    /** Places an order. */
    public synchronized long place(Consumer<PlaceOrderEncoder> fields) throws IOException {
        fields.accept(new PlaceOrderEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId));
        return send(PlaceOrderEncoder.BLOCK_LENGTH);
    }

    /** Modifies an open order. */
    public synchronized long replace(Consumer<ReplaceOrderEncoder> fields) throws IOException {
        fields.accept(new ReplaceOrderEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId));
        return send(ReplaceOrderEncoder.BLOCK_LENGTH);
    }

    /** Cancels an order. */
    public synchronized long cancel(Consumer<CancelOrderEncoder> fields) throws IOException {
        fields.accept(new CancelOrderEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId));
        return send(CancelOrderEncoder.BLOCK_LENGTH);
    }

    /** Cancels all of an account's open orders, optionally in one instrument only. */
    public synchronized long cancelAll(Consumer<CancelOrdersEncoder> fields) throws IOException {
        fields.accept(new CancelOrdersEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId));
        return send(CancelOrdersEncoder.BLOCK_LENGTH);
    }

    /** Requests an instrument's tick size and lot size. */
    public synchronized long describe(String symbol) throws IOException {
        new DescribeInstrumentEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId)
                .symbol(symbol);
        return send(DescribeInstrumentEncoder.BLOCK_LENGTH);
    }

    /** Sets the dead man's switch. */
    public synchronized long cancelAfter(Consumer<CancelAfterEncoder> fields) throws IOException {
        fields.accept(new CancelAfterEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId));
        return send(CancelAfterEncoder.BLOCK_LENGTH);
    }

    /**
     * Groups the next 1 to 20 {@link #place}, {@link #replace} and {@link #cancel} calls into a batch. If other threads
     * also send requests, synchronize on this client until the batch is complete.
     */
    public synchronized long batch(int requests) throws IOException {
        new BatchEncoder()
                .wrapAndApplyHeader(cleared(), 0, sentHeader)
                .requestId(++requestId)
                .requests(requests);
        return send(BatchEncoder.BLOCK_LENGTH);
    }

    /** Returns the sequence number up to which the listener has handled all events. */
    public long sequence() {
        return sequence;
    }

    /**
     * Blocks until one message arrives, and dispatches it. The gateway sends at least one message per second.
     *
     * @throws IOException if the connection is closed or times out. The message includes the gateway's reason, if any
     */
    public void receive(BinaryListener listener) throws IOException {
        input.readFully(received.byteArray(), 0, HEADER);
        if (header.wrap(received, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            throw new IOException(socket.getRemoteSocketAddress() + " is not a binary gateway, or it needs TLS");
        }
        input.readFully(received.byteArray(), HEADER, header.blockLength());
        switch (header.templateId()) {
            case HeartbeatDecoder.TEMPLATE_ID -> sendHeartbeat();
            case ConfirmedDecoder.TEMPLATE_ID -> {
                ConfirmedDecoder confirmed = new ConfirmedDecoder().wrapAndApplyHeader(received, 0, header);
                answered = confirmed.requestId();
                if (answered == subscription) {
                    sequence = confirmed.sequence();
                }
                listener.onConfirmed(confirmed);
            }
            case PreviewedDecoder.TEMPLATE_ID -> {
                PreviewedDecoder previewed = new PreviewedDecoder().wrapAndApplyHeader(received, 0, header);
                answered = previewed.requestId();
                listener.onPreviewed(previewed);
            }
            case InstrumentDescribedDecoder.TEMPLATE_ID -> {
                InstrumentDescribedDecoder described =
                        new InstrumentDescribedDecoder().wrapAndApplyHeader(received, 0, header);
                answered = described.requestId();
                listener.onDescribed(described);
            }
            case RejectedDecoder.TEMPLATE_ID -> {
                RejectedDecoder rejected = new RejectedDecoder().wrapAndApplyHeader(received, 0, header);
                answered = rejected.requestId();
                listener.onRejected(rejected);
            }
            case LogoutDecoder.TEMPLATE_ID -> {
                LogoutDecoder logout = new LogoutDecoder().wrapAndApplyHeader(received, 0, header);
                throw new EOFException(logout.reason() + ": " + logout.detail());
            }
            default -> receiveBalances(listener);
        }
    }

    private void receiveBalances(BinaryListener listener) {
        switch (header.templateId()) {
            case MarginChangedDecoder.TEMPLATE_ID -> {
                MarginChangedDecoder event = new MarginChangedDecoder().wrapAndApplyHeader(received, 0, header);
                listener.onMarginChanged(event);
                sequence = event.sequence();
            }
            case BalanceChangedDecoder.TEMPLATE_ID -> {
                BalanceChangedDecoder changed = new BalanceChangedDecoder().wrapAndApplyHeader(received, 0, header);
                listener.onBalanceChanged(changed);
                if (changed.last() == Flag.YES) {
                    sequence = changed.sequence();
                }
            }
            default -> receiveEvent(listener);
        }
    }

    /**
     * Receives messages until the listener has handled the response to a request. Order events caused by the request
     * may arrive later.
     *
     * @param request the ID of a request that is still awaiting its response
     */
    public void await(long request, BinaryListener listener) throws IOException {
        while (answered != request) {
            receive(listener);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void receiveEvent(BinaryListener listener) {
        switch (header.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                listener.onAccepted(new OrderAcceptedDecoder().wrapAndApplyHeader(received, 0, header));
            case OrderExecutedDecoder.TEMPLATE_ID ->
                listener.onExecuted(new OrderExecutedDecoder().wrapAndApplyHeader(received, 0, header));
            case OrderReplacedDecoder.TEMPLATE_ID ->
                listener.onReplaced(new OrderReplacedDecoder().wrapAndApplyHeader(received, 0, header));
            case OrderCancelledDecoder.TEMPLATE_ID ->
                listener.onCancelled(new OrderCancelledDecoder().wrapAndApplyHeader(received, 0, header));
            case TradeAmendedDecoder.TEMPLATE_ID ->
                listener.onTradeAmended(new TradeAmendedDecoder().wrapAndApplyHeader(received, 0, header));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                listener.onTriggered(new OrderTriggeredDecoder().wrapAndApplyHeader(received, 0, header));
            default -> {
                // A message of a later version.
                return;
            }
        }
        sequence = new OrderEventDecoder().wrap(received, HEADER).sequence();
    }

    private synchronized void sendHeartbeat() {
        new HeartbeatEncoder().wrapAndApplyHeader(cleared(), 0, sentHeader);
        try {
            send(HeartbeatEncoder.BLOCK_LENGTH);
        } catch (IOException ended) {
            // The messages that have already arrived are delivered first, and the read after them fails.
        }
    }

    private UnsafeBuffer cleared() {
        sent.setMemory(0, MAX_REQUEST, (byte) 0);
        return sent;
    }

    private long send(int blockLength) throws IOException {
        socket.getOutputStream().write(sent.byteArray(), 0, HEADER + blockLength);
        return requestId;
    }
}
