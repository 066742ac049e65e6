package dev.bourse.cli.strategy;

import dev.bourse.backtest.BacktestListener.Fill;
import dev.bourse.backtest.BacktestListener.FillKind;
import dev.bourse.backtest.Broker;
import dev.bourse.backtest.OrderStatus;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.model.OrderSteps;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the orders of a strategy to its broker, and tells the strategy what becomes of them. The gateway's reader
 * reads them, so they have the fields and the errors of {@code POST /v1/order}.
 */
final class StrategyOrders {
    private static final String CHANGE_REJECTED = Fields.wireName(OrderStatus.Event.CHANGE_REJECTED);
    private static final List<String> OF_PLACE = Stream.concat(
                    Stream.of("symbol", "clientOrderId"),
                    OrderField.OF_CLIENTS.stream().map(OrderField::wireName))
            .toList();
    private static final List<String> OF_REPLACE = Stream.concat(
                    Stream.of("price", "quantity", "stopPrice"),
                    OrderChange.FIELDS.stream().map(OrderField::wireName))
            .toList();

    private static final Map<String, RejectReason> REASONS =
            Stream.of(RejectReason.values()).collect(Collectors.toMap(Fields::wireName, reason -> reason));

    private final Broker broker;
    private final StrategyEvents events;
    private final Map<String, Own> byName = new HashMap<>();
    private final Map<Long, Own> byNumber = new HashMap<>();
    private @Nullable Fill fill;
    private long unreadable;
    private String firstUnreadable = "";

    /** An order that is on its way or open. */
    private record Own(String name, long number, Steps instrument) {}

    private record Steps(int id, FlowInstrument listed, BigDecimal money) implements OrderSteps {
        @Override
        public Step step(OrderField field) {
            return new Step(
                    switch (field.unit()) {
                        case TICKS -> listed.tick();
                        case MONEY -> money;
                        default -> listed.lot();
                    });
        }
    }

    StrategyOrders(Broker broker, StrategyEvents events) {
        this.broker = broker;
        this.events = events;
    }

    /** The sentence about the orders and changes that the broker never got, if there were any. */
    Optional<String> warning() {
        String hint = firstUnreadable.contains("quantity") ? ". --size-decimals allows fractions of a share." : ".";
        return Optional.of("Orders and amendments with an invalid field: " + unreadable + " (" + firstUnreadable + ")"
                        + hint)
                .filter(text -> unreadable > 0);
    }

    /** @param target the position that the order is to reach, or null for a plain order */
    void place(Map<String, @Nullable Object> body, @Nullable BigDecimal target) {
        String name = String.valueOf(body.get("clientOrderId"));
        Steps instrument = steps(broker.instrumentId(String.valueOf(body.get("symbol"))));
        try {
            known(body, OF_PLACE);
            for (OrderField money : List.of(OrderField.AMOUNT, OrderField.FUNDS)) {
                // Every value of a trade is a multiple of this step, so a remainder could buy nothing.
                BigDecimal step = instrument.step(money).size();
                body.computeIfPresent(
                        money.wireName(),
                        (field, value) -> Field.decimal(field, value)
                                .divide(step, 0, RoundingMode.DOWN)
                                .multiply(step));
            }
            NewOrder order = OrderReader.read(new Fields(body), instrument, 0);
            long number = target == null ? broker.place(order) : broker.placeTarget(order, target);
            note(new Own(name, number, instrument));
        } catch (Problem problem) {
            refuse(name, instrument.listed().symbol(), "rejected", problem);
        }
    }

    void replace(String name, Map<String, @Nullable Object> body) {
        Own own = byName.get(name);
        if (own == null) {
            return;
        }
        try {
            var fields = new Body.Replacement(known(body, OF_REPLACE).notEmpty());
            Step tick = own.instrument().step(OrderField.PRICE);
            broker.replace(
                    own.number(),
                    tick.positiveCount(fields.price(), 0),
                    own.instrument().step(OrderField.QUANTITY).positiveCount(fields.quantity(), 0),
                    tick.positiveCount(fields.stopPrice(), 0),
                    OrderReader.change(OrderReader.values(fields, Fields.ABSENT, own.instrument())));
        } catch (Problem problem) {
            refuse(name, own.instrument().listed().symbol(), CHANGE_REJECTED, problem);
        }
    }

