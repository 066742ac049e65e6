package dev.bourse.gateway.json;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;
import static dev.bourse.platform.api.ApiDocument.unlessFalse;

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
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Loans;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.request.Fields;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON of orders, of their events and of dry runs, in the format of {@link Documents}. */
public final class OrderDocuments {
    /** The other fields are left out if they have their default. */
    private static final Set<OrderField> ALWAYS_SHOWN =
            Set.of(OrderField.SIDE, OrderField.TIME_IN_FORCE, OrderField.POST_ONLY);

    private OrderDocuments() {}

    /** An order in its present state. */
    public static Api.Order order(Order order) {
        ListedInstrument instrument = order.instrument();
        Api.Order json = new Api.Order().id(String.valueOf(order.id())).symbol(instrument.symbol());
        putFields(json, order, order.terms(), order.price(), order.quantity(), order.stopPrice())
                .filledQuantity(instrument.lot().text(order.filled()))
                .remainingQuantity(instrument.lot().text(order.remaining()))
                .status(order.status())
                .creationTime(order.createdMicros())
                .updateTime(order.updatedMicros())
                .account(account(order))
                .triggered(unlessFalse(order.isTriggered()))
                .suspended(unlessFalse(order.isSuspended()))
                .clientOrderId(unlessEmpty(order.clientOrderId()));
        if (order.isTradingKnown()) {
            json.value(instrument.quote().text(order.value()))
                    .fee(instrument.quote().text(order.fee()))
                    .baseFee(baseFee(instrument, order.baseFee()))
                    .averagePrice(averagePrice(instrument, order.filled(), order.value()));
        }
        return json.cancelReason(wireName(order.cancelReason()));
    }

    /**
     * Adds each field with which an order was placed, to the order or to its event. The names come from
     * {@link OrderField}. The fields that a replacement can change have the given values.
     */
    private static <T extends ApiDocument> T putFields(
            T document, Order order, NewOrder placed, long price, long quantity, long stopPrice) {
        JsonObject json = document.json();
        for (OrderField field : OrderField.OF_CLIENTS) {
            long value = switch (field) {
                case PRICE -> price;
                case QUANTITY -> quantity;
                case STOP_PRICE -> stopPrice;
                case OCO_LIMIT_PRICE ->
                    stopPrice == 0 || stopPrice == placed.activationPrice() ? 0 : placed.ocoLimitAt(stopPrice);
                default -> placed.get(field);
            };
            if (value != field.byDefault() || ALWAYS_SHOWN.contains(field)) {
                putField(json, field, value, order);
            }
        }
        if (placed.parentId() != 0) {
            json.put("parentId", String.valueOf(placed.parentId()));
        }
        if (placed.activationPrice() != 0) {
            json.put("activationPrice", order.tick().text(placed.activationPrice()));
        }
        if (placed.isIfTouched()) {
            json.put("ifTouched", true);
        }
        if (placed.hasFixedLimit()) {
            json.put("fixedLimit", true);
        }
        if (placed.isLiquidation()) {
            json.put("liquidation", true);
        }
        if (placed.connectionId() != 0) {
            json.put("cancelOnDisconnect", true);
        }
        json.put("orderType", type(order));
        return document;
    }

    private static void putField(JsonObject json, OrderField field, long value, Order order) {
        switch (field.unit()) {
            case TICKS -> json.put(field.wireName(), order.tick().text(value));
            case LOTS, MONEY ->
                json.put(field.wireName(), order.instrument().step(field).text(value));
            case TIME, NUMBER -> json.put(field.wireName(), value);
            case FLAG -> json.put(field.wireName(), value != 0);
            case CHOICE -> field.choice(value).ifPresent(choice -> json.put(field.wireName(), Fields.wireName(choice)));
            case INTERNAL -> {}
        }
    }

    private static String type(Order order) {
        return order.placed().isOco() ? OrderReader.OCO : Fields.wireName(order.type());
    }

