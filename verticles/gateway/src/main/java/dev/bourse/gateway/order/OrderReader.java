package dev.bourse.gateway.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.OrderSteps;
import java.util.List;

/** Reads a new order from the fields of a call, for REST, WebSocket and the binary gateway. */
public final class OrderReader {
    /** The type of a one-cancels-other order in the API. For the exchange, it is a limit order with options. */
    public static final String OCO = "oco";

    /** The options that the API of another market can derive from its own order types. */
    private static final List<OrderField> DERIVED = List.of(
            OrderField.OCO_STOP_PRICE, OrderField.ACTIVATION_PRICE, OrderField.IF_TOUCHED, OrderField.FIXED_LIMIT);

    private OrderReader() {}

    /**
     * Reads an order, or throws a problem that names the wrong field. The exchange checks whether the fields fit
     * together.
     *
     * @param connectionId the connection whose end cancels the order, or 0
     */
    public static NewOrder read(Fields body, OrderSteps instrument, long connectionId) {
        return read(body, Fields.ABSENT, instrument, connectionId);
    }

    /** Reads an order together with options that no client can send. */
    public static NewOrder read(Fields body, Fields derived, OrderSteps instrument, long connectionId) {
        boolean oco = OCO.equals(body.value("orderType"));
        body.require("side");
        if (!body.has("amount") && !body.flag("closePosition")) {
            body.require("quantity");
        }
        NewOrder.Builder order = NewOrder.of(instrument.id())
                .clientOrderId(body.has("clientOrderId") ? body.clientId("clientOrderId") : "")
                .set(OrderField.CONNECTION_ID, connectionId);
        if (body.value("orderType").equals("market") || body.value("orderType").equals("stop")) {
            // An order without a limit cannot rest.
            order.timeInForce(TimeInForce.IOC);
        }
        for (OrderField field : OrderField.OF_CLIENTS) {
            if (body.has(field.wireName()) && !(oco && field == OrderField.ORDER_TYPE)) {
                order.set(field, value(body, field, instrument));
            }
        }
        for (OrderField field : DERIVED) {
            String name = field.wireName();
            if (derived.has(name) && field.isPrice()) {
                order.set(field, derived.steps(name, instrument.step(OrderField.PRICE)));
            } else if (derived.flag(name)) {
                order.set(field, 1);
            }
        }
        if (oco) {
            body.require("stopPrice");
            order.oneCancelsOther();
        }
        return order.build();
    }

    /** Reads what a replace changes besides the price, the quantity and the stop price. */
    public static OrderChange change(Fields body, OrderSteps instrument) {
        OrderChange change = OrderChange.NONE;
        for (OrderField field : OrderChange.FIELDS) {
            if (body.has(field.wireName())) {
                change = change.with(field, value(body, field, instrument));
            }
        }
        return change;
    }

    /** Reads the side of a mass cancel, which is both if it names none. */
    public static Sides sides(Fields parameters) {
        return parameters.choice("side", List.of(Sides.BUY, Sides.SELL), Sides.BOTH);
    }

    private static long value(Fields body, OrderField field, OrderSteps instrument) {
        String name = field.wireName();
        if (field.isPrice()) {
            instrument.requireOnGrid(name, body.value(name));
        }
        return switch (field.unit()) {
            case TICKS, LOTS, MONEY -> body.steps(name, instrument.step(field));
            case TIME, NUMBER -> body.whole(name, 1, Long.MAX_VALUE);
            case FLAG -> body.flag(name) ? 1 : 0;
            case CHOICE -> OrderField.code(body.choice(name, field.choices()));
            case INTERNAL -> throw new IllegalArgumentException("no client sends " + name);
        };
    }
}
