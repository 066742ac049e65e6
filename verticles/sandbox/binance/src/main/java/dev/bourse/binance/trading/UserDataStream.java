package dev.bourse.binance.trading;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.Caller;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Sends the events of an account as Binance's user data. A report has the order's totals, which the model only knows
 * for the present. So each event is written when it happens, and a client that reads too slowly is disconnected. Runs
 * on the gateway's context.
 */
public final class UserDataStream implements AccountTrader.Listener {
    private final OrderDirectory directory;
    private final Caller caller;
    private final Account account;
    private final WebSocketConnection connection;
    private final Consumer<JsonObject> events;
    private final Runnable unsubscribe;
    /** The last total balance by asset, because the event of a deposit has only the new balance. */
    private final Map<Integer, Long> totals = new HashMap<>();

    /**
     * Subscribes to the caller's account, or fails if the caller may not read it.
     *
     * @param events sends an event on the connection
     */
    public UserDataStream(
            OrderDirectory directory, Caller caller, WebSocketConnection connection, Consumer<JsonObject> events) {
        this.directory = directory;
        this.caller = caller;
        this.connection = connection;
        this.events = events;
        account = caller.trader().account();
        account.balances().forEach((asset, balance) -> totals.put(asset, balance.total()));
        unsubscribe = caller.trader().subscribe(this);
    }

    /** Ends the subscription, and tells the client if it is still there. */
    public void end(JsonObject notice) {
        stop();
        write(notice);
    }

    /** Ends the subscription without a notice. */
    public void stop() {
        unsubscribe.run();
    }

    public Caller caller() {
        return caller;
    }

    @Override
    public boolean isOpen() {
        return !connection.isClosed();
    }

    @Override
    public void fellBehind() {
        connection.close(WebSocketConnection.TOO_SLOW, "events were lost, read the orders and balances again");
    }

    @Override
    public void onOrder(AccountEvent event) {
        if (event.order().instrument().hasDecimalPrices()) {
            reportOrder(event);
        }
    }

    private void reportOrder(AccountEvent event) {
        Order order = event.order();
        List<OrderLeg> legs = directory.legs(account).of(order);
        OrderLeg triggeredLeg = order.isTouched() ? legs.getFirst() : legs.getLast();
        List<OrderLeg> live = order.isTriggered() ? List.of(triggeredLeg) : legs;
        boolean ends = order.status() != Order.Status.NEW && !(event instanceof AccountEvent.Amended);
        if (order.placed().isOco() && (ends || event instanceof AccountEvent.Accepted)) {
            write(LegDocuments.listStatus(legs));
        }
        switch (event) {
            case AccountEvent.Accepted accepted -> legs.forEach(leg -> reportStatus(leg, event));
            case AccountEvent.Triggered triggered -> legs.forEach(leg -> reportStatus(leg, event));
            case AccountEvent.Cancelled cancelled -> live.forEach(leg -> reportStatus(leg, event));
            case AccountEvent.Executed fill -> {
                write(LegDocuments.tradeReport(live.getFirst(), fill));
                if (ends && live.size() == 2) {
                    reportStatus(live.getLast(), event);
                }
            }
            case AccountEvent.Replaced replaced -> {
                // Skip automatic changes: Binance does not report how a stop trails, and the trigger has already
                // reported the change of legs.
                if (!replaced.automatic() || order.placed().isExit()) {
                    reportChange(live, event);
                }
            }
            case AccountEvent.Adjusted adjusted -> reportChange(live, event);
            // Binance never corrects a trade, so only the balances show it.
            case AccountEvent.Amended amended -> {}
        }
    }

    private void reportStatus(OrderLeg leg, AccountEvent event) {
        String status = leg.status();
        write(LegDocuments.executionReport(
                leg, event, status.equals("EXPIRED_IN_MATCH") ? "TRADE_PREVENTION" : status));
    }

    private void reportChange(List<OrderLeg> legs, AccountEvent event) {
        legs.forEach(leg -> write(LegDocuments.executionReport(leg, event, "REPLACED")));
    }

    @Override
    public void onBalances(BalanceEvent event) {
        long time = BinanceNumbers.millis(event.timeMicros());
        List<JsonObject> balances = new ArrayList<>();
        for (BalanceEvent.Amounts amounts : event.balances()) {
            Asset asset = amounts.asset();
            long total = amounts.available() + amounts.held();
            long change = total - Objects.requireNonNullElse(totals.put(asset.id(), total), 0L);
            if (change != 0 && event.cause() != BalanceEvent.Cause.ORDER) {
                write(JsonObject.of(
                        "e", "balanceUpdate", "E", time, "a", asset.symbol(), "d", decimal(asset, change), "T", time));
            }
            balances.add(JsonObject.of(
                    "a",
                    asset.symbol(),
                    "f",
                    decimal(asset, amounts.available()),
                    "l",
                    decimal(asset, amounts.held())));
        }
        write(JsonObject.of("e", "outboundAccountPosition", "E", time, "u", time, "B", balances));
    }

    private void write(JsonObject event) {
        events.accept(event);
    }
}