    /** The result of a dry run. A rejection of the order is a result, and not an error of the call. */
    public static Api.OrderPreview preview(
            ListedInstrument instrument, NewOrder order, CommittedAnswer answer, Loans loans, int account) {
        return CommandOutcome.of(answer, 0)
                .problem(instrument, order.isBuy(), loans)
                .map(problem ->
                        new Api.OrderPreview().accepted(false).problem(new Api.Problem(Responses.document(problem))))
                .orElseGet(() -> wouldAccept(instrument, order.isBuy(), answer, loans.currency(account, instrument)));
    }

    private static Api.OrderPreview wouldAccept(
            ListedInstrument instrument, boolean buy, CommittedAnswer answer, Asset currency) {
        Step lot = instrument.lot();
        List<Api.PreviewFill> fills = new ArrayList<>();
        for (FillPreviewedDecoder fill : answer.allOf(FillPreviewedDecoder::new)) {
            fills.add(new Api.PreviewFill()
                    .price(instrument.tickAt(fill.outputNumber()).text(fill.price()))
                    .quantity(lot.text(fill.quantity())));
        }
        OrderPreviewedDecoder result = answer.lastOf(OrderPreviewedDecoder::new);
        Api.OrderPreview json = new Api.OrderPreview()
                .accepted(true)
                .quantity(lot.text(result.quantity()))
                .filledQuantity(lot.text(result.filled()))
                .remainingQuantity(lot.text(result.remaining()))
                .cancelledQuantity(lot.text(result.quantity() - result.filled() - result.remaining()))
                .fills(fills);
        if (result.margin() != 0) {
            json.margin(currency.text(result.margin()));
        }
        return json.value(instrument.quote().text(result.value()))
                .fee(instrument.quote().text(result.fee()))
                .baseFee(baseFee(instrument, result.baseFee()))
                .averagePrice(averagePrice(instrument, result.filled(), result.value()))
                .total(instrument.quote().text(result.value() + (buy ? result.fee() : -result.fee())))
                .held((buy ? instrument.quote() : instrument.base()).text(result.held()));
    }

    /** An order in the answer to its own command. */
    public static Api.OrderAnswer order(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        return new Api.OrderAnswer()
                .id(String.valueOf(outcome.orderId()))
                .symbol(instrument.symbol())
                .creationTime(outcome.timeMicros())
                .quantity(instrument.lot().text(outcome.quantity()))
                .filledQuantity(instrument.lot().text(outcome.filled()))
                .remainingQuantity(instrument.lot().text(outcome.remaining()))
                .status(outcome.status())
                .sequence(sequence)
                .value(instrument.quote().text(outcome.value()))
                .fee(instrument.quote().text(outcome.fee()))
                .baseFee(baseFee(instrument, outcome.baseFee()))
                .averagePrice(averagePrice(instrument, outcome.filled(), outcome.value()))
                .clientOrderId(unlessEmpty(outcome.clientOrderId()))
                .cancelReason(wireName(outcome.cancelReason()));
    }

    /** The answer to a cancellation. */
    public static Api.CancelAnswer cancelled(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        return new Api.CancelAnswer()
                .id(String.valueOf(outcome.orderId()))
                .status(outcome.status())
                .filledQuantity(instrument.lot().text(outcome.filled()))
                .cancelledQuantity(instrument.lot().text(outcome.cancelled()))
                .sequence(sequence)
                .clientOrderId(unlessEmpty(outcome.clientOrderId()));
    }

    /** An order of the read model, in the format of an answer. */
    public static Api.OrderAnswer answer(Order order, long sequence) {
        ListedInstrument instrument = order.instrument();
        Api.OrderAnswer json = new Api.OrderAnswer()
                .id(String.valueOf(order.id()))
                .symbol(instrument.symbol())
                .creationTime(order.createdMicros())
                .quantity(instrument.lot().text(order.quantity()))
                .filledQuantity(instrument.lot().text(order.filled()))
                .remainingQuantity(instrument.lot().text(order.remaining()))
                .status(order.status())
                .sequence(sequence)
                .liquidation(unlessFalse(order.placed().isLiquidation()))
                .clientOrderId(unlessEmpty(order.clientOrderId()));
        if (order.isTradingKnown()) {
            json.value(instrument.quote().text(order.value()))
                    .fee(instrument.quote().text(order.fee()))
                    .baseFee(baseFee(instrument, order.baseFee()))
                    .averagePrice(averagePrice(instrument, order.filled(), order.value()));
        }
        return json.cancelReason(wireName(order.cancelReason()));
    }

