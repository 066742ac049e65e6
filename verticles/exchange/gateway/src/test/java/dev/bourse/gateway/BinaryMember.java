package dev.bourse.gateway;

import dev.bourse.client.BinaryClient;
import dev.bourse.client.BinaryListener;
import dev.bourse.client.protocol.BalanceChangedDecoder;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.InstrumentDescribedDecoder;
import dev.bourse.client.protocol.MarginChangedDecoder;
import dev.bourse.client.protocol.OrderAcceptedDecoder;
import dev.bourse.client.protocol.OrderCancelledDecoder;
import dev.bourse.client.protocol.OrderEventDecoder;
import dev.bourse.client.protocol.OrderExecutedDecoder;
import dev.bourse.client.protocol.OrderReplacedDecoder;
import dev.bourse.client.protocol.PreviewedDecoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.TradeAmendedDecoder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** A client of the binary gateway that records each message as a line of text. */
final class BinaryMember implements BinaryListener, AutoCloseable {

    final Socket socket;
    final BinaryClient client;
    private final Deque<String> answers = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();

    BinaryMember(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        client = new BinaryClient(socket);
    }

    String answer() throws IOException {
        while (answers.isEmpty()) {
            client.receive(this);
        }
        return answers.remove();
    }

    List<String> answers(int count) throws IOException {
        List<String> received = new ArrayList<>();
        while (received.size() < count) {
            received.add(answer());
        }
        return received;
    }

    List<String> events(int count) throws IOException {
        while (events.size() < count) {
            client.receive(this);
        }
        List<String> received = List.copyOf(events);
        events.clear();
        return received;
    }

    /** Waits for the end of the connection, and returns its reason. */
    String end() {
        try {
            while (true) {
                client.receive(this);
            }
        } catch (IOException ended) {
            return String.valueOf(ended.getMessage());
        }
    }

    /** Sends any header, followed by any bytes. */
    void send(int blockLength, int template, int schema, byte[] block) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(8 + block.length).order(ByteOrder.LITTLE_ENDIAN);
        IntStream.of(blockLength, template, schema, 0).forEach(field -> bytes.putShort((short) field));
        socket.getOutputStream().write(bytes.put(block).array());
    }

    @Override
    public void onConfirmed(ConfirmedDecoder message) {
        answers.add(message.repeated() == Flag.YES ? "repeated" : "confirmed");
    }

    @Override
    public void onDescribed(InstrumentDescribedDecoder message) {
        answers.add("ticks of " + message.priceUnit() + " with divisor " + message.tickDivisor());
    }

    @Override
    public void onPreviewed(PreviewedDecoder message) {
        answers.add("of %d, %d for %d and %d, %d open"
                .formatted(message.quantity(), message.filled(), message.value(), message.fee(), message.remaining()));
    }

    @Override
    public void onRejected(RejectedDecoder message) {
        answers.add((message.status() + " " + message.code() + " " + message.field()).strip());
    }

    @Override
    public void onAccepted(OrderAcceptedDecoder message) {
        add(
                message.order(),
                "accepted " + message.quantity() + " at " + message.price()
                        + (message.stopPrice() == 0 ? "" : ", stop " + message.stopPrice())
                        + (message.liquidation() == Flag.YES ? ", liquidation" : "")
                        + (message.suspended() == Flag.YES ? ", suspended" : ""));
    }

    @Override
    public void onExecuted(OrderExecutedDecoder message) {
        add(message.order(), message.liquidity() + " of " + message.quantity() + ", fee " + message.fee());
    }

    @Override
    public void onBalanceChanged(BalanceChangedDecoder message) {
        events.add(message.cause() + " holds " + message.held() + " " + message.asset() + ", last " + message.last());
    }

    @Override
    public void onMarginChanged(MarginChangedDecoder message) {
        events.add(message.state() + " with " + message.equity() + " " + message.asset());
    }

    @Override
    public void onTradeAmended(TradeAmendedDecoder message) {
        add(
                message.order(),
                "amended %d at %d to %d at %d, fee %d, %s"
                        .formatted(
                                message.oldQuantity(),
                                message.oldPrice(),
                                message.quantity(),
                                message.price(),
                                message.fee(),
                                message.reason()));
    }

    @Override
    public void onReplaced(OrderReplacedDecoder message) {
        add(
                message.order(),
                "replaced " + message.quantity() + " at " + message.price()
                        + (message.suspended() == Flag.YES ? ", suspended" : ""));
    }

    @Override
    public void onCancelled(OrderCancelledDecoder message) {
        add(message.order(), "cancelled " + message.quantity() + ", " + message.reason());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }

    private void add(OrderEventDecoder order, String event) {
        events.add(order.clientOrderId() + " " + event);
    }
}
