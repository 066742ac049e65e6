package dev.bourse.exchange.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.OutputListener;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PhaseChangedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.state.Adjustment;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A naive model of contingent orders that only follows the outputs. It shows each trade to each order. */
final class ContingentModel implements OutputListener {
    private static final class Order {
        NewOrder options = NewOrder.of(0).build();
        int instrument;
        /** 1 for a sell and -1 for a buy. All prices are multiplied by it, so a higher one is always better. */
        int sign;

        long quantity;
        long stop;
        boolean waits;
        /** Whether it still waits for its activation price. */
        boolean inactive;

        long spent;
        /** The best price that a trailing stop must have followed, and the best that it may have followed. */
        long followed = Long.MIN_VALUE;

        long seen = Long.MIN_VALUE;
        /** Prices since the command began, or since the order was accepted. */
        final List<Long> prices = new ArrayList<>();
    }

    private final Map<Long, Order> orders = new HashMap<>();
    private final Map<Integer, Long> last = new HashMap<>();
    private final Map<Integer, Phase> phases = new HashMap<>();
    /** The random commands give each instrument one step for all prices. */
    private final Map<Integer, Long> steps = new HashMap<>();

    /** Lots by bracket order that are in no exit order. */
    private final Map<Long, Long> unprotected = new HashMap<>();

    private long number;

    /** Checks that nothing is left to do after a command. */
    void endCommand() {
        unprotected.values().removeIf(lots -> lots == 0);
        if (!unprotected.isEmpty()) {
            throw new AssertionError("lots without an exit order: " + unprotected);
        }
        orders.forEach((id, order) -> {
            if (order.waits && phases.get(order.instrument) == Phase.CONTINUOUS) {
                order.prices.forEach(price -> checkWaiting(id, order, price));
            }
            order.prices.clear();
        });
    }