    /** An event of an order, for WebSocket and REST. */
    public static Api.AccountEvent event(AccountEvent event) {
        Order order = event.order();
        ListedInstrument instrument = order.instrument();
        Api.AccountEvent json = new Api.AccountEvent()
                .sequence(event.sequence())
                .time(event.timeMicros())
                .orderId(String.valueOf(order.id()))
                .symbol(instrument.symbol())
                .side(order.side())
                .account(account(order))
                .clientOrderId(unlessEmpty(order.clientOrderId()));
        return switch (event) {
            case AccountEvent.Accepted accepted ->
                putFields(
                        json.event("accepted").suspended(unlessFalse(accepted.suspended())),
                        order,
                        order.placed(),
                        order.placed().price(),
                        order.placed().quantity(),
                        order.placed().triggerPrice());
            case AccountEvent.Executed executed -> executed(json.event("executed"), executed);
            case AccountEvent.Amended amended -> amended(json, amended);
            case AccountEvent.Cancelled cancelled ->
                json.event("cancelled")
                        .quantity(instrument.lot().text(cancelled.quantity()))
                        .reason(Fields.wireName(cancelled.reason()));
            case AccountEvent.Replaced replaced -> replaced(json.event("replaced"), replaced);
            case AccountEvent.Adjusted adjusted -> adjusted(json.event("replaced"), adjusted);
            case AccountEvent.Triggered triggered -> json.event("triggered");
        };
    }

    private static Api.AccountEvent amended(Api.AccountEvent json, AccountEvent.Amended event) {
        ListedInstrument instrument = event.order().instrument();
        TradeAmendment amendment = event.amendment();
        json.event("trade-" + TradeDocuments.status(amendment))
                .executionId(String.valueOf(amendment.execution()))
                .match(String.valueOf(amendment.match()))
                .tradeTime(event.tradeMicros())
                .revision(amendment.revision())
                .reason(amendment.reason())
                .before(TradeDocuments.terms(event.before(), instrument, event.tick()));
        return amendment.cancels()
                ? json
                : json.with(TradeDocuments.terms(amendment.terms(), instrument, event.tick()));
    }

    private static Api.AccountEvent replaced(Api.AccountEvent json, AccountEvent.Replaced replaced) {
        ListedInstrument instrument = replaced.order().instrument();
        json.price(price(replaced.tick(), replaced.price()))
                .quantity(instrument.lot().text(replaced.quantity()))
                .remainingQuantity(instrument.lot().text(replaced.remaining()))
                .keptPriority(replaced.keptPriority())
                .stopPrice(price(replaced.tick(), replaced.stopPrice()));
        Order order = replaced.order();
        long stopPrice = replaced.stopPrice() * (order.tickDivisor() / replaced.tickDivisor());
        json.stopLimitPrice(price(order.tick(), order.stopLimitPrice(stopPrice)));
        OrderChange change = replaced.change().refined(order.tickDivisor() / replaced.tickDivisor());
        for (OrderField field : OrderChange.TERMS) {
            if (change.get(field) != 0) {
                putField(json.json(), field, change.get(field), order);
            }
        }
        return json.suspended(unlessFalse(replaced.suspended())).automatic(unlessFalse(replaced.automatic()));
    }

