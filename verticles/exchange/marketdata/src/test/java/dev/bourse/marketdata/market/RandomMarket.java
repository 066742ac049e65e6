package dev.bourse.marketdata.market;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.exchange.state.CorporateAction;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A core with few accounts, instruments and prices, so that orders often match. Random commands cover icebergs, stops,
 * replaces, auctions, halts, matching policies, expiries and mass cancels. The same seed gives the same commands.
 */
public final class RandomMarket {
    public static final int INSTRUMENTS = 3;
    private static final int ACCOUNTS = 5;
    private static final int ACTION_EVERY = 150;
    private static final long START = 1_700_000_000_000_000L;

    public final ExchangeCore core = new ExchangeCore(64);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final RandomOptions options = new RandomOptions(buffer);
    private final SplittableRandom random;
    private static final long NONE = PlaceOrderEncoder.priceNullValue();

    private final long[] clientOrderIds = new long[ACCOUNTS + 1];
    private long now = START;
    private long correlationId;
    private long reference;
    private int setUp;
    private int actions;
    private boolean acts = true;
    private int divisor = 1;
    private boolean hasPrices;

    public RandomMarket(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Leaves out the corporate actions from now on. */
    public RandomMarket withoutActions() {
        acts = false;
        return this;
    }

    /** Applies the next command. */
    public void next(OutputConsumer outputs) {
        correlationId++;
        now += random.nextInt(50) == 0 ? random.nextInt(1_500_000) : random.nextInt(2_000);
        if (acts && setUp % ACTION_EVERY == ACTION_EVERY - 1) {
            act(outputs);
        }
        int length = setUp(setUp++);
        length = length > 0 ? length : any();
        byte[] command = TickDivisor.name(Arrays.copyOf(buffer.byteArray(), length), hasPrices ? divisor : 1);
        core.apply(new UnsafeBuffer(command), 0, command.length, now, outputs);
    }

    /** Applies the given number of commands. */
    public void next(int commands, OutputConsumer outputs) {
        for (int i = 0; i < commands; i++) {
            next(outputs);
        }
    }

    /** Halves the ticks of all instruments. From a price of 1.02 on, the step is three of the new ticks. */
    public void refine(OutputConsumer outputs) {
        divisor *= 2;
        TickTable table = new TickTable(List.of(new TickTable.Range(0, 1), new TickTable.Range(102L * divisor, 3)));
        for (int instrument = 1; instrument <= INSTRUMENTS; instrument++) {
            core.apply(buffer, 0, writer.setTicks(++correlationId, instrument, divisor, table), now, outputs);
        }
    }

    /** Lets a split, a reverse split, a dividend or a new symbol take effect. */
    private void act(OutputConsumer outputs) {
        CorporateAction.Terms terms = switch (actions % 4) {
            case 0 -> CorporateAction.Terms.split(21 + actions, 20 + actions, 100L * CorporateAction.DIVIDEND_SCALE);
            case 1 -> CorporateAction.Terms.symbolChange("N" + actions);
            case 2 -> CorporateAction.Terms.dividend(CorporateAction.DIVIDEND_SCALE + actions);
            default -> CorporateAction.Terms.split(20 + actions, 21 + actions, 100L * CorporateAction.DIVIDEND_SCALE);
        };
        actions++;
        int instrument = 1 + random.nextInt(INSTRUMENTS);
        core.apply(buffer, 0, writer.scheduleAction(++correlationId, instrument, 0, terms), now, outputs);
    }

    /** Makes the core hash the book of an instrument. */
    public void hash(int instrument, OutputConsumer outputs) {
        core.apply(buffer, 0, writer.hashBook(++correlationId, instrument), now, outputs);
    }

    private int setUp(int at) {
        int step = at;
        if (step <= INSTRUMENTS) {
            return writer.addAsset(correlationId, step + 1, step == 0 ? 2 : 0, step == 0 ? "USD" : "S" + step);
        }
        step -= INSTRUMENTS + 1;
        if (step < INSTRUMENTS) {
            int i = step + 1;
            return writer.addInstrument(correlationId, i, i + 1, 1, "S" + i);
        }
        step -= INSTRUMENTS;
        if (step < INSTRUMENTS) {
            return writer.changePhase(correlationId, step + 1, Phase.CONTINUOUS);
        }
        step -= INSTRUMENTS;
        if (step >= ACCOUNTS * (INSTRUMENTS + 3)) {
            return 0;
        }
        int account = step / (INSTRUMENTS + 3) + 1;
        return switch (step % (INSTRUMENTS + 3)) {
            case 0 -> writer.openAccount(correlationId, account);
            case 1 -> writer.changeKyc(correlationId, account, Kyc.VERIFIED);
            default -> {
                int asset = step % (INSTRUMENTS + 3) - 1;
                // The sales of the last account compete with its exits for its few shares.
                long amount = account == ACCOUNTS && asset != 1 ? 40 : 1L << 40;
                yield writer.deposit(correlationId, account, asset, amount, ++reference);
            }
        };
    }

    private int any() {
        int kind = random.nextInt(1000);
        hasPrices = kind < 640 || (kind >= 780 && kind < 940);
        int account = 1 + random.nextInt(ACCOUNTS);
        int instrument = 1 + random.nextInt(INSTRUMENTS);
        if (kind < 640) {
            return place(account, instrument);
        }
        long chosen = Math.max(1, clientOrderIds[account] - random.nextInt(40));
        if (kind < 780) {
            return writer.cancelNumbered(correlationId, account, chosen);
        }
        if (kind < 940) {
            writer.replace(correlationId, account, String.valueOf(chosen))
                    .price(random.nextInt(3) == 0 ? NONE : price())
                    .quantity(random.nextInt(40) == 0 ? NONE : 1 + random.nextInt(39))
                    .stopPrice(random.nextInt(10) == 0 ? price() : NONE);
            return options.change(price(), now, random);
        }
        return switch (random.nextInt(14)) {
            case 0 -> writer.cancelAllOfAccount(correlationId, account, 1 + random.nextInt(INSTRUMENTS));
            case 1 -> writer.cancelAllOfInstrument(correlationId, instrument);
            case 2 -> writer.endDay(correlationId);
            case 3, 4, 5 -> writer.changePhase(correlationId, instrument, Phase.get((short) random.nextInt(6)));
            case 6, 7, 8, 9 -> writer.changePhase(correlationId, instrument, Phase.CONTINUOUS);
            case 10 ->
                writer.setPriceBands(correlationId, instrument, random.nextInt(2) * 500, 0, 95 + random.nextInt(10));
            case 11 ->
                writer.setMatchingPolicy(correlationId, instrument, MatchingPolicy.get((short) random.nextInt(3)));
            case 12 -> writer.setBounds(correlationId, instrument, new Bounds(0, 100, 20, 10, 3));
            default -> writer.tick(correlationId);
        };
    }

    private int place(int account, int instrument) {
        OrderType type = random.nextInt(4) == 0 ? OrderType.get((short) random.nextInt(4)) : OrderType.LIMIT;
        boolean stops = type == OrderType.STOP || type == OrderType.STOP_LIMIT;
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        boolean priced = type == OrderType.LIMIT || type == OrderType.STOP_LIMIT || (stops && side == Side.BUY);
        TimeInForce rests = TimeInForce.get((short) random.nextInt(3));
        TimeInForce tif = type == OrderType.MARKET || type == OrderType.STOP
                ? TimeInForce.IOC
                : random.nextInt(8) == 0 ? TimeInForce.IOC : rests;
        if (!stops && random.nextInt(8) == 0) {
            tif = TimeInForce.get((short) (TimeInForce.OPG.value() + random.nextInt(3)));
        }
        long quantity = 1L + random.nextInt(30);
        boolean iceberg = random.nextInt(5) == 0;
        writer.place(correlationId, account, instrument, ++clientOrderIds[account])
                .side(side)
                .orderType(type)
                .timeInForce(tif)
                .selfTradePrevention(SelfTradePrevention.get((short) random.nextInt(4)))
                .postOnly(random.nextInt(12) == 0 ? Flag.YES : Flag.NO)
                .price(priced ? price() : NONE)
                .quantity(quantity)
                .stopPrice(stops ? price() : NONE)
                .displayQuantity(iceberg ? 1 + random.nextLong(quantity) : NONE)
                .expireTime(tif == TimeInForce.GTD ? now + 1 + random.nextInt(500_000) : NONE);
        return options.add(CommandWriter.PLACE, random);
    }

    private long price() {
        return 90L * divisor + random.nextInt(21 * divisor);
    }
}
