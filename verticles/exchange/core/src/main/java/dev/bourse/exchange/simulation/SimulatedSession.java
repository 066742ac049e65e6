package dev.bourse.exchange.simulation;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A trading session from a seeded generator. It sets an exchange up and then sends a realistic mix of orders. The same
 * settings give the same commands. Not thread-safe.
 *
 * <p>Apply the commands to a core one by one, and pass the core's outputs to {@link #onOutput}. The generator needs
 * them to know the open orders.
 *
 * <p>After the set-up, passive orders fill the books up to the wanted number of open orders. Then the session has this
 * mix of commands:
 *
 * <ul>
 *   <li>about 47 percent place an order behind the best price
 *   <li>11 percent place an order that crosses the best price, a third of them IOC
 *   <li>1 percent place a market order
 *   <li>34 percent cancel an open order by its id
 *   <li>7 percent replace an order
 * </ul>
 *
 * <p>If more than a tenth of the open orders is missing, the session cancels and replaces nothing. If there are a tenth
 * too many, it places no orders.
 */
public final class SimulatedSession implements OutputConsumer {
    private static final int SLOT_MASK = (1 << 24) - 1;

    private final Settings settings;
    private final SplittableRandom random;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final SimulatedMarket market;
    private final ZipfDistribution accountRanks;
    private final ZipfDistribution instrumentRanks;
    private final RestingOrders resting;
    private final long[] clientOrderIds;
    private final long[] middle;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderRestedDecoder rested = new OrderRestedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final ExecutedDecoder executed = new ExecutedDecoder();
    private boolean settingUp = true;
    private boolean filling = true;
    private long correlationId;

    /**
     * The size and the kind of a session.
     *
     * @param seed seed of the random generator
     * @param instruments number of instruments, 1 or more
     * @param accounts number of accounts, 1 or more
     * @param openOrders approximate number of open orders
     * @param venue whether the activity is distributed as on a real venue. If false, all accounts are equally active,
     *     each in ten instruments. If true, the activity of accounts and instruments follows Zipf's law, with account 1
     *     as the most active. The most active thousandth of the accounts then trades all instruments as market makers
     * @param moves whether most commands change a price, as in the benchmarks of exchange-core. 82 percent change the
     *     price of an open order, 6 percent cancel one and 12 percent place one. A fifth of the new orders crosses the
     *     best price
     */
    public record Settings(long seed, int instruments, int accounts, int openOrders, boolean venue, boolean moves) {
        /** Creates settings for a session that mostly places and cancels orders. */
        public Settings(long seed, int instruments, int accounts, int openOrders, boolean venue) {
            this(seed, instruments, accounts, openOrders, venue, false);
        }
    }

    /** Creates a session. */
    public SimulatedSession(Settings settings) {
        this.settings = settings;
        random = new SplittableRandom(settings.seed());
        int makers = settings.venue() ? settings.accounts() / 1_000 : 0;
        market = new SimulatedMarket(settings, makers, 10, writer);
        accountRanks = new ZipfDistribution(settings.venue() ? settings.accounts() : 1);
        instrumentRanks = new ZipfDistribution(settings.venue() ? settings.instruments() : 1);
        resting = new RestingOrders(settings.openOrders() * 2);
        clientOrderIds = new long[settings.accounts() + 1];
        middle = new long[settings.instruments() + 1];
        Arrays.fill(middle, SimulatedMarket.REFERENCE_PRICE);
    }

    /** Returns the buffer to which {@link #next} writes. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns whether the next command belongs to the set-up. */
    public boolean isSettingUp() {
        return settingUp;
    }

    /** Returns the number of open orders. */
    public int openOrders() {
        return resting.count();
    }

    /** Writes the next command to the start of the buffer and returns its length. */
    public int next() {
        correlationId++;
        if (settingUp) {
            int length = market.next(correlationId);
            if (length > 0) {
                return length;
            }
            settingUp = false;
        }
        int open = resting.count();
        if (filling) {
            filling = open + 1 < settings.openOrders();
            return place(0);
        }
        int kind = random.nextInt(100);
        if (settings.moves()) {
            return nextOfMoves(kind);
        }
        if (kind >= 59 && open > settings.openOrders() * 9 / 10) {
            return kind < 93 ? cancel() : replace();
        }
        return open > settings.openOrders() * 11 / 10 ? cancel() : place(kind);
    }

