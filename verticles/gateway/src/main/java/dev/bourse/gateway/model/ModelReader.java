package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.snapshot.SnapshotException;
import dev.bourse.exchange.snapshot.StateReader;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link ModelWriter} wrote into an empty model. Stores only as much history as the model's bounds allow.
 */
final class ModelReader {
    private static final int MAX_TEXT_LENGTH = 64;
    private static final int MAX = Integer.MAX_VALUE;
    private static final Order.Status[] STATES = Order.Status.values();

    private final ReadModel model;
    private final StateReader in;
    private final Map<Long, Order> all = new HashMap<>();

    ModelReader(ReadModel model, StateReader in) {
        this.model = model;
        this.in = in;
    }

    void read() {
        model.applied = in.getLong();
        model.since = in.getLong();
        int highestAccount = in.getInt("highest account", 0, MAX);
        model.plan.load(in);
        model.halted = in.getFlag("halt of the market");
        for (int left = in.getInt("assets", 0, MAX); left > 0; left--) {
            int id = in.getInt("asset", 0, MAX);
            model.assets.put(
                    id,
                    new Asset(id, in.getText("symbol", MAX_TEXT_LENGTH), in.getInt("decimals", 0, MAX_TEXT_LENGTH)));
        }
        for (int left = in.getInt("instruments", 0, MAX); left > 0; left--) {
            instrument();
        }
        for (int left = in.getInt("accounts", 0, MAX); left > 0; left--) {
            account();
        }
        model.highestAccount = highestAccount;
        for (int left = in.getInt("accounts to verify", 0, MAX); left > 0; left--) {
            model.pending.add(model.accountOf(in.getInt("account", 0, MAX)));
        }
        model.transfers.load(in);
        model.firms.load(in);
        orders();
        for (int left = in.getInt("events", 0, MAX); left > 0; left--) {
            model.store(event());
        }
    }

    private void instrument() {
        ListedInstrument instrument = new ListedInstrument(
                in.getInt("instrument", 0, MAX),
                in.getText("symbol", MAX_TEXT_LENGTH),
                known(model.assets, in.getInt("base asset", 0, MAX)),
                known(model.assets, in.getInt("quote asset", 0, MAX)),
                in.getLong(),
                in.getLong());
        instrument.makerFeeBps = in.getInt("maker fee", 0, MAX);
        instrument.takerFeeBps = in.getInt("taker fee", 0, MAX);
        instrument.matchingPolicy = MatchingPolicy.get(code("matching policy"));
        instrument.phase = Phase.get(code("phase"));
        instrument.delisted = in.getFlag("delisted");
        instrument.rules = new Rules(
                in.getInt("collar", 0, MAX),
                in.getInt("band", 0, MAX),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong());
        instrument.prices.load(in);
        instrument.book().load(in);
        instrument.volume().load(in);
        model.add(instrument);
    }