    private void checkWaiting(long id, Order order, long price) {
        assertThat(activates(order, price)).as("%d was not activated", id).isFalse();
        if (order.options.isOco()) {
            assertThat(price).as("price above the stop of %d", id).isGreaterThan(order.stop);
        } else if (trails(order) && !order.inactive && price > order.followed) {
            assertThat(order.stop).as("trailing stop of %d", id).isGreaterThanOrEqualTo(trailed(order, price));
        }
        order.followed = Math.max(order.followed, price);
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public void onHeader(long output, long timeMicros) {
        number = output;
    }

    @Override
    public void onPhaseChanged(PhaseChangedDecoder event) {
        phases.put(event.instrumentId(), event.phase());
        for (Order order : orders.values()) {
            if (order.instrument == event.instrumentId()) {
                order.followed = order.seen;
                restartPrices(order);
            }
        }
    }

    @Override
    public void onTicksSet(TicksSetDecoder event) {
        steps.put(event.instrumentId(), Math.max(1L, event.steps(0)));
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        if (event.hasOptions() == Flag.YES) {
            Order order = new Order();
            order.instrument = event.instrumentId();
            order.sign = event.side() == Side.SELL ? 1 : -1;
            order.quantity = event.quantity();
            order.stop = order.sign * event.stopPrice();
            restartPrices(order);
            order.followed = order.seen;
            orders.put(event.orderId(), order);
        }
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        Order order = Objects.requireNonNull(orders.get(event.orderId()));
        order.options = order.options.with(event);
        order.stop = event.ocoStopPrice() == 0 ? order.stop : order.sign * event.ocoStopPrice();
        order.inactive = event.activationPrice() != 0;
        order.waits = order.stop != 0;
        if (event.parentId() != 0) {
            unprotected.merge(event.parentId(), -order.quantity, Long::sum);
        }
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        last.put(event.instrumentId(), event.price());
        orders.values().stream()
                .filter(order -> order.instrument == event.instrumentId())
                .forEach(order -> see(order, event.price()));
        Order order = event.remaining() == 0 ? orders.remove(event.orderId()) : orders.get(event.orderId());
        if (order == null) {
            return;
        }
        if (order.options.takeProfitPrice() != 0 || order.options.stopLossPrice() != 0) {
            unprotected.merge(event.orderId(), event.quantity(), Long::sum);
        }
        if (order.options.amount() != 0 && event.side() == Side.BUY) {
            order.spent += event.value() + event.fee();
            assertThat(order.spent).isLessThanOrEqualTo(order.options.amount());
        }
    }

    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {
        Order order = orders.get(event.orderId());
        if (order != null) {
            order.options = order.options.with(OrderChange.of(event));
        }
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        Order order = orders.get(event.orderId());
        if (order == null) {
            return;
        }
        long stop = order.sign * event.stopPrice();
        if (event.automatic() == Flag.NO) {
            // After a change by the account, neither the amount nor earlier prices count.
            order.spent = Long.MIN_VALUE;
            order.followed = order.seen;
            order.prices.clear();
        } else if (event.quantity() < order.quantity) {
            assertThat(order.options.isExit()).as("only an exit shrinks").isTrue();
        } else if (event.quantity() > order.quantity) {
            unprotected.merge(order.options.parentId(), order.quantity - event.quantity(), Long::sum);
        } else if (order.options.isExit() && stop == order.stop) {
            // It is suspended or resumes, and must react to the same prices as before.
            return;
        } else if (!order.waits) {
            assertThat(stop)
                    .as("the stop of an order that enters or leaves an auction")
                    .isZero();
        } else if (order.inactive && stop != 0) {
            assertThat(order.prices).anyMatch(price -> activates(order, price));
            order.inactive = false;
            // The trail begins at the last price, and may see the trades of a cascade that came just before.
            order.seen = Collections.max(order.prices);
            restartPrices(order);
            order.followed = order.prices.getLast();
            long activation = order.sign * order.options.activationPrice();
            assertThat(stop).isEqualTo(trails(order) ? trailed(order, order.followed) : activation);
        } else if (order.options.isOco()) {
            assertThat(order.prices).anyMatch(price -> price <= order.stop);
        } else {
            assertThat(stop).isGreaterThan(order.stop).isLessThanOrEqualTo(trailed(order, order.seen));
        }
        order.quantity = event.quantity();
        order.stop = stop;
    }

    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
        Adjustment adjustment = Adjustment.of(event);
        last.computeIfPresent(event.instrumentId(), (id, before) -> event.lastPrice());
        for (Order order : orders.values()) {
            if (order.instrument == event.instrumentId() && order.seen != Long.MIN_VALUE) {
                long step = steps.getOrDefault(order.instrument, 1L);
                order.seen = order.sign * Math.max(1, adjustment.price(Math.abs(order.seen)) / step) * step;
                order.followed = order.seen;
                order.prices.clear();
            }
        }
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        Order order = orders.get(event.orderId());
        if (order != null) {
            order.options = order.options.with(event);
            order.quantity = event.quantity();
            order.stop = order.sign * event.stopPrice();
        }
    }

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        Order order = orders.get(event.orderId());
        if (order != null) {
            order.waits = false;
        }
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        orders.remove(event.orderId());
    }

    private void restartPrices(Order order) {
        order.prices.clear();
        Long price = last.get(order.instrument);
        if (price != null) {
            see(order, price);
        }
    }

    private static void see(Order order, long price) {
        order.prices.add(order.sign * price);
        order.seen = Math.max(order.seen, order.sign * price);
    }

    private static boolean activates(Order order, long price) {
        long activation = order.sign * order.options.activationPrice();
        return order.inactive && (order.options.isIfTouched() ? price >= activation : price <= activation);
    }

    private static boolean trails(Order order) {
        return order.options.trailingDistance() != 0 || order.options.trailingBps() != 0;
    }

    private long trailed(Order order, long price) {
        long share = BigInteger.valueOf(Math.abs(price))
                .multiply(BigInteger.valueOf(order.options.trailingBps()))
                .divide(BigInteger.valueOf(10_000))
                .longValueExact();
        long step = steps.getOrDefault(order.instrument, 1L);
        return Math.floorDiv(price - Math.max(1, order.options.trailingDistance() + share), step) * step;
    }
}