    /** It is reported as a replace, so that clients that do not know corporate actions still track the order. */
    private static Api.AccountEvent adjusted(Api.AccountEvent json, AccountEvent.Adjusted adjusted) {
        NewOrder terms = adjusted.order().inOwnTicks(adjusted.terms(), adjusted.sequence());
        Step lot = adjusted.order().instrument().lot();
        return putFields(
                        json.suspended(unlessFalse(adjusted.suspended())),
                        adjusted.order(),
                        terms,
                        terms.price(),
                        terms.quantity(),
                        adjusted.stopPrice() == 0 ? 0 : terms.triggerPrice())
                .filledQuantity(lot.text(terms.quantity() - adjusted.remaining()))
                .remainingQuantity(lot.text(adjusted.remaining()))
                .keptPriority(true)
                .automatic(true)
                .corporateAction(String.valueOf(adjusted.action()))
                .reason(Fields.wireName(adjusted.kind()));
    }

    /** An execution in a list of REST, with the terms that it has now. */
    public static Api.Execution execution(AccountEvent.Executed executed, AmendedTrades amended) {
        Order order = executed.order();
        ListedInstrument instrument = order.instrument();
        Api.Execution json = new Api.Execution()
                .id(String.valueOf(executed.id()))
                .orderId(String.valueOf(order.id()))
                .symbol(instrument.symbol())
                .side(order.side())
                .time(executed.timeMicros())
                .sequence(executed.sequence())
                .account(account(order))
                .clientOrderId(unlessEmpty(order.clientOrderId()))
                .sellShort(unlessFalse(order.placed().sellsShort()))
                .liquidation(unlessFalse(order.placed().isLiquidation()))
                .match(String.valueOf(executed.match()))
                .orderType(type(order))
                .price(executed.tick().text(executed.price()))
                .quantity(instrument.lot().text(executed.quantity()))
                .remainingQuantity(instrument.lot().text(executed.remaining()))
                .value(instrument.quote().text(executed.value()))
                .fee(instrument.quote().text(executed.fee()))
                .baseFee(baseFee(instrument, executed.baseFee()))
                .liquidity(executed.liquidity());
        amended.find(executed.match(), order.side() == Side.BUY).ifPresent(amendment -> {
            ExchangeTrade.Terms matched = new ExchangeTrade.Terms(
                    executed.price(), executed.quantity(), executed.value(), executed.fee(), executed.baseFee());
            ExchangeTrade.Terms now = TradeDocuments.amended(matched, amendment);
            json.with(TradeDocuments.terms(now, instrument, executed.tick()))
                    .baseFee(baseFee(instrument, now.baseFee()))
                    .amendment(TradeDocuments.amendment(matched, amendment, instrument, executed.tick()));
        });
        return json;
    }

    private static Api.AccountEvent executed(Api.AccountEvent json, AccountEvent.Executed executed) {
        Order order = executed.order();
        ListedInstrument instrument = order.instrument();
        return json.sellShort(unlessFalse(order.placed().sellsShort()))
                .liquidation(unlessFalse(order.placed().isLiquidation()))
                .match(String.valueOf(executed.match()))
                .orderType(type(order))
                .price(executed.tick().text(executed.price()))
                .quantity(instrument.lot().text(executed.quantity()))
                .remainingQuantity(instrument.lot().text(executed.remaining()))
                .value(instrument.quote().text(executed.value()))
                .fee(instrument.quote().text(executed.fee()))
                .baseFee(baseFee(instrument, executed.baseFee()))
                .liquidity(executed.liquidity());
    }

    /** Only a buy that has paid in the received asset has this field. */
    static @Nullable String baseFee(ListedInstrument instrument, long units) {
        return units == 0 ? null : instrument.base().text(units);
    }

    /** Only members of firms see orders of several accounts side by side. */
    private static @Nullable Long account(Order order) {
        return order.account() >= Accounts.FIRST_OF_FIRMS ? Long.valueOf(order.account()) : null;
    }

    private static @Nullable String averagePrice(ListedInstrument instrument, long filled, long value) {
        return filled == 0 ? null : instrument.averagePrice(filled, value);
    }

    private static @Nullable String price(Step tick, long ticks) {
        return ticks == 0 ? null : tick.text(ticks);
    }

    private static @Nullable String wireName(@Nullable CancelReason reason) {
        return reason == null ? null : Fields.wireName(reason);
    }
}
