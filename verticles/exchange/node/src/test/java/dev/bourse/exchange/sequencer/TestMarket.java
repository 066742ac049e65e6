package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.AuctionDurations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.agrona.concurrent.UnsafeBuffer;

/** Commands for a market with one instrument and two accounts with large balances. */
final class TestMarket {
    static final int USD = 1;
    static final int ACME = 2;
    static final int ACME_USD = 7;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private long correlationId;
    private final long[] clientOrderIds = new long[3];

    /** Returns the command with which a node begins its journal. */
    static byte[] beginTimeline(long exchangeId) {
        return new TestMarket().command(w -> w.beginTimeline(0, 1, exchangeId));
    }

    /** Returns the commands that open the market, with correlation ids from 1. */
    List<byte[]> opening() {
        List<byte[]> commands = new ArrayList<>();
        commands.add(command(w -> w.addAsset(next(), USD, 2, "USD")));
        commands.add(command(w -> w.addAsset(next(), ACME, 0, "ACME")));
        commands.add(command(w -> w.lengthOf(w.instrument(next(), ACME_USD, ACME, USD, "ACME/USD")
                .makerFeeBps(10)
                .takerFeeBps(20))));
        commands.add(command(w -> w.changePhase(next(), ACME_USD, Phase.CONTINUOUS)));
        for (int account = 1; account <= 2; account++) {
            int each = account;
            commands.add(command(w -> w.openAccount(next(), each)));
            commands.add(command(w -> w.changeKyc(next(), each, Kyc.VERIFIED)));
            commands.add(command(w -> w.deposit(next(), each, USD, 1L << 50, 1)));
            commands.add(command(w -> w.deposit(next(), each, ACME, 1L << 40, 2)));
        }
        return commands;
    }

    /** Returns the command that lets auctions end on time. */
    byte[] withoutRandomEnds() {
        return command(w -> w.setDurations(next(), ACME_USD, new AuctionDurations(120, 120, 120, 0, 600)));
    }

    /** Returns a limit order of the account with its next client order id. */
    byte[] order(int account, Side side, long price, long quantity) {
        return orderWithId(account, ++clientOrderIds[account], side, price, quantity);
    }

    /** Returns orders of both accounts. Most of them trade. */
    List<byte[]> orders(int count) {
        List<byte[]> orders = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            orders.add(
                    i % 2 == 0
                            ? order(1, Side.SELL, 100 + i % 7, 1 + i % 5)
                            : order(2, Side.BUY, 99 + i % 5, 1 + i % 3));
        }
        return orders;
    }

    byte[] orderWithId(int account, long clientOrderId, Side side, long price, long quantity) {
        writer.place(next(), account, ACME_USD, clientOrderId)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(price)
                .quantity(quantity);
        return copy(CommandWriter.PLACE);
    }

    /** Returns a market order, which never rests. */
    byte[] marketOrder(int account, Side side, long quantity) {
        writer.place(next(), account, ACME_USD, ++clientOrderIds[account])
                .side(side)
                .orderType(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .quantity(quantity);
        return copy(CommandWriter.PLACE);
    }

    /** Sets the maximum number of open orders of an account. */
    byte[] allowOpenOrders(int account, int orders) {
        return command(
                w -> w.lengthOf(w.setAccountLimits(next()).accountId(account).maxOpenOrders(orders)));
    }

    /** Returns an order that expires at the end of the day. */
    byte[] dayOrder(int account, Side side, long price, long quantity) {
        byte[] order = order(account, side, price, quantity);
        int field = MessageHeaderEncoder.ENCODED_LENGTH + PlaceOrderEncoder.timeInForceEncodingOffset();
        order[field] = (byte) TimeInForce.DAY.value();
        return order;
    }

    byte[] cancelAfter(int account, long micros) {
        return command(w -> w.setCancelTimer(next(), account, 0, micros));
    }

    byte[] tick() {
        return command(w -> w.tick(next()));
    }

    byte[] cancel(int account, long orderId) {
        return command(w -> w.cancelOrder(next(), account, orderId));
    }

    byte[] markSnapshot(long id) {
        return command(w -> w.markSnapshot(next(), id));
    }

    /** Returns the correlation id of the last command. */
    long lastCorrelationId() {
        return correlationId;
    }

    private long next() {
        return ++correlationId;
    }

    private byte[] command(ToIntFunction<CommandWriter> write) {
        return copy(write.applyAsInt(writer));
    }

    private byte[] copy(int length) {
        byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
