package dev.bourse.gateway.json;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.FillPreviewedDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.state.AmendedTrades;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.platform.http.Responses;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON of orders, of their events and of dry runs, in the format of {@link Documents}. */
public final class OrderDocuments {
    /** The other fields are left out if they have their default. */
    private static final Set<OrderField> ALWAYS_SHOWN =
            Set.of(OrderField.SIDE, OrderField.TIME_IN_FORCE, OrderField.POST_ONLY);

    private OrderDocuments() {}

    /** An order in its present state. */
    public static JsonObject order(Order order) {
        ListedInstrument instrument = order.instrument();
        JsonObject json = new JsonObject().put("id", String.valueOf(order.id())).put("symbol", instrument.symbol());
        putFields(json, order, order.terms(), order.price(), order.quantity(), order.stopPrice())
                .put("filledQuantity", instrument.lot().text(order.filled()))
                .put("remainingQuantity", instrument.lot().text(order.remaining()))
                .put("status", Fields.word(order.status()))
                .put("creationTime", order.createdMicros())
                .put("updateTime", order.updatedMicros());
        putAccount(json, order);
        if (order.isTriggered()) {
            json.put("triggered", true);
        }
        putSuspended(json, order.isSuspended());
        return putReason(putTrading(putId(json, order.clientOrderId()), order), order.cancelReason());
    }

    /** Adds each field with which an order was placed. Those that a replacement can change have the given values. */
    private static JsonObject putFields(
            JsonObject json, Order order, NewOrder placed, long price, long quantity, long stopPrice) {
        for (OrderField field : OrderField.OF_CLIENTS) {
            long value = switch (field) {
                case PRICE -> price;
                case QUANTITY -> quantity;
                case STOP_PRICE -> stopPrice;
                case OCO_LIMIT_PRICE -> stopPrice == 0 ? 0 : placed.ocoLimitAt(stopPrice);
                default -> placed.get(field);
            };
            if (value != field.byDefault() || ALWAYS_SHOWN.contains(field)) {
                putField(json, field, value, order);
            }
        }
        if (placed.parentId() != 0) {
            json.put("parentId", String.valueOf(placed.parentId()));
        }
        if (placed.connectionId() != 0) {
            json.put("cancelOnDisconnect", true);
        }
        return json.put("orderType", type(order));
    }

    private static void putField(JsonObject json, OrderField field, long value, Order order) {
        switch (field.unit()) {
            case TICKS -> json.put(field.word(), order.tick().text(value));
            case LOTS, MONEY ->
                json.put(field.word(), order.instrument().step(field).text(value));
            case TIME, NUMBER -> json.put(field.word(), value);
            case FLAG -> json.put(field.word(), value != 0);
            case CHOICE -> field.choice(value).ifPresent(choice -> json.put(field.word(), Fields.word(choice)));
            case INTERNAL -> {}
        }
    }

    private static String type(Order order) {
        return order.placed().isOco() ? OrderReader.OCO : Fields.word(order.type());
    }

    /** The result of a dry run. A rejection of the order is a result, and not an error of the call. */
    public static JsonObject preview(ListedInstrument instrument, NewOrder order, CommittedAnswer answer) {
        return CommandOutcome.of(answer, 0)
                .problem(instrument, order.isBuy())
                .map(problem -> new JsonObject().put("accepted", false).put("problem", Responses.document(problem)))
                .orElseGet(() -> wouldAccept(instrument, order.isBuy(), answer));
    }

    private static JsonObject wouldAccept(ListedInstrument instrument, boolean buy, CommittedAnswer answer) {
        Step lot = instrument.lot();
        JsonArray fills = new JsonArray();
        for (FillPreviewedDecoder fill : answer.allOf(FillPreviewedDecoder::new)) {
            fills.add(new JsonObject()
                    .put("price", instrument.tickAt(fill.outputNumber()).text(fill.price()))
                    .put("quantity", lot.text(fill.quantity())));
        }
        OrderPreviewedDecoder result = answer.lastOf(OrderPreviewedDecoder::new);
        JsonObject json = new JsonObject()
                .put("accepted", true)
                .put("quantity", lot.text(result.quantity()))
                .put("filledQuantity", lot.text(result.filled()))
                .put("remainingQuantity", lot.text(result.remaining()))
                .put("cancelledQuantity", lot.text(result.quantity() - result.filled() - result.remaining()))
                .put("fills", fills);
        if (result.collateral() != 0) {
            json.put("collateral", instrument.quote().text(result.collateral()));
        }
        return putTrading(json, instrument, result.filled(), result.value(), result.fee())
                .put("total", instrument.quote().text(result.value() + (buy ? result.fee() : -result.fee())))
                .put("held", (buy ? instrument.quote() : instrument.base()).text(result.held()));
    }

