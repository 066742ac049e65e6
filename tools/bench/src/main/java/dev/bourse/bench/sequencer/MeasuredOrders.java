package dev.bourse.bench.sequencer;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Generates commands of trading without waiting for answers. One of ten commands places an order that trades at once
 * and does not rest. Half of the others place an order behind the best price. The rest cancel the oldest order of the
 * account by its client order id. If the order was executed before, the cancellation is rejected.
 *
 * <p>An account has at most 64 open orders, so the size of the books stays the same. The same seed gives the same
 * commands. Used by one thread.
 */
final class MeasuredOrders {
    private static final int USD = 1;
    private static final long MIDDLE = 10_000;
    /** Open orders of an account before the oldest one is cancelled. */
    private static final int MAX_ORDERS = 64;

    /** On average, at least this many of them are not executed. */
    private static final int UNEXECUTED_ORDERS = 56;

    private static final int IDS_PER_SECOND = 4_000_000;

    private final int instruments;
    private final int accounts;
    private final SplittableRandom random = new SplittableRandom(7);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final long[] lastId;
    /** Client order ids of the resting or executed orders of each account, oldest first. */
    private final long[] resting;

    private final long[] placed;
    private final long[] cancelled;
    private int account;
    private long setUpStep;
    /** 0 keeps the default capacities. */
    private int orderCapacity;

    MeasuredOrders(int instruments, int accounts) {
        this.instruments = instruments;
        this.accounts = accounts;
        lastId = new long[accounts + 1];
        resting = new long[(accounts + 1) * MAX_ORDERS];
        placed = new long[accounts + 1];
        cancelled = new long[accounts + 1];
    }

    /** Returns a flow that keeps at least this many orders open after {@link #commandsToFill} commands. */
    static MeasuredOrders withOpenOrders(int instruments, int orders) {
        MeasuredOrders flow = new MeasuredOrders(instruments, Math.ceilDiv(orders, UNEXECUTED_ORDERS));
        flow.orderCapacity = orders + orders / 2;
        return flow;
    }

    long commandsToFill() {
        return 2L * MAX_ORDERS * accounts;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** Account of the command that {@link #next} encoded last. */
    int account() {
        return account;
    }

    /**
     * Encodes the next command that sets up the market.
     *
     * @return length of the command, or 0 when the market is complete
     */
    int nextOfSetUp(long correlationId) {
        long step = setUpStep++ - 1;
        if (step < 0) {
            // At full speed, one second uses as many client order ids as 15 seconds do at a market's peak.
            return writer.lengthOf(writer.setCapacities(correlationId)
                    .orders(orderCapacity)
                    .holdings(orderCapacity == 0 ? 0 : 5 * accounts * instruments / 2)
                    .idsPerSecond(IDS_PER_SECOND)
                    .idSeconds(1));
        }
        if (step <= instruments) {
            return writer.addAsset(correlationId, (int) step + 1, 0, step == 0 ? "USD" : "S" + step);
        }
        step -= instruments + 1;
        if (step < 2L * instruments) {
            int instrument = (int) (step / 2) + 1;
            return step % 2 == 0
                    ? writer.lengthOf(
                            writer.instrument(correlationId, instrument, instrument + 1, USD, "S" + instrument)
                                    .makerFeeBps(5)
                                    .takerFeeBps(10))
                    : writer.changePhase(correlationId, instrument, Phase.CONTINUOUS);
        }
        step -= 2L * instruments;
        int perAccount = 3 + instruments;
        int opened = (int) (step / perAccount) + 1;
        if (opened > accounts) {
            return 0;
        }
        int part = (int) (step % perAccount);
        return switch (part) {
            case 0 -> writer.openAccount(correlationId, opened);
            case 1 -> writer.changeKyc(correlationId, opened, Kyc.VERIFIED);
            default -> writer.deposit(correlationId, opened, part - 1, 1L << 42, part);
        };
    }

    /** Encodes the next command of trading and returns its length. */
    int next(long correlationId) {
        account = 1 + random.nextInt(accounts);
        boolean crosses = random.nextInt(10) == 0;
        if (!crosses && placed[account] - cancelled[account] == MAX_ORDERS) {
            return writer.cancelNumbered(correlationId, account, resting[slot(account, cancelled[account]++)]);
        }
        boolean buy = random.nextBoolean();
        long away = crosses ? -1L - random.nextInt(3) : 1L + random.nextInt(40);
        long id = ++lastId[account];
        if (!crosses) {
            resting[slot(account, placed[account]++)] = id;
        }
        writer.place(correlationId, account, 1 + random.nextInt(instruments), id)
                .side(buy ? Side.BUY : Side.SELL)
                .orderType(OrderType.LIMIT)
                .timeInForce(crosses ? TimeInForce.IOC : TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(buy ? MIDDLE - away : MIDDLE + away)
                .quantity(1L + random.nextInt(100));
        return CommandWriter.PLACE;
    }

    private static int slot(int account, long count) {
        return account * MAX_ORDERS + (int) (count % MAX_ORDERS);
    }
}
