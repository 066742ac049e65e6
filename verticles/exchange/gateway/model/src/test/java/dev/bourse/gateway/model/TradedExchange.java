package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.margin.MarginTerms;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.exchange.state.Timeline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A core on which four accounts and two firms trade two instruments at random, with its outputs. The same seed gives
 * the same trades.
 */
final class TradedExchange {
    private static final int ACCOUNTS = 4;
    private static final int ASSETS = 3;
    /** Its sales compete with its exits for its few shares. */
    private static final int SMALL_HOLDER = 2;

    private static final int SHORT_SELLER = 3;
    private static final int FIRM = Accounts.FIRST_OF_FIRMS;
    /** Each firm is followed by its block account and a customer. */
    private static final int[] TRADERS = {1, 2, 3, 4, FIRM + 1, FIRM + 2, FIRM + 4, FIRM + 5};

    /** The latest withdrawal. */
    private TransferKey transfer = new TransferKey(1, 1, "none");

    private TransferKey giveUp = transfer;

    final ExchangeDriver core = new ExchangeDriver(16, () -> this.now, this::onOutput);
    private final CommandWriter writer = core.writer();
    private final RandomOptions options = new RandomOptions(core.buffer());
    final List<byte[]> outputs = new ArrayList<>();
    private final Random random;
    private final MatchedTrades matches = new MatchedTrades(Timeline.NONE);
    private final List<ExchangeTrade> trades = new ArrayList<>();
    private static final long NONE = PlaceOrderEncoder.priceNullValue();

    private final Map<Integer, Long> clientOrderIds = new HashMap<>();
    private long now = 1_000_000;
    private int references = 1;

    TradedExchange(long seed) {
        random = new Random(seed);
    }

    ReadModel apply(ReadModel model, int from) {
        for (int i = from; i < outputs.size(); i++) {
            model.onOutput(new UnsafeBuffer(outputs.get(i)), 0, outputs.get(i).length);
        }
        return model;
    }

    private void open() {
        core.send(writer.declareMarket(0, true));
        core.send(writer.addAsset(1, 1, 2, "USD"));
        for (int i = 1; i < ASSETS; i++) {
            core.send(writer.addAsset(2, i + 1, i, "S" + i));
            core.send(writer.lengthOf(writer.instrument(3, 6 + i, i + 1, 1, "S" + i + "/USD")
                    .makerFeeBps(10)
                    .takerFeeBps(20)));
            core.send(writer.setBounds(3, 6 + i, new Bounds(i, 100, 20, 10, 3)));
            core.send(writer.changePhase(4, 6 + i, Phase.CONTINUOUS));
        }
        for (int account = 1; account <= ACCOUNTS; account++) {
            core.send(writer.openAccount(5, account));
            core.send(writer.changeKyc(6, account, account == ACCOUNTS ? Kyc.PENDING : Kyc.VERIFIED));
        }
        for (int firm : new int[] {FIRM, FIRM + 3}) {
            core.send(writer.setFirm(5, "firm " + firm, 2));
            core.send(writer.openFirmAccount(5, firm, "block", true));
            core.send(writer.openFirmAccount(5, firm, "customer", false));
        }
        for (int account : TRADERS) {
            for (int asset = 1; asset <= ASSETS; asset++) {
                if (account != SHORT_SELLER || asset == 1) {
                    long plenty = account == SHORT_SELLER ? 10_000 : 1_000_000;
                    boolean few = account == SMALL_HOLDER && asset != 1;
                    core.send(writer.deposit(7, account, asset, few ? 40 : plenty, references++));
                }
            }
        }
        for (int asset = 1; asset <= ASSETS; asset++) {
            core.send(writer.deposit(7, Accounts.EXCHANGE, asset, asset == 1 ? 50_000 : 500, references++));
        }
        for (int instrument = 7; instrument < 6 + ASSETS; instrument++) {
            core.send(writer.setPriceBands(8, instrument, CommandWriter.KEEP_INT, CommandWriter.KEEP_INT, 100));
            core.send(writer.setMarginTerms(8, instrument, new MarginTerms(5_000, 2_500, 5_000, 4_800, 20)));
        }
        core.send(writer.setCreditLimit(8, SHORT_SELLER, 1, 50_000));
        core.send(writer.setCreditLimit(8, SMALL_HOLDER, 1, 50_000));
    }

