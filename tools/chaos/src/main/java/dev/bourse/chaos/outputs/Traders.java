package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.message.TransferKey;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.protocol.TransferState;
import dev.bourse.exchange.simulation.RandomOptions;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the commands of traders, operators and a bank. They act on what the read model of a gateway shows. */
final class Traders {
    static final int ACCOUNTS = 4;
    static final int INSTRUMENTS = 2;

    private static final int USD = 1;
    private static final long PRICE = 1_000;

    private final World world;
    private final RandomGenerator random;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final RandomOptions options = new RandomOptions(buffer);
    private long last = CommittedLog.FIRST_CORRELATION;

    Traders(World world) {
        this.world = world;
        random = world.random();
    }

    /** The commands that open the market. */
    List<byte[]> opening() {
        List<byte[]> commands = new ArrayList<>();
        commands.add(copy(writer.addAsset(++last, USD, 2, "USD")));
        for (int id = 1; id <= INSTRUMENTS; id++) {
            commands.add(copy(writer.addAsset(++last, USD + id, 0, "S" + id)));
            commands.add(copy(writer.lengthOf(writer.instrument(++last, id, USD + id, USD, "S" + id + "/USD")
                    .makerFeeBps(5)
                    .takerFeeBps(10))));
            commands.add(copy(writer.changePhase(++last, id, Phase.CONTINUOUS)));
        }
        for (int account = 1; account <= ACCOUNTS; account++) {
            commands.add(copy(writer.openAccount(++last, account)));
            commands.add(copy(writer.changeKyc(++last, account, Kyc.VERIFIED)));
            for (int asset = USD; asset <= USD + INSTRUMENTS; asset++) {
                // The sales of the last account compete with its exits for its few shares.
                long shares = account == ACCOUNTS ? 40 : 2_000;
                commands.add(copy(writer.deposit(++last, account, asset, asset == USD ? 2_000_000 : shares, last)));
            }
        }
        return commands;
    }

    /** @param now the time of day in microseconds */
    byte[] next(ReadModel model, long now) {
        int account = random.nextInt(1, ACCOUNTS + 1);
        int instrument = random.nextInt(1, INSTRUMENTS + 1);
        List<Order> open = model.account(account)
                .map(known -> List.copyOf(known.openOrders(0)))
                .orElse(List.of());
        if (open.stream().anyMatch(Order::isSuspended)) {
            world.count("command beside a suspended exit");
        }
        int kind = random.nextInt(100);
        last++;
        if (kind < 60 || (kind < 84 && open.isEmpty())) {
            return copy(options.add(place(account, instrument, now), random));
        } else if (kind < 72) {
            return copy(writer.cancelOrder(last, account, world.oneOf(open).id()));
        } else if (kind < 84) {
            return replace(account, world.oneOf(open));
        }
        return copy(kind < 94 ? transfer(model, account) : operate(account, instrument));
    }

    private int place(int account, int instrument, long now) {
        boolean buy = random.nextBoolean();
        PlaceOrderEncoder order = writer.place(last, account, instrument, last)
                .side(buy ? Side.BUY : Side.SELL)
                .price(price(buy))
                .quantity(random.nextLong(1, 30));
        switch (random.nextInt(12)) {
            case 0 ->
                order.orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC)
                        .price(PlaceOrderEncoder.priceNullValue());
            case 1 -> order.orderType(OrderType.STOP_LIMIT).stopPrice(price(!buy));
            case 2 -> order.quantity(40).displayQuantity(10);
            case 3 -> order.timeInForce(TimeInForce.GTD).expireTime(now + random.nextLong(15_000_000));
            case 4 -> order.timeInForce(TimeInForce.DAY);
            default -> {}
        }
        return CommandWriter.PLACE;
    }

    private byte[] replace(int account, Order order) {
        writer.replace(last, account, order.id())
                .price(random.nextBoolean() ? order.price() : price(order.side() == Side.BUY))
                .quantity(random.nextLong(1, 40));
        return copy(CommandWriter.REPLACE);
    }

    private int transfer(ReadModel model, int account) {
        List<Transfer> open = model.transfers().before(Long.MAX_VALUE).stream()
                .filter(Transfer::isOpen)
                .toList();
        if (open.isEmpty() || random.nextInt(4) == 0) {
            int asset = random.nextInt(USD, USD + INSTRUMENTS + 1);
            return random.nextBoolean()
                    ? writer.withdraw(last, account, asset, 100, last)
                    : writer.deposit(last, account, asset, 100, last);
        }
        Transfer transfer = world.oneOf(open);
        TransferState next = switch (transfer.state()) {
            case REQUESTED -> TransferState.APPROVED;
            case APPROVED -> TransferState.SENT;
            default -> random.nextBoolean() ? TransferState.PAID : TransferState.FAILED;
        };
        return writer.changeTransfer(
                last, new TransferKey(transfer.account(), transfer.id(), transfer.reference()), next, "");
    }

    private int operate(int account, int instrument) {
        return switch (random.nextInt(10)) {
            case 0 -> writer.cancelAllOfAccount(last, account);
            case 1 -> writer.setFees(last, instrument, random.nextInt(20), random.nextInt(20));
            case 2 -> writer.endDay(last);
            case 3, 4 -> writer.changePhase(last, instrument, Phase.PRE_OPEN);
            default -> writer.changePhase(last, instrument, Phase.CONTINUOUS);
        };
    }

    /** A price that is usually on the passive side of the mid price, and sometimes crosses it. */
    private long price(boolean buy) {
        long away = random.nextLong(-4, 8);
        return buy ? PRICE - away : PRICE + away;
    }

    private byte[] copy(int length) {
        return Arrays.copyOf(buffer.byteArray(), length);
    }
}
