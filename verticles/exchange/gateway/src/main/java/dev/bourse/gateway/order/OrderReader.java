package dev.bourse.gateway.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.OrderSteps;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import java.util.List;
import java.util.stream.Stream;

/** Reads a new order, or the change of one, for REST, WebSocket and the binary gateway. */
public final class OrderReader {
    /** The type of a one-cancels-other order in the API. For the exchange, it is a limit order with options. */
    public static final String OCO = "oco";

    /** Those of clients, and the options that the API of another market can derive from its own order types. */
    private static final OrderField[] FIELDS = Stream.concat(
                    OrderField.OF_CLIENTS.stream(),
                    Stream.of(
                            OrderField.OCO_STOP_PRICE,
                            OrderField.ACTIVATION_PRICE,
                            OrderField.IF_TOUCHED,
                            OrderField.FIXED_LIMIT))
            .toArray(OrderField[]::new);

    private OrderReader() {}

    /**
     * The fields of a call in JSON.
     *
     * @param derived options that no client can send
     */
    public static OrderValues values(Fields body, Fields derived, OrderSteps instrument) {
        return new DecimalValues(new Body.NewOrder(body), derived, instrument);
    }

    /** Reads an order from JSON, as {@link #read(OrderValues, int, long)} does. */
    public static NewOrder read(Fields body, OrderSteps instrument, long connectionId) {
        return read(values(body, Fields.ABSENT, instrument), instrument.id(), connectionId);
    }

    /**
     * Reads an order, or throws a problem that names the wrong field. The exchange checks whether the fields fit
     * together.
     *
     * @param connectionId the connection whose end cancels the order, or 0
     */
    public static NewOrder read(OrderValues values, int instrumentId, long connectionId) {
        return fill(NewOrder.of(instrumentId), values, connectionId).build();
    }

    /** As {@link #read(OrderValues, int, long)}, into an empty builder. */
    public static NewOrder.Builder fill(NewOrder.Builder order, OrderValues values, long connectionId) {
        require(values, OrderField.ORDER_TYPE);
        require(values, OrderField.SIDE);
        if (!values.has(OrderField.AMOUNT) && values.valueOrZero(OrderField.CLOSE_POSITION) == 0) {
            require(values, OrderField.QUANTITY);
        }
        order.clientOrderId(values.clientOrderId()).set(OrderField.CONNECTION_ID, connectionId);
        long type = values.value(OrderField.ORDER_TYPE);
        if (type == OrderField.code(OrderType.MARKET) || type == OrderField.code(OrderType.STOP)) {
            // An order without a limit cannot rest.
            order.timeInForce(TimeInForce.IOC);
        }
        for (OrderField field : FIELDS) {
            if (values.has(field)) {
                order.set(field, values.value(field));
            }
        }
        if (values.isOneCancelsOther()) {
            require(values, OrderField.STOP_PRICE);
            order.oneCancelsOther();
        }
        return order;
    }

    /** Reads what a replace changes besides the price, the quantity and the stop price. */
    public static OrderChange change(OrderValues values) {
        OrderChange change = OrderChange.NONE;
        for (OrderField field : OrderChange.FIELDS) {
            if (values.has(field)) {
                change = change.with(field, values.value(field));
            }
        }
        return change;
    }

    /** Reads the side of a mass cancel, which is both if it names none. */
    public static Sides sides(Parameters parameters) {
        return parameters.side().choice(List.of(Sides.BUY, Sides.SELL), Sides.BOTH);
    }

    private static void require(OrderValues values, OrderField field) {
        if (!values.has(field)) {
            throw Field.missing(field.wireName());
        }
    }

    private record DecimalValues(Body.NewOrder body, Fields derived, OrderSteps instrument) implements OrderValues {
        @Override
        public boolean has(OrderField field) {
            return source(field).has(field.wireName());
        }

        private Fields source(OrderField field) {
            return field.unit() == OrderField.Unit.INTERNAL ? derived : body;
        }

        @Override
        public long value(OrderField field) {
            Field sent = source(field).get(field.wireName());
            if (field.isPrice() && field.unit() == OrderField.Unit.TICKS) {
                instrument.requireOnGrid(sent.name(), sent.value());
            }
            return switch (field.unit()) {
                case TICKS, LOTS, MONEY -> instrument.step(field).positiveCount(sent, 0);
                case TIME, NUMBER -> sent.positive();
                case FLAG -> sent.flag() ? 1 : 0;
                case CHOICE ->
                    OrderField.code(
                            field == OrderField.ORDER_TYPE && isOneCancelsOther()
                                    ? OrderType.LIMIT
                                    : sent.choice(field.choices()));
                case INTERNAL ->
                    field.isPrice() ? instrument.step(OrderField.PRICE).positiveCount(sent, 0) : sent.flag() ? 1 : 0;
            };
        }

        @Override
        public boolean isOneCancelsOther() {
            return OCO.equals(body.orderType().orNull());
        }

        @Override
        public String clientOrderId() {
            return body.clientOrderId().isPresent() ? body.clientOrderId().clientId() : "";
        }
    }
}
