package dev.bourse.gateway.model;

import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderRestedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.gateway.model.Order.Status;
import java.util.Objects;

/**
 * Applies the outputs about orders to the model: to the orders, and to the balances and positions of their accounts.
 * Each output has the amount that the order holds after it. Not thread-safe.
 */
final class OrderApplier {
    private final ReadModel model;

    OrderApplier(ReadModel model) {
        this.model = model;
    }

    void accepted(OrderAcceptedDecoder event) {
        ListedInstrument instrument = Objects.requireNonNull(
                model.instruments.get(event.instrumentId()), "an order refers to an unknown instrument");
        Order order = new Order(event.orderId(), event.accountId(), instrument, event.timestamp(), NewOrder.of(event));
        model.add(order);
        hold(order, event.held());
        position(order).open(order.isBuy(), order.remaining);
        if (event.hasOptions() == Flag.NO) {
            publishAccepted(event.outputNumber(), order);
        }
    }

    /** The event of an order with options waits for them, so that clients get the whole order at once. */
    void optionsSet(OrderOptionsSetDecoder event) {
        Order order = model.orderOf(event.orderId());
        order.setOptions(event);
        publishAccepted(event.outputNumber(), order);
    }

    private void publishAccepted(long sequence, Order order) {
        model.publish(new AccountEvent.Accepted(sequence, order.createdMicros(), order));
    }

    void rested(OrderRestedDecoder event) {
        Order order = model.orderOf(event.orderId());
        long hidden = event.remaining() - event.displayed();
        order.instrument.book().add(order.id(), order.isBuy(), event.price(), event.displayed(), hidden);
    }

    void executed(ExecutedDecoder event) {
        Order order = model.orderOf(event.orderId());
        boolean ends = event.remaining() == 0;
        order.remaining = event.remaining();
        order.filled += event.quantity();
        order.value += event.value();
        order.fee += event.fee();
        order.updatedMicros = event.timestamp();
        settle(order, event);
        position(order).open(order.isBuy(), -event.quantity());
        order.instrument.traded(event.price());
        if (event.liquidity() != Liquidity.TAKER) {
            order.instrument.book().execute(order.id(), event.quantity());
        }
        if (order.isBuy()) {
            order.instrument.volume().add(event.timestamp(), event.quantity());
        }
        position(order).trade(order.isBuy(), event.quantity(), event.value(), event.fee(), order.instrument.prices);
        if (ends) {
            order.status = Status.FILLED;
            model.end(order);
        }
        model.publish(new AccountEvent.Executed(
                event.outputNumber(),
                event.timestamp(),
                order,
                event.matchId(),
                event.price(),
                event.quantity(),
                event.value(),
                event.fee(),
                event.remaining(),
                event.liquidity()));
    }

    void cancelled(OrderCancelledDecoder event) {
        Order order = model.orderOf(event.orderId());
        position(order).open(order.isBuy(), -event.quantity());
        hold(order, 0);
        order.instrument.book().remove(order.id());
        order.remaining = 0;
        order.status = Status.CANCELLED;
        order.cancelReason = event.reason();
        order.updatedMicros = event.timestamp();
        model.end(order);
        model.publish(new AccountEvent.Cancelled(
                event.outputNumber(), event.timestamp(), order, event.quantity(), event.reason()));
    }

    void replaced(OrderReplacedDecoder event) {
        Order order = model.orderOf(event.orderId());
        position(order).open(order.isBuy(), event.remaining() - order.remaining);
        if (event.keptPriority() == Flag.YES) {
            order.instrument.book().reduce(order.id(), event.remaining());
        } else {
            order.instrument.book().remove(order.id());
        }
        order.price = event.price();
        order.stopPrice = event.stopPrice() == 0 ? order.stopPrice : event.stopPrice();
        order.quantity = event.quantity();
        order.remaining = event.remaining();
        order.updatedMicros = event.timestamp();
        hold(order, event.held());
        model.publish(new AccountEvent.Replaced(
                event.outputNumber(),
                event.timestamp(),
                order,
                order.price,
                order.quantity,
                event.stopPrice(),
                event.remaining(),
                event.keptPriority() == Flag.YES,
                event.automatic() == Flag.YES));
    }

    void triggered(OrderTriggeredDecoder event) {
        Order order = model.orderOf(event.orderId());
        order.triggered = true;
        order.updatedMicros = event.timestamp();
        model.publish(new AccountEvent.Triggered(event.outputNumber(), event.timestamp(), order));
    }

    private void settle(Order order, ExecutedDecoder event) {
        Account account = model.accountOf(order.account);
        Balance base = account.balanceOf(order.instrument.base());
        Balance quote = account.balanceOf(order.instrument.quote());
        long baseUnits = order.instrument.baseUnits(event.quantity());
        if (order.isBuy()) {
            long cost = event.value() + event.fee();
            quote.held -= cost;
            order.held -= cost;
            hold(order, event.held());
            base.available += baseUnits;
        } else {
            base.held -= baseUnits;
            order.held -= baseUnits;
            quote.available += event.value() - event.fee();
        }
        model.accountOf(0).balanceOf(order.instrument.quote()).available += event.fee();
        if (account.block) {
            model.firms.unallocated.add(
                    BlockTrades.key(order.account, order.instrument.id(), order.isBuy()),
                    event.quantity(),
                    event.value(),
                    event.fee());
        }
    }

    /** Sets the amount that an order holds, and moves the difference from or to the available balance. */
    private void hold(Order order, long amount) {
        Asset asset = order.isBuy() ? order.instrument.quote() : order.instrument.base();
        model.accountOf(order.account).balanceOf(asset).hold(amount - order.held);
        order.held = amount;
    }

    private Position position(Order order) {
        return model.accountOf(order.account).positionOf(order.instrument);
    }
}