    void cancel(String name) {
        Own own = byName.get(name);
        if (own != null) {
            broker.cancel(own.number());
        }
    }

    private static Fields known(Map<String, @Nullable Object> body, List<String> allowed) {
        for (String field : body.keySet()) {
            if (!allowed.contains(field)) {
                throw Problem.of(
                        ErrorCode.UNKNOWN_FIELD,
                        "The field " + field + " is unknown, expected one of " + String.join(", ", allowed));
            }
        }
        body.replaceAll((field, value) -> value instanceof Number number ? new BigDecimal(number.toString()) : value);
        return new Fields(body);
    }

    private void refuse(String name, String symbol, String event, Problem problem) {
        firstUnreadable = unreadable++ == 0 ? symbol + ": " + problem.detail() : firstUnreadable;
        begin("order", name, symbol, broker.now())
                .text(event)
                .text(text(problem))
                .end();
    }

    private static String text(Problem problem) {
        return problem.code().wireName() + ": " + problem.detail();
    }

    /** A rejection is explained as a running Bourse does it. */
    private String reason(OrderStatus status) {
        RejectReason reason = REASONS.get(status.reason());
        if (reason == null || status.event() == OrderStatus.Event.CANCELLED) {
            return status.reason();
        }
        return text(status.brokenRule()
                .map(broken -> Rejections.problem(broken, steps(status.order().instrumentId())))
                .orElseGet(() -> Rejections.problem(reason)));
    }

    private StrategyEvents begin(String kind, String name, String symbol, long time) {
        return events.begin(kind).text(name).text(symbol).whole(time);
    }

    private Own note(Own own) {
        byName.put(own.name(), own);
        byNumber.put(own.number(), own);
        return own;
    }

    private Steps steps(int id) {
        return new Steps(id, broker.instruments().get(id - 1), broker.moneyStep(id));
    }

    /** Keeps the fill until the order's status arrives, which is the next event. */
    void filled(Fill traded) {
        fill = traded;
    }

    /** If the order has ended in the meantime, that has been reported by a separate event. */
    private void refusedChange(OrderStatus status) {
        Own own = byNumber.get(status.number());
        if (own != null) {
            begin("order", own.name(), own.instrument().listed().symbol(), status.time());
            events.text(CHANGE_REJECTED).text(reason(status)).end();
        }
    }

    void changed(OrderStatus status) {
        if (status.event() == OrderStatus.Event.CHANGE_REJECTED) {
            refusedChange(status);
            return;
        }
        NewOrder order = status.order();
        Own own = byNumber.get(status.number());
        if (own == null) {
            own = note(new Own("#" + status.number(), status.number(), steps(order.instrumentId())));
        }
        FlowInstrument listed = own.instrument().listed();
        String side = Fields.wireName(order.side());
        BigDecimal remaining = listed.quantity(status.remaining());
        if (status.event() == OrderStatus.Event.FILLED) {
            Fill traded = Objects.requireNonNull(fill);
            begin("fill", own.name(), listed.symbol(), status.time())
                    .text(side)
                    .number(traded.price())
                    .number(traded.quantity().abs())
                    .number(traded.fee())
                    .number(remaining)
                    .flag(traded.kind() == FillKind.MAKER);
        } else {
            begin("order", own.name(), listed.symbol(), status.time())
                    .text(Fields.wireName(status.event()))
                    .text(reason(status));
        }
        if (status.event() == OrderStatus.Event.ACCEPTED || status.event() == OrderStatus.Event.REPLACED) {
            events.text(side)
                    .number(remaining)
                    .number(order.price() == 0 ? null : listed.price(order.price()))
                    .number(order.triggerPrice() == 0 ? null : listed.price(order.triggerPrice()));
        }
        events.end();
        if (status.remaining() == 0) {
            byName.remove(own.name(), own);
            byNumber.remove(own.number());
        }
    }
}
