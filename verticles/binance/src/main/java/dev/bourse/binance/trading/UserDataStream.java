package dev.bourse.binance.trading;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Sends the events of an account as Binance's user data. A report has the order's totals, which the model only knows
 * for the present. So each event is written when it happens, and a client that reads too slowly is disconnected. Runs
 * on the gateway's context.
 */
public final class UserDataStream implements EventStreams.EventSink {
    private final TraderAccess gateway;
    private final Principal principal;
    private final Predicate<Principal> isLive;
    private final Account account;
    private final WebSocketConnection connection;
    private final long id;
    private final EventStreams.EventStream events;

    /** By asset, because the event of a deposit has only the new balance. */
    private final Map<Integer, Long> totals = new HashMap<>();

    /** Subscribes to the caller's account, or fails if the caller may not read it. */
    public UserDataStream(
            TraderAccess gateway,
            EventStreams streams,
            BinanceRequest request,
            Predicate<Principal> isLive,
            WebSocketConnection connection,
            long id) {
        this.connection = connection;
        this.id = id;
        this.isLive = isLive;
        this.gateway = gateway;
        principal = request.principal();
        account = gateway.readable(request);
        account.balances().forEach((asset, balance) -> totals.put(asset, balance.total()));
        events = streams.open(account, gateway.model().applied(), true, this);
    }

    /** Ends the subscription, and tells the client if it is still there. */
    public void end(long nowMillis) {
        events.close();
        write(JsonObject.of("e", "eventStreamTerminated", "E", nowMillis));
    }

    @Override
    public Principal principal() {
        return principal;
    }

    @Override
    public boolean hasRoom() {
        // A revoked key gets nothing more, although its stream only ends at the next check.
        return !connection.isClosed() && isLive.test(principal);
    }

    @Override
    public void send(EventCursor.Entry entry) {
        if (entry.ofOrder() != null && entry.ofOrder().order().instrument().hasDecimalPrices()) {
            reportOrder(entry.ofOrder());
        }
        if (entry.ofBalances() != null && !entry.ofBalances().balances().isEmpty()) {
            reportBalances(entry.ofBalances());
        }
    }

    @Override
    public void fellBehind(long sequence) {
        connection.close(WebSocketConnection.TOO_SLOW, "events were lost, read the orders and balances again");
    }

    private void reportOrder(AccountEvent event) {
        Order order = event.order();
        List<OrderLeg> legs = gateway.legs(account).of(order);
        List<OrderLeg> live = order.isTriggered() ? List.of(legs.getLast()) : legs;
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
                // Binance does not report how a stop trails, and the trigger has told of the change of legs.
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

    private void reportBalances(BalanceEvent event) {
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
        connection.send(JsonObject.of("subscriptionId", id, "event", event));
    }
}