    void trade(int commands) {
        if (outputs.isEmpty()) {
            open();
        }
        for (int i = 0; i < commands; i++) {
            now += random.nextInt(300_000);
            int account = TRADERS[random.nextInt(TRADERS.length)];
            long known = 1 + random.nextLong(clientOrderIds.getOrDefault(account, 0L) + 1);
            switch (random.nextInt(24)) {
                case 0, 1 -> core.send(writer.cancelNumbered(9, account, known));
                case 2, 3 -> {
                    writer.replace(9, account, String.valueOf(known))
                            .price(90L + random.nextInt(20))
                            .quantity(1 + random.nextInt(30));
                    core.send(options.change(100, now, random));
                }
                case 4 -> core.send(writer.deposit(9, account, 1 + random.nextInt(ASSETS), 500, references++));
                case 5 -> core.send(random.nextInt(9) == 0 ? writer.cancelAllOfAccount(9, account) : writer.tick(9));
                case 6 -> core.send(random.nextInt(9) == 0 ? writer.endDay(9) : writer.tick(9));
                case 7 -> {
                    transfer = new TransferKey(account, core.outputNumber() + 1, String.valueOf(references));
                    core.send(writer.withdraw(9, account, 1 + random.nextInt(ASSETS), 700, references++));
                }
                case 8 ->
                    core.send(writer.changeTransfer(
                            9, transfer, TransferState.get((short) (1 + random.nextInt(6))), "by chance"));
                case 9 -> {
                    core.send(writer.setApprovalLimit(9, 1, random.nextInt(3_000)));
                    OptionalInt frozen = account == 1 ? OptionalInt.empty() : OptionalInt.of(account);
                    core.send(writer.setWithdrawalFreeze(9, frozen, random.nextInt(4) == 0));
                }
                case 10 -> allocate();
                case 23 -> amend();
                default -> place(account);
            }
        }
    }

    private void amend() {
        if (!trades.isEmpty()) {
            ExchangeTrade trade = trades.get(Math.max(0, trades.size() - 1 - random.nextInt(8)));
            long lots = random.nextLong(trade.buyer().terms().quantity() + 1) * random.nextInt(2);
            core.send(writer.amendTrade(
                    9, trade, random.nextInt(4) / 3, lots == 0 ? 0 : 90L + random.nextInt(20), lots, "by chance"));
        }
    }

    private void allocate() {
        if (random.nextBoolean()) {
            giveUp = new TransferKey(FIRM + 1, core.outputNumber() + 1, String.valueOf(references++));
            Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
            core.send(writer.allocate(9, FIRM + 1, giveUp.reference(), 7, side, 3, FIRM + 2 + random.nextInt(2)));
        } else {
            AllocationState state = AllocationState.get((short) (1 + random.nextInt(2)));
            core.send(writer.endGiveUp(9, giveUp, state, FIRM + 4 + random.nextInt(2)));
        }
    }

    private void place(int account) {
        OrderType type = random.nextInt(5) == 0 ? OrderType.get((short) random.nextInt(4)) : OrderType.LIMIT;
        boolean stops = type == OrderType.STOP || type == OrderType.STOP_LIMIT;
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        boolean priced = type == OrderType.LIMIT || type == OrderType.STOP_LIMIT || (stops && side == Side.BUY);
        TimeInForce rests = TimeInForce.get((short) random.nextInt(3));
        TimeInForce force = type == OrderType.MARKET || type == OrderType.STOP ? TimeInForce.IOC : rests;
        if (!stops && random.nextInt(10) == 0) {
            force = TimeInForce.get((short) (TimeInForce.OPG.value() + random.nextInt(3)));
        }
        long quantity = 1L + random.nextInt(30);
        writer.place(9, account, 7 + random.nextInt(ASSETS - 1), clientOrderIds.merge(account, 1L, Long::sum))
                .side(side)
                .orderType(type)
                .timeInForce(force)
                .selfTradePrevention(SelfTradePrevention.get((short) random.nextInt(4)))
                .postOnly(random.nextInt(12) == 0 ? Flag.YES : Flag.NO)
                .price(priced ? 90L + random.nextInt(20) : NONE)
                .quantity(quantity)
                .stopPrice(stops ? 90L + random.nextInt(20) : NONE)
                .displayQuantity(random.nextInt(5) == 0 ? 1 + random.nextLong(quantity) : NONE)
                .expireTime(force == TimeInForce.GTD ? now + 1 + random.nextInt(5_000_000) : NONE);
        if (account == SHORT_SELLER && side == Side.SELL) {
            writer.options().sellShort(Flag.YES);
            core.send(CommandWriter.PLACE_WITH_OPTIONS);
        } else {
            core.send(options.add(CommandWriter.PLACE, random));
        }
    }

    private void onOutput(DirectBuffer from, int offset, int size) {
        byte[] output = new byte[size];
        from.getBytes(offset, output);
        outputs.add(output);
        matches.add(from, offset).ifPresent(trades::add);
    }
}