    /** An order in the answer to its own command. */
    public static JsonObject order(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(outcome.orderId()))
                .put("symbol", instrument.symbol())
                .put("creationTime", outcome.timeMicros())
                .put("quantity", instrument.lot().text(outcome.quantity()))
                .put("filledQuantity", instrument.lot().text(outcome.filled()))
                .put("remainingQuantity", instrument.lot().text(outcome.remaining()))
                .put("status", Fields.word(outcome.status()))
                .put("sequence", sequence);
        putTrading(json, instrument, outcome.filled(), outcome.value(), outcome.fee());
        return putReason(putId(json, outcome.clientOrderId()), outcome.cancelReason());
    }

    /** The answer to a cancellation. */
    public static JsonObject cancelled(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        return putId(
                new JsonObject()
                        .put("id", String.valueOf(outcome.orderId()))
                        .put("status", Fields.word(outcome.status()))
                        .put("filledQuantity", instrument.lot().text(outcome.filled()))
                        .put("cancelledQuantity", instrument.lot().text(outcome.cancelled()))
                        .put("sequence", sequence),
                outcome.clientOrderId());
    }

    /** An order of the read model, in the format of an answer. */
    public static JsonObject answer(Order order, long sequence) {
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(order.id()))
                .put("symbol", order.instrument().symbol())
                .put("creationTime", order.createdMicros())
                .put("quantity", order.instrument().lot().text(order.quantity()))
                .put("filledQuantity", order.instrument().lot().text(order.filled()))
                .put("remainingQuantity", order.instrument().lot().text(order.remaining()))
                .put("status", Fields.word(order.status()))
                .put("sequence", sequence);
        return putReason(putTrading(putId(json, order.clientOrderId()), order), order.cancelReason());
    }

    /** An event of an order, for WebSocket and REST. */
    public static JsonObject event(AccountEvent event) {
        Order order = event.order();
        ListedInstrument instrument = order.instrument();
        JsonObject json = new JsonObject()
                .put("sequence", event.sequence())
                .put("time", event.timeMicros())
                .put("orderId", String.valueOf(order.id()))
                .put("symbol", instrument.symbol())
                .put("side", Fields.word(order.side()));
        putAccount(json, order);
        putId(json, order.clientOrderId());
        return switch (event) {
            case AccountEvent.Accepted accepted ->
                putFields(
                        putSuspended(json.put("event", "accepted"), accepted.suspended()),
                        order,
                        order.placed(),
                        order.placed().price(),
                        order.placed().quantity(),
                        order.placed().triggerPrice());
            case AccountEvent.Executed executed -> executed(json.put("event", "executed"), executed);
            case AccountEvent.Amended amended -> amended(json, amended);
            case AccountEvent.Cancelled cancelled ->
                json.put("event", "cancelled")
                        .put("quantity", instrument.lot().text(cancelled.quantity()))
                        .put("reason", Fields.word(cancelled.reason()));
            case AccountEvent.Replaced replaced -> replaced(json.put("event", "replaced"), replaced);
            case AccountEvent.Adjusted adjusted -> adjusted(json.put("event", "replaced"), adjusted);
            case AccountEvent.Triggered triggered -> json.put("event", "triggered");
        };
    }

    private static JsonObject amended(JsonObject json, AccountEvent.Amended event) {
        ListedInstrument instrument = event.order().instrument();
        TradeAmendment amendment = event.amendment();
        json.put("event", "trade-" + TradeDocuments.status(amendment))
                .put("executionId", String.valueOf(amendment.execution()))
                .put("match", String.valueOf(amendment.match()))
                .put("tradeTime", event.tradeMicros())
                .put("revision", amendment.revision())
                .put("reason", amendment.reason())
                .put("before", TradeDocuments.putTerms(new JsonObject(), event.before(), instrument, event.tick()));
        return amendment.cancels() ? json : TradeDocuments.putTerms(json, amendment.terms(), instrument, event.tick());
    }

    private static JsonObject replaced(JsonObject json, AccountEvent.Replaced replaced) {
        ListedInstrument instrument = replaced.order().instrument();
        putPrice(json, "price", replaced.tick(), replaced.price())
                .put("quantity", instrument.lot().text(replaced.quantity()))
                .put("remainingQuantity", instrument.lot().text(replaced.remaining()))
                .put("keptPriority", replaced.keptPriority());
        putPrice(json, "stopPrice", replaced.tick(), replaced.stopPrice());
        Order order = replaced.order();
        long stopPrice = replaced.stopPrice() * (order.tickDivisor() / replaced.tickDivisor());
        putPrice(json, "stopLimitPrice", order.tick(), order.stopLimitPrice(stopPrice));
        OrderChange change = replaced.change().refined(order.tickDivisor() / replaced.tickDivisor());
        for (OrderField field : OrderChange.TERMS) {
            if (change.get(field) != 0) {
                putField(json, field, change.get(field), order);
            }
        }
        putSuspended(json, replaced.suspended());
        return replaced.automatic() ? json.put("automatic", true) : json;
    }

    /** It is reported as a replace, so that clients that do not know corporate actions still track the order. */
    private static JsonObject adjusted(JsonObject json, AccountEvent.Adjusted adjusted) {
        NewOrder terms = adjusted.order().inOwnTicks(adjusted.terms(), adjusted.sequence());
        Step lot = adjusted.order().instrument().lot();
        return putFields(
                        putSuspended(json, adjusted.suspended()),
                        adjusted.order(),
                        terms,
                        terms.price(),
                        terms.quantity(),
                        adjusted.stopPrice() == 0 ? 0 : terms.triggerPrice())
                .put("filledQuantity", lot.text(terms.quantity() - adjusted.remaining()))
                .put("remainingQuantity", lot.text(adjusted.remaining()))
                .put("keptPriority", true)
                .put("automatic", true)
                .put("corporateAction", String.valueOf(adjusted.action()))
                .put("reason", Fields.word(adjusted.kind()));
    }

    /** An execution in a list of REST, with the terms that it has now. */
    public static JsonObject execution(AccountEvent.Executed executed, AmendedTrades amended) {
        Order order = executed.order();
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(executed.id()))
                .put("orderId", String.valueOf(order.id()))
                .put("symbol", order.instrument().symbol())
                .put("side", Fields.word(order.side()))
                .put("time", executed.timeMicros())
                .put("sequence", executed.sequence());
        putAccount(json, order);
        executed(putId(json, order.clientOrderId()), executed);
        amended.find(executed.match(), order.side() == Side.BUY)
                .ifPresent(amendment -> TradeDocuments.putAmendment(
                        json,
                        new ExchangeTrade.Terms(
                                executed.price(), executed.quantity(), executed.value(), executed.fee()),
                        amendment,
                        order.instrument(),
                        executed.tick()));
        return json;
    }

    private static JsonObject executed(JsonObject json, AccountEvent.Executed executed) {
        ListedInstrument instrument = executed.order().instrument();
        if (executed.order().placed().sellsShort()) {
            json.put("sellShort", true);
        }
        return json.put("match", String.valueOf(executed.match()))
                .put("orderType", type(executed.order()))
                .put("price", executed.tick().text(executed.price()))
                .put("quantity", instrument.lot().text(executed.quantity()))
                .put("remainingQuantity", instrument.lot().text(executed.remaining()))
                .put("value", instrument.quote().text(executed.value()))
                .put("fee", instrument.quote().text(executed.fee()))
                .put("liquidity", Fields.word(executed.liquidity()));
    }

    /** Only members of firms see orders of several accounts side by side. */
    private static void putAccount(JsonObject json, Order order) {
        if (order.account() >= Accounts.FIRST_OF_FIRMS) {
            json.put("account", order.account());
        }
    }

    private static JsonObject putSuspended(JsonObject json, boolean suspended) {
        return suspended ? json.put("suspended", true) : json;
    }

    private static JsonObject putId(JsonObject json, String clientOrderId) {
        return clientOrderId.isEmpty() ? json : json.put("clientOrderId", clientOrderId);
    }

    /** Adds nothing if only the executed quantity is known. */
    private static JsonObject putTrading(JsonObject json, Order order) {
        return order.isTradingKnown()
                ? putTrading(json, order.instrument(), order.filled(), order.value(), order.fee())
                : json;
    }

    static JsonObject putTrading(JsonObject json, ListedInstrument instrument, long filled, long value, long fee) {
        json.put("value", instrument.quote().text(value))
                .put("fee", instrument.quote().text(fee));
        return filled == 0 ? json : json.put("averagePrice", instrument.averagePrice(filled, value));
    }

    private static JsonObject putPrice(JsonObject json, String name, Step tick, long ticks) {
        return ticks == 0 ? json : json.put(name, tick.text(ticks));
    }

    private static JsonObject putReason(JsonObject json, @Nullable CancelReason reason) {
        return reason == null ? json : json.put("cancelReason", Fields.word(reason));
    }
}