    private void account() {
        Account account = model.accountOf(in.getInt("account", 0, MAX));
        account.kyc = Kyc.get(code("verification state"));
        account.kycMicros = in.getLong();
        account.killed = in.getFlag("killed");
        account.closed = in.getFlag("closed");
        account.limits = new Limits(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        account.forgotten = in.getLong();
        account.since = in.getLong();
        for (int left = in.getInt("mass cancels", 0, MAX); left > 0; left--) {
            account.massCancels.put(in.getInt("instrument", 0, MAX), in.getLong());
        }
        for (int left = in.getInt("balances", 0, MAX); left > 0; left--) {
            Balance balance = account.balanceOf(known(model.assets, in.getInt("asset", 0, MAX)));
            balance.available = in.getLong();
            balance.held = in.getLong();
        }
        for (int left = in.getInt("positions", 0, MAX); left > 0; left--) {
            Position position = account.positionOf(known(model.instruments, in.getInt("instrument", 0, MAX)));
            position.bought = in.getLong();
            position.sold = in.getLong();
            position.openBuy = in.getLong();
            position.openSell = in.getLong();
            position.boughtValue = in.getNumber("bought value");
            position.soldValue = in.getNumber("sold value");
            position.fees = in.getNumber("fees");
            position.basis = CostBasis.load(in);
        }
    }

    private void orders() {
        TreeMap<Long, Order> open = new TreeMap<>();
        for (int left = in.getInt("open orders", 0, MAX); left > 0; left--) {
            Order order = order();
            open.put(order.id(), order);
        }
        TreeMap<Long, Order> stored = new TreeMap<>(open);
        Map<Long, Order> ended = new java.util.LinkedHashMap<>();
        for (int left = in.getInt("ended orders", 0, MAX); left > 0; left--) {
            Order order = order();
            ended.put(order.id(), order);
        }
        stored.putAll(ended);
        // Ordered by id, which is the order of arrival. If two have the same client order id, the later one counts.
        stored.values().forEach(model::add);
        ended.values().forEach(model::end);
        for (int left = in.getInt("orders of events", 0, MAX); left > 0; left--) {
            order();
        }
    }

    private Order order() {
        long id = in.getLong();
        int account = in.getInt("account", 0, MAX);
        ListedInstrument instrument = known(model.instruments, in.getInt("instrument", 0, MAX));
        Order order = new Order(account, instrument, terms(id));
        order.options = OrderOptions.load(in);
        order.stopPrice = in.getLong();
        order.price = in.getLong();
        order.quantity = in.getLong();
        order.remaining = in.getLong();
        order.filled = in.getLong();
        order.held = in.getLong();
        order.value = in.getLong();
        order.fee = in.getLong();
        order.tradedBefore = in.getFlag("traded before");
        order.updatedMicros = in.getLong();
        order.triggered = in.getFlag("triggered");
        order.status = STATES[in.getInt("state of an order", 0, STATES.length - 1)];
        int reason = in.getInt("reason", -1, Short.MAX_VALUE);
        order.cancelReason = reason < 0 ? null : CancelReason.get((short) reason);
        all.put(id, order);
        return order;
    }

    private Order.Terms terms(long id) {
        String clientOrderId = in.getText("client order id", MAX_TEXT_LENGTH);
        long createdMicros = in.getLong();
        Side side = Side.get(code("side"));
        OrderType type = OrderType.get(code("type"));
        TimeInForce timeInForce = TimeInForce.get(code("time in force"));
        long stopPrice = in.getLong();
        long displayQuantity = in.getLong();
        boolean postOnly = in.getFlag("post-only");
        long price = in.getLong();
        long quantity = in.getLong();
        boolean known = in.getFlag("known");
        long minimumQuantity = in.getLong();
        long expireTime = in.getLong();
        long funds = in.getLong();
        SelfTradePrevention prevention = SelfTradePrevention.get(code("self-trade prevention"));
        return new Order.Terms(
                id,
                clientOrderId,
                createdMicros,
                new Order.Instructions(side, type, timeInForce, postOnly),
                new Order.Amounts(price, quantity, stopPrice, displayQuantity),
                new Order.OnArrival(known, minimumQuantity, expireTime, funds, prevention));
    }

    private AccountEvent event() {
        int kind = in.getInt("kind of an event", ModelWriter.ACCEPTED, ModelWriter.TRIGGERED);
        long sequence = in.getLong();
        long time = in.getLong();
        Order order = known(all, in.getLong());
        return switch (kind) {
            case ModelWriter.ACCEPTED -> new AccountEvent.Accepted(sequence, time, order, in.getLong(), in.getLong());
            case ModelWriter.EXECUTED -> executed(sequence, time, order);
            case ModelWriter.CANCELLED ->
                new AccountEvent.Cancelled(sequence, time, order, in.getLong(), CancelReason.get(code("reason")));
            case ModelWriter.REPLACED ->
                new AccountEvent.Replaced(
                        sequence,
                        time,
                        order,
                        new Order.Amounts(in.getLong(), in.getLong(), in.getLong(), order.displayQuantity()),
                        in.getLong(),
                        in.getFlag("kept priority"),
                        in.getFlag("automatic"));
            default -> new AccountEvent.Triggered(sequence, time, order);
        };
    }

    private AccountEvent executed(long sequence, long time, Order order) {
        long match = in.getLong();
        long price = in.getLong();
        long quantity = in.getLong();
        long remaining = in.getLong();
        long value = in.getLong();
        long fee = in.getLong();
        AccountEvent.Fill fill = new AccountEvent.Fill(price, quantity, value, fee);
        return new AccountEvent.Executed(
                sequence, time, order, match, fill, remaining, Liquidity.get(code("liquidity")));
    }

    private short code(String what) {
        return (short) in.getInt(what, 0, Short.MAX_VALUE);
    }

    private static <K, T> T known(Map<K, T> table, K key) {
        @Nullable T found = table.get(key);
        if (found == null) {
            throw new SnapshotException("the snapshot refers to " + key + ", which is missing");
        }
        return found;
    }
}
