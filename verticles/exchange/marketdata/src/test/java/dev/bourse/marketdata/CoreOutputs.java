package dev.bourse.marketdata;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An exchange core whose outputs the market data group reads. ACME/USD (instrument 1) is traded in cents and whole
 * shares, EMPTY has no trades. Time advances only by {@link #advance}.
 */
final class CoreOutputs implements FollowedOutputs {
    /** 2024-01-15T10:00:00Z, a Monday, in microseconds. */
    static final long START = 1_705_312_800_000_000L;

    private final ExchangeDriver core = new ExchangeDriver(64, () -> this.now, this::onOutput);
    private final CommandWriter writer = core.writer();
    private final ConcurrentLinkedQueue<byte[]> waiting = new ConcurrentLinkedQueue<>();
    private final UnsafeBuffer read = new UnsafeBuffer(0, 0);
    private volatile @Nullable RuntimeException failure;
    private long delivered;
    private long clientOrderId;
    private long now = START;

    CoreOutputs() {
        core.send(writer.addAsset(1, 1, 2, "USD"));
        core.send(writer.addAsset(1, 2, 0, "ACME"));
        core.send(writer.addInstrument(1, 1, 2, 1, "ACME/USD"));
        core.send(writer.addInstrument(1, 2, 2, 1, "EMPTY"));
        core.send(writer.changePhase(1, 1, Phase.CONTINUOUS));
        for (int account = 1; account <= 2; account++) {
            core.send(writer.openAccount(1, account));
            core.send(writer.changeKyc(1, account, Kyc.VERIFIED));
            core.send(writer.deposit(1, account, 1, 1_000_000_000, 1));
            core.send(writer.deposit(1, account, 2, 1_000_000, 2));
        }
    }

    /** The number of the last output. */
    synchronized long number() {
        return core.outputNumber();
    }

    synchronized void advance(long micros) {
        now += micros;
    }

    synchronized void buy(long quantity, long price) {
        place(1, Side.BUY, quantity, price);
    }

    synchronized void sell(long quantity, long price) {
        place(2, Side.SELL, quantity, price);
    }

    synchronized void phase(int instrument, Phase phase) {
        core.send(writer.changePhase(1, instrument, phase));
    }

    /** The next read fails with this exception. */
    void failWith(RuntimeException error) {
        failure = error;
    }

    private void place(int account, Side side, long quantity, long price) {
        writer.place(1, account, 1, ++clientOrderId)
                .side(side)
                .orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(price)
                .quantity(quantity);
        core.send(CommandWriter.PLACE);
    }

    private void onOutput(DirectBuffer from, int offset, int size) {
        byte[] copy = new byte[size];
        from.getBytes(offset, copy);
        waiting.add(copy);
    }

    @Override
    public int poll(NumberedOutputConsumer consumer) {
        RuntimeException error = failure;
        if (error != null) {
            throw error;
        }
        int count = 0;
        byte[] next = waiting.poll();
        while (next != null) {
            read.wrap(next);
            consumer.onOutput(++delivered, read, 0, next.length);
            count++;
            next = waiting.poll();
        }
        return count;
    }

    @Override
    public long time() {
        return core.view().time();
    }

    @Override
    public String state() {
        return "a core in the test";
    }

    @Override
    public void close() {}
}