    /** Updates the open orders from an output of the core. */
    @Override
    public void onOutput(DirectBuffer bytes, int offset, int length) {
        header.wrap(bytes, offset);
        switch (header.templateId()) {
            case OrderRestedDecoder.TEMPLATE_ID -> {
                rested.wrapAndApplyHeader(bytes, offset, header);
                resting.add(rested.orderId(), rested.accountId(), rested.instrumentId(), rested.side() == Side.BUY);
            }
            case OrderCancelledDecoder.TEMPLATE_ID ->
                resting.remove(
                        cancelled.wrapAndApplyHeader(bytes, offset, header).orderId());
            case ExecutedDecoder.TEMPLATE_ID -> {
                executed.wrapAndApplyHeader(bytes, offset, header);
                if (executed.remaining() == 0) {
                    resting.remove(executed.orderId());
                }
            }
            default -> {}
        }
    }

    private int nextOfMoves(int kind) {
        int open = resting.count();
        if (kind < 82) {
            return move();
        }
        boolean cancels =
                open > settings.openOrders() * 11 / 10 || (kind < 88 && open > settings.openOrders() * 9 / 10);
        return cancels ? cancel() : place(random.nextInt(59));
    }

    private int place(int kind) {
        int account = account();
        int instrument = instrument(account);
        boolean buy = random.nextBoolean();
        boolean crosses = kind >= 47 && kind < 59;
        boolean marketOrder = kind == 58;
        if (random.nextInt(8) == 0) {
            middle[instrument] = Math.clamp(middle[instrument] + random.nextInt(3) - 1, 6_000L, 14_000L);
        }
        long away = crosses ? -1L - random.nextInt(3) : 1L + random.nextInt(1 + random.nextInt(60));
        long price = buy ? middle[instrument] - away : middle[instrument] + away;
        PlaceOrderEncoder order = writer.place(correlationId, account, instrument, ++clientOrderIds[account]);
        order.side(buy ? Side.BUY : Side.SELL)
                .orderType(marketOrder ? OrderType.MARKET : OrderType.LIMIT)
                .timeInForce(marketOrder || (crosses && kind % 3 == 0) ? TimeInForce.IOC : TimeInForce.GTC)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .price(marketOrder ? PlaceOrderEncoder.priceNullValue() : price)
                .quantity(1L + random.nextInt(100));
        return CommandWriter.PLACE;
    }

    private int cancel() {
        int chosen = resting.at(random.nextInt(resting.count()));
        return writer.cancelOrder(correlationId, resting.account(chosen), resting.orderId(chosen));
    }

    private int replace() {
        int chosen = resting.at(random.nextInt(resting.count()));
        int instrument = resting.instrument(chosen);
        long away = 1L + random.nextInt(30);
        long price = resting.isBuy(chosen) ? middle[instrument] - away : middle[instrument] + away;
        writer.replace(correlationId, resting.account(chosen), resting.orderId(chosen))
                .price(price)
                .quantity(1L + random.nextInt(200));
        return CommandWriter.REPLACE;
    }

    private int move() {
        int chosen = resting.at(random.nextInt(resting.count()));
        int instrument = resting.instrument(chosen);
        long away = 1L + random.nextInt(1 + random.nextInt(60));
        long price = resting.isBuy(chosen) ? middle[instrument] - away : middle[instrument] + away;
        writer.replace(correlationId, resting.account(chosen), resting.orderId(chosen))
                .price(price);
        return CommandWriter.REPLACE;
    }

    private int account() {
        return settings.venue() ? accountRanks.draw(random) : 1 + (int) (settings.accounts() * random.nextDouble());
    }

    /** Draws an instrument that the account trades. On a venue, instruments with a low rank are drawn more often. */
    private int instrument(int account) {
        int choices = market.choices(account);
        if (!settings.venue()) {
            return market.instrument(account, random.nextInt(choices));
        }
        if (choices == settings.instruments()) {
            return market.instrument(account, instrumentRanks.draw(random) - 1);
        }
        int first = market.instrument(account, random.nextInt(choices));
        return Math.min(first, market.instrument(account, random.nextInt(choices)));
    }

    /** Returns the slot of an order id: the low bits, which are unique among open orders. */
    static int slot(long orderId) {
        return (int) orderId & SLOT_MASK;
    }
}
