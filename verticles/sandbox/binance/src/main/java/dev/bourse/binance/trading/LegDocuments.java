package dev.bourse.binance.trading;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;
import static dev.bourse.binance.protocol.BinanceNumbers.millis;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The JSON of orders, lists and own trades, in answers and in events. */
final class LegDocuments {
    private LegDocuments() {}

    /** The shortest answer to a new order. */
    static JsonObject acknowledged(OrderLeg leg) {
        return ids(leg).put("transactTime", millis(leg.order().createdMicros()));
    }

    static JsonObject placed(OrderLeg leg) {
        return withState(acknowledged(leg), leg).put("workingTime", leg.workingMillis());
    }

    /** @param cancelId the client's id of the cancel itself */
    static JsonObject cancelled(OrderLeg leg, Optional<String> cancelId) {
        return withState(ids(leg), leg)
                .put("origClientOrderId", leg.clientId())
                .put("clientOrderId", cancelId.orElse(leg.clientId()))
                .put("transactTime", millis(leg.order().updatedMicros()));
    }

    /** Binance names three fields differently in this answer than in all others. */
    static JsonObject amended(OrderLeg leg) {
        JsonObject json = withState(ids(leg), leg);
        return json.put("origClientOrderId", leg.clientId())
                .put("qty", json.remove("origQty"))
                .put("preventedQty", BinanceNumbers.ZERO)
                .put("quoteOrderQty", json.remove("origQuoteOrderQty"))
                .put("cumulativeQuoteQty", json.remove("cummulativeQuoteQty"))
                .put("workingTime", leg.workingMillis());
    }

    static JsonObject queried(OrderLeg leg) {
        Order order = leg.order();
        return withState(ids(leg), leg)
                .put("stopPrice", decimal(order.tick(), leg.stopPrice()))
                .put("icebergQty", peak(order))
                .put("time", millis(order.createdMicros()))
                .put("updateTime", millis(order.updatedMicros()))
                .put("isWorking", leg.isWorking())
                .put("workingTime", leg.workingMillis());
    }

    static JsonObject list(List<OrderLeg> legs) {
        Order order = legs.getFirst().order();
        boolean open = order.status() == Order.Status.NEW;
        String symbol = order.instrument().symbol();
        return new JsonObject()
                .put("orderListId", BinanceIds.listId(order))
                .put("contingencyType", "OCO")
                .put("listStatusType", open ? "EXEC_STARTED" : "ALL_DONE")
                .put("listOrderStatus", open ? "EXECUTING" : "ALL_DONE")
                .put("listClientOrderId", BinanceIds.clientId(order))
                .put("transactionTime", millis(order.updatedMicros()))
                .put("symbol", symbol)
                .put(
                        "orders",
                        stopFirst(
                                legs,
                                leg -> JsonObject.of(
                                        "symbol", symbol, "orderId", leg.id(), "clientOrderId", leg.clientId())));
    }

    static JsonObject list(List<OrderLeg> legs, Function<OrderLeg, JsonObject> report) {
        return list(legs).put("orderReports", stopFirst(legs, report));
    }

    static JsonObject fill(AccountEvent.Executed fill) {
        return withTerms(new JsonObject(), fill).put("tradeId", fill.match());
    }

    static JsonObject trade(OrderLeg leg, AccountEvent.Executed fill) {
        Order order = leg.order();
        JsonObject json = new JsonObject()
                .put("symbol", order.instrument().symbol())
                .put("id", fill.match())
                .put("orderId", leg.id())
                .put("orderListId", BinanceIds.listId(order));
        return withTerms(json, fill)
                .put("quoteQty", decimal(order.instrument().quote(), fill.value()))
                .put("time", millis(fill.timeMicros()))
                .put("isBuyer", order.placed().isBuy())
                .put("isMaker", fill.liquidity() == Liquidity.MAKER)
                .put("isBestMatch", true);
    }

    /** @param execution what has happened to the leg, such as {@code NEW} */
    static JsonObject executionReport(OrderLeg leg, AccountEvent event, String execution) {
        Order order = leg.order();
        ListedInstrument instrument = order.instrument();
        boolean requested = execution.equals("CANCELED") || execution.equals("REPLACED");
        JsonObject json = new JsonObject()
                .put("e", "executionReport")
                .put("E", millis(event.timeMicros()))
                .put("s", instrument.symbol())
                .put("c", leg.clientId())
                .put("S", order.side().name())
                .put("o", leg.type())
                .put("f", leg.timeInForce())
                .put("q", decimal(instrument.lot(), leg.quantity()))
                .put("p", decimal(order.tick(), leg.price()))
                .put("P", decimal(order.tick(), leg.stopPrice()))
                .put("F", peak(order))
                .put("g", BinanceIds.listId(order))
                .put("C", requested ? leg.clientId() : "")
                .put("x", execution)
                .put("X", leg.status())
                .put("r", "NONE")
                .put("i", leg.id())
                .put("l", BinanceNumbers.ZERO)
                .put("z", decimal(instrument.lot(), leg.filled()))
                .put("L", BinanceNumbers.ZERO)
                .put("n", "0")
                .putNull("N")
                .put("T", millis(event.timeMicros()))
                .put("t", -1)
                .put("I", executionId(leg, event.sequence()))
                .put("w", leg.isOpen() && leg.isWorking())
                .put("m", false)
                .put("M", false)
                .put("O", millis(order.createdMicros()))
                .put("Z", value(leg))
                .put("Y", BinanceNumbers.ZERO)
                .put("Q", decimal(instrument.quote(), order.placed().amount()))
                .put("V", PreventionMode.nameOf(order));
        if (order.terms().trailingBps() != 0) {
            json.put("d", order.terms().trailingBps()).put("D", trailingTime(order));
        }
        leg.expiryReason().ifPresent(reason -> json.put("eR", reason));
        return leg.isWorking() ? json.put("W", leg.workingMillis()) : json;
    }

