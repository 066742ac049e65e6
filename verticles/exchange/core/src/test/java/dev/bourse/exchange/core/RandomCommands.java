package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.exchange.state.CorporateAction;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Random valid and invalid commands of every kind. They use few accounts, instruments and prices, so that orders trade
 * with each other. The same seed gives the same commands.
 */
final class RandomCommands {
    static final int ACCOUNTS = 6;
    static final int ASSETS = 4;
    static final int INSTRUMENTS = 4;

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    long now = 1_000_000;

    private final SplittableRandom random;
    private final CommandWriter writer = new CommandWriter(buffer);
    private final RandomOptions options = new RandomOptions(buffer);
    private final long[] highestClientOrderId = new long[ACCOUNTS + 2];
    private long correlationId;
    private long reference;
    private long planned;
    private int day;
    private int setUp;
    private int unbounded;
    private boolean changesFeeAsset;
    private boolean hasSpotOrders;

    RandomCommands(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Gives the instruments such tight bounds that orders are often refused or paused. */
    RandomCommands withTightBounds() {
        unbounded = INSTRUMENTS;
        return this;
    }

    /** Lets the second instrument change between fees in the quote asset and in the received one. */
    RandomCommands withReceivedFees() {
        changesFeeAsset = true;
        return this;
    }

    /** Adds the orders that only the API of another spot market sends, and bounds that count or queue orders. */
    RandomCommands withSpotOrders() {
        hasSpotOrders = true;
        return this;
    }

    /** Writes the next command and returns its length. The first commands set up the exchange. */
    int next() {
        correlationId++;
        now += random.nextInt(100) == 0 ? random.nextInt(3_000_000) : random.nextInt(300);
        int length = setUp();
        if (length == 0 && unbounded > 0) {
            return writer.setBounds(correlationId, unbounded--, new Bounds(200, 20, 2, 10, 3));
        }
        if (length == 0 && changesFeeAsset && random.nextInt(50) == 0) {
            FeeAsset asset = random.nextInt(4) == 0 ? FeeAsset.QUOTE : FeeAsset.RECEIVED;
            return writer.setFeesInPpm(correlationId, 2, 100 * random.nextInt(40), 100 * random.nextInt(600), asset);
        }
        if (length == 0 && hasSpotOrders && random.nextInt(5) == 0) {
            return random.nextInt(100) == 0 ? countBounds() : spotOrder();
        }
        return length > 0 ? length : any();
    }

    /**
     * Returns the base asset of an instrument: 2, 3, 4 and 2 again. The quote asset is 2 for the third instrument and 1
     * for the others.
     */
    static int base(int instrument) {
        return instrument == INSTRUMENTS ? 2 : instrument + 1;
    }

    static int quote(int instrument) {
        return instrument == 3 ? 2 : 1;
    }

    static int lot(int instrument) {
        return instrument == 2 ? 100 : 1;
    }

    static int tick(int instrument) {
        return instrument == 1 ? 1 : 7;
    }

    static int maker(int instrument) {
        return 13 * (instrument - 1);
    }

    static int taker(int instrument) {
        return 50 / instrument;
    }

    private int setUp() {
        int step = setUp++;
        if (step < ASSETS) {
            return writer.addAsset(correlationId, step + 1, step, "ASSET" + step);
        }
        step -= ASSETS;
        if (step < INSTRUMENTS) {
            int i = step + 1;
            return writer.lengthOf(writer.instrument(correlationId, i, base(i), quote(i), "I" + i)
                    .makerFeeBps(maker(i))
                    .takerFeeBps(taker(i))
                    .lotBaseUnits(lot(i))
                    .tickQuoteUnits(tick(i)));
        }
        step -= INSTRUMENTS;
        if (step < INSTRUMENTS) {
            return writer.changePhase(correlationId, step + 1, Phase.CONTINUOUS);
        }
        step -= INSTRUMENTS;
        if (step < ACCOUNTS) {
            return writer.openAccount(correlationId, step + 1);
        }
        step -= ACCOUNTS;
        if (step < ACCOUNTS) {
            return writer.changeKyc(correlationId, step + 1, Kyc.VERIFIED);
        }
        step -= ACCOUNTS;
        if (step < ACCOUNTS * ASSETS) {
            // Half of the accounts get their money last.
            int account = step / ASSETS + 1;
            int asset = account % 2 == 0 ? step % ASSETS + 1 : ASSETS - step % ASSETS;
            return writer.deposit(correlationId, account, asset, 1 + random.nextInt(160_000), ++reference);
        }
        return 0;
    }

    private int any() {
        int kind = random.nextInt(1000);
        if (kind < 12) {
            long timeout = random.nextInt(8) == 0 ? none() : random.nextInt(8_000_000);
            return writer.setCancelTimer(correlationId, account(), random.nextInt(4) == 0 ? 0 : 1, timeout);
        }
        if (kind < 40) {
            place();
            writer.options().connectionId(1);
            return CommandWriter.PLACE_WITH_OPTIONS;
        }
        if (kind < 600) {
            return options.add(place(), random);
        }
        if (kind < 720) {
            int account = account();
            return writer.cancelOrder(correlationId, account, String.valueOf(clientOrderId(account)));
        }
        if (kind < 840) {
            int account = account();
            writer.replace(correlationId, account, String.valueOf(clientOrderId(account)))
                    .price(random.nextInt(3) == 0 ? none() : price())
                    .quantity(random.nextInt(3) == 0 ? none() : quantity())
                    .stopPrice(random.nextInt(10) == 0 ? price() : none());
            return options.change(price(), now, random);
        }
        if (kind < 870) {
            return writer.deposit(
                    correlationId, account(), asset(), random.nextInt(5_000), ++reference - random.nextInt(2));
        }
        if (kind < 900) {
            return writer.withdraw(correlationId, account(), asset(), random.nextInt(5_000), ++reference);
        }
        if (kind < 940) {
            return writer.tick(correlationId);
        }
        if (kind < 943) {
            return action();
        }
        return kind < 992 ? rare() : broken();
    }

    private Sides sides() {
        return Sides.get((short) random.nextInt(3));
    }

    private int rare() {
        return switch (random.nextInt(19)) {
            case 0 -> writer.cancelAllOfAccount(correlationId, account(), random.nextInt(INSTRUMENTS + 2), sides());
            case 1 -> writer.cancelAllOfInstrument(correlationId, instrument(), sides());
            case 2, 3 -> writer.setKillSwitch(correlationId, account(), random.nextInt(8) == 0);
            case 4 -> writer.endDay(correlationId);
            case 5 -> writer.changePhase(correlationId, instrument(), Phase.get((short) random.nextInt(7)));
            case 6, 7 -> writer.changePhaseImmediately(correlationId, instrument(), Phase.CONTINUOUS);
            case 8 ->
                writer.setPriceBands(
                        correlationId,
                        instrument(),
                        random.nextInt(2) * 700,
                        random.nextInt(2) * 800,
                        95 + random.nextInt(10));
            case 9 -> accountLimits();
            case 10 -> instrumentLimits();
            case 11 ->
                random.nextBoolean()
                        ? writer.setMatchingPolicy(
                                correlationId, instrument(), MatchingPolicy.get((short) random.nextInt(3)))
                        : writer.setFees(correlationId, instrument(), random.nextInt(40), random.nextInt(60));
            case 12 -> schedule();
            case 13 ->
                writer.overrideDay(
                        correlationId,
                        0,
                        DayOverride.get((short) random.nextInt(4)),
                        day - random.nextInt(3),
                        random.nextInt(100_000),
                        "");
            case 14, 15 ->
                random.nextInt(20) == 0
                        ? writer.delistInstrument(correlationId, instrument())
                        : random.nextInt(4) == 0
                                ? writer.setMarketHalt(correlationId, true)
                                : writer.resumeMarketImmediately(correlationId);
            case 16 -> writer.setApprovalLimit(correlationId, asset(), random.nextInt(3_000));
            case 17 -> writer.setTicks(correlationId, instrument(), 1, TickTable.of(random.nextInt(4) == 0 ? 2 : 1));
            default ->
                writer.changeKyc(correlationId, account(), random.nextInt(9) == 0 ? Kyc.SUSPENDED : Kyc.VERIFIED);
        };
    }

    private int accountLimits() {
        return writer.lengthOf(writer.setAccountLimits(correlationId)
                .accountId(account())
                .maxOpenOrders(some(20))
                .maxOrdersPerSecond(some(50))
                .maxOrderQuantity(some(60))
                .maxOrderValue(some(20_000))
                .maxPosition(some(50_000))
                .maxDayVolume(some(900)));
    }

    private int instrumentLimits() {
        return writer.lengthOf(writer.setInstrumentLimits(correlationId)
                .instrumentId(instrument())
                .maxOrderQuantity(some(70))
                .maxOrderValue(some(20_000))
                .maxPosition(some(50_000))
                .maxDayVolume(some(900)));
    }

    /** The ratios and dividends are small, so that the random prices stay near the market. */
    private int action() {
        int instrument = instrument();
        int shares = 15 + random.nextInt(20);
        CorporateAction.Terms terms = switch (random.nextInt(5)) {
            case 0 -> CorporateAction.Terms.split(shares + 1, shares);
            case 1, 2 -> CorporateAction.Terms.split(shares, shares + 1);
            case 3 -> CorporateAction.Terms.dividend(random.nextInt(30_000 * tick(instrument)));
            default -> CorporateAction.Terms.symbolChange("I" + random.nextInt(9));
        };
        return writer.scheduleAction(correlationId, instrument, random.nextBoolean() ? 0 : day + 1, terms);
    }

    private int schedule() {
        planned = Math.max(planned, now) + random.nextInt(8_000_000);
        day++;
        Phase phase = random.nextInt(4) == 0 ? Phase.get((short) random.nextInt(6)) : Phase.CONTINUOUS;
        return writer.scheduleTransition(correlationId, 0, planned, phase, day, random.nextBoolean());
    }

    /** Returns no limit half of the time. */
    private int some(int most) {
        return random.nextBoolean() ? 0 : most / 2 + random.nextInt(most);
    }

    private int place() {
        int account = account();
        long id = random.nextInt(30) == 0 ? clientOrderId(account) : highestClientOrderId[account] + 1;
        highestClientOrderId[account] = Math.max(id, highestClientOrderId[account]);
        boolean odd = random.nextInt(3) == 0;
        OrderType type = odd ? OrderType.get((short) random.nextInt(4)) : OrderType.LIMIT;
        TimeInForce tif = odd ? TimeInForce.get((short) random.nextInt(9)) : TimeInForce.GTC;
        boolean stops = type == OrderType.STOP || type == OrderType.STOP_LIMIT;
        if (type == OrderType.STOP && random.nextInt(8) != 0) {
            tif = TimeInForce.IOC;
        } else if (type == OrderType.MARKET && random.nextInt(3) != 0) {
            tif = random.nextBoolean() ? TimeInForce.IOC : TimeInForce.FOK;
        }
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        boolean priced = type == OrderType.STOP_LIMIT
                || (type == OrderType.STOP && side == Side.BUY)
                || (type == OrderType.LIMIT && tif != TimeInForce.FOK_BUDGET);
        long quantity = quantity();
        boolean iceberg = random.nextInt(8) == 0;
        writer.place(correlationId, account, instrument(), id)
                .side(side)
                .orderType(type)
                .timeInForce(tif)
                .selfTradePrevention(SelfTradePrevention.get((short) random.nextInt(4)))
                .postOnly(random.nextInt(12) == 0 ? Flag.YES : Flag.NO)
                .price(priced ? price() : none())
                .quantity(quantity)
                .stopPrice(stops ? price() : none())
                .displayQuantity(iceberg ? 1 + random.nextLong(Math.max(1, quantity)) : none())
                .minimumQuantity(random.nextInt(20) == 0 ? 1 + random.nextInt(10) : none())
                .expireTime(tif == TimeInForce.GTD ? now + 1 + random.nextInt(50_000) : none())
                .funds(tif == TimeInForce.FOK_BUDGET ? 1 + random.nextInt(20_000) : none());
        return CommandWriter.PLACE;
    }

    /** Writes a lenient order. Most are stops that take a profit, trail with a fixed limit, or do both. */
    private int spotOrder() {
        place();
        PlaceOrderWithOptionsEncoder order = writer.options().lenient(Flag.YES);
        int kind = random.nextInt(5);
        if (kind == 0) {
            return CommandWriter.PLACE_WITH_OPTIONS;
        }
        boolean buy = random.nextBoolean();
        boolean limited = random.nextBoolean();
        long activation = price();
        long worse = (buy ? 1 : -1) * (1L + random.nextInt(8));
        order.side(buy ? Side.BUY : Side.SELL)
                .orderType(limited ? OrderType.STOP_LIMIT : OrderType.STOP)
                .timeInForce(kind == 2 || random.nextBoolean() ? TimeInForce.GTC : TimeInForce.IOC)
                .price(limited ? price() : buy ? activation + worse : none())
                .stopPrice(kind < 3 ? activation : none())
                .activationPrice(kind == 4 ? 0 : activation)
                .ifTouched(kind < 3 ? 1 : random.nextInt(2));
        if (kind == 2) {
            order.ocoStopPrice(activation + worse).ocoLimitPrice(buy || limited ? activation + 2 * worse : 0);
        } else if (kind > 2) {
            order.trailingBps(100 * Math.abs(worse)).fixedLimit(limited ? 1 : 0);
        }
        return CommandWriter.PLACE_WITH_OPTIONS;
    }

    private int countBounds() {
        return writer.lengthOf(writer.setBounds(correlationId)
                .instrumentId(instrument())
                .maxOpenOrders(some(12))
                .maxStopOrders(some(3))
                .maxOcoOrders(some(2))
                .maxIcebergOrders(some(2))
                .queueOrders(correlationId % 4 == 0 ? Bounds.OFF : 1));
    }

    /** Writes a damaged or truncated command. */
    private int broken() {
        int length = options.add(place(), random);
        if (random.nextBoolean()) {
            return random.nextInt(length);
        }
        buffer.putByte(random.nextInt(length), (byte) random.nextInt());
        return length;
    }

    private int account() {
        return 1 + random.nextInt(random.nextInt(50) == 0 ? ACCOUNTS + 1 : ACCOUNTS);
    }

    private int asset() {
        return 1 + random.nextInt(random.nextInt(50) == 0 ? ASSETS + 1 : ASSETS);
    }

    private int instrument() {
        return 1 + random.nextInt(random.nextInt(50) == 0 ? INSTRUMENTS + 1 : INSTRUMENTS);
    }

    /** Mostly returns no value, and sometimes 0, which is not the same. */
    private long none() {
        return random.nextInt(200) == 0 ? 0 : PlaceOrderEncoder.priceNullValue();
    }

    private long price() {
        return 90L + random.nextInt(21);
    }

    private long quantity() {
        return random.nextInt(100) == 0 ? random.nextInt(2_000) : 1 + random.nextInt(30);
    }

    private long clientOrderId(int account) {
        return Math.max(1, highestClientOrderId[account] - random.nextInt(20));
    }
}
