package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.trading.OrderLeg.Part;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Order;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Splits the orders of an account into their legs. Only the events tell when an order was triggered and what it has
 * traded since. They are read from the newest one backwards, and once for all orders. Valid until the model changes.
 */
final class OrderLegs {
    /** Events or orders that one request reads at most, because the gateway does nothing else in that time. */
    static final int MAX_READ = 50_000;

    private final LegClientIds clientIds;
    private final Iterator<AccountEvent> unread;
    private final Map<Long, SinceTrigger> triggers = new HashMap<>();

    private static final class SinceTrigger {
        /** 0 until the trigger is found. */
        long sequence;

        long micros;
        long filled;
        long value;
    }

    OrderLegs(Account account, LegClientIds clientIds) {
        this.clientIds = clientIds;
        unread = account.newestEvents(MAX_READ).reversed().iterator();
    }

    /** The order, or its limit leg and its stop leg. */
    List<OrderLeg> of(Order order) {
        long created = BinanceNumbers.millis(order.createdMicros());
        SinceTrigger since = order.isTriggered() ? sinceTrigger(order) : new SinceTrigger();
        long triggered = order.isTriggered() ? BinanceNumbers.millis(since.micros) : -1;
        if (!order.placed().isOco()) {
            return List.of(new OrderLeg(
                    order,
                    Part.WHOLE,
                    BinanceIds.clientId(order),
                    order.quantity(),
                    order.filled(),
                    order.value(),
                    order.stopPrice() == 0 ? created : triggered));
        }
        boolean stopped = OrderLeg.isStopped(order);
        SinceTrigger ofStop = stopped ? since : new SinceTrigger();
        long before = order.filled() - ofStop.filled;
        long touched = stopped ? -1 : triggered;
        return List.of(
                new OrderLeg(
                        order,
                        Part.LIMIT,
                        clientIds.of(order, 0),
                        order.quantity(),
                        before,
                        order.value() - ofStop.value,
                        order.placed().isIfTouched() ? touched : created),
                new OrderLeg(
                        order,
                        Part.STOP,
                        clientIds.of(order, 1),
                        order.quantity() - (stopped ? before : 0),
                        ofStop.filled,
                        ofStop.value,
                        stopped ? triggered : -1));
    }

    OrderLeg withId(Order order, long orderId) {
        return of(order).get((int) (orderId - BinanceIds.orderId(order.id())));
    }

    /** The leg that has made a trade. */
    OrderLeg executedBy(AccountEvent.Executed fill) {
        Order order = fill.order();
        return OrderLeg.isStopped(order) && fill.sequence() > sinceTrigger(order).sequence
                ? of(order).getLast()
                : of(order).getFirst();
    }

    private SinceTrigger sinceTrigger(Order order) {
        SinceTrigger since = entry(order);
        while (since.sequence == 0 && unread.hasNext()) {
            note(unread.next());
        }
        if (since.sequence == 0) {
            // The trigger is no longer among the events. Assume that the list traded nothing before it, as most do.
            since.micros = order.createdMicros();
            since.filled = order.filled();
            since.value = order.value();
        }
        return since;
    }

    private void note(AccountEvent event) {
        if (!event.order().isTriggered()) {
            return;
        }
        SinceTrigger since = entry(event.order());
        if (event instanceof AccountEvent.Triggered) {
            since.sequence = event.sequence();
            since.micros = event.timeMicros();
        } else if (event instanceof AccountEvent.Executed fill && since.sequence == 0) {
            since.filled += fill.quantity();
            since.value += fill.value();
        }
    }

    private SinceTrigger entry(Order order) {
        return triggers.computeIfAbsent(order.id(), added -> new SinceTrigger());
    }
}