    static JsonObject tradeReport(OrderLeg leg, AccountEvent.Executed fill) {
        ListedInstrument instrument = leg.order().instrument();
        return executionReport(leg, fill, "TRADE")
                .put("l", decimal(instrument.lot(), fill.quantity()))
                .put("L", decimal(fill.tick(), fill.price()))
                .put("n", commission(fill))
                .put("N", commissionAsset(fill).symbol())
                .put("t", fill.match())
                .put("m", fill.liquidity() == Liquidity.MAKER)
                .put("M", true)
                .put("Y", decimal(instrument.quote(), fill.value()));
    }

    static JsonObject listStatus(List<OrderLeg> legs) {
        JsonObject list = list(legs);
        return new JsonObject()
                .put("e", "listStatus")
                .put("E", list.getValue("transactionTime"))
                .put("s", list.getValue("symbol"))
                .put("g", list.getValue("orderListId"))
                .put("c", "OCO")
                .put("l", list.getValue("listStatusType"))
                .put("L", list.getValue("listOrderStatus"))
                .put("r", "NONE")
                .put("C", list.getValue("listClientOrderId"))
                .put("T", list.getValue("transactionTime"))
                .put(
                        "O",
                        stopFirst(
                                legs,
                                leg -> JsonObject.of(
                                        "s", list.getValue("symbol"), "i", leg.id(), "c", leg.clientId())));
    }

    /** One output can concern both legs, and a client that drops repeated reports must keep both. */
    static long executionId(OrderLeg leg, long sequence) {
        return 2 * sequence + leg.id() % 2;
    }

    /** Binance lists the stop leg first, and programs rely on the positions. */
    private static List<JsonObject> stopFirst(List<OrderLeg> legs, Function<OrderLeg, JsonObject> document) {
        return legs.reversed().stream().map(document).toList();
    }

    private static JsonObject ids(OrderLeg leg) {
        return new JsonObject()
                .put("symbol", leg.order().instrument().symbol())
                .put("orderId", leg.id())
                .put("orderListId", BinanceIds.listId(leg.order()))
                .put("clientOrderId", leg.clientId());
    }

    private static JsonObject withState(JsonObject json, OrderLeg leg) {
        Order order = leg.order();
        ListedInstrument instrument = order.instrument();
        json.put("price", decimal(order.tick(), leg.price()))
                .put("origQty", decimal(instrument.lot(), leg.quantity()))
                .put("executedQty", decimal(instrument.lot(), leg.filled()))
                .put(
                        "origQuoteOrderQty",
                        decimal(instrument.quote(), order.placed().amount()))
                .put("cummulativeQuoteQty", value(leg))
                .put("status", leg.status())
                .put("timeInForce", leg.timeInForce())
                .put("type", leg.type())
                .put("side", order.side().name());
        if (leg.stopPrice() != 0) {
            json.put("stopPrice", decimal(order.tick(), leg.stopPrice()));
        }
        if (order.terms().displayQuantity() != 0) {
            json.put("icebergQty", peak(order));
        }
        if (order.terms().trailingBps() != 0) {
            json.put("trailingDelta", order.terms().trailingBps()).put("trailingTime", trailingTime(order));
        }
        leg.expiryReason().ifPresent(reason -> json.put("expiryReason", reason));
        return json.put("selfTradePreventionMode", PreventionMode.nameOf(order));
    }

    private static JsonObject withTerms(JsonObject json, AccountEvent.Executed fill) {
        ListedInstrument instrument = fill.order().instrument();
        return json.put("price", decimal(fill.tick(), fill.price()))
                .put("qty", decimal(instrument.lot(), fill.quantity()))
                .put("commission", commission(fill))
                .put("commissionAsset", commissionAsset(fill).symbol());
    }

    private static String commission(AccountEvent.Executed fill) {
        return decimal(commissionAsset(fill), fill.baseFee() == 0 ? fill.fee() : fill.baseFee());
    }

    /** A fee of 0 is also named in the asset of the instrument's rule. */
    private static Asset commissionAsset(AccountEvent.Executed fill) {
        ListedInstrument instrument = fill.order().instrument();
        boolean byRule = fill.order().placed().isBuy() && instrument.feeAsset() == FeeAsset.RECEIVED;
        return fill.baseFee() != 0 || (byRule && fill.fee() == 0) ? instrument.base() : instrument.quote();
    }

    /** The executed value, or -1 if it is unknown, as at Binance. */
    private static String value(OrderLeg leg) {
        return leg.order().isTradingKnown()
                ? decimal(leg.order().instrument().quote(), leg.value())
                : decimal(BigDecimal.ONE.negate());
    }

    private static long trailingTime(Order order) {
        return order.isSuspended() ? -1 : millis(order.createdMicros());
    }

    private static String peak(Order order) {
        return decimal(order.instrument().lot(), order.terms().displayQuantity());
    }
}
