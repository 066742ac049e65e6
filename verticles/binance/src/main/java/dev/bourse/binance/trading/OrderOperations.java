package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.protocol.SymbolFilters;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Places, amends and cancels orders through the gateway's calls. Runs on the gateway's context. */
public final class OrderOperations {
    private final TraderAccess gateway;

    public OrderOperations(TraderAccess gateway) {
        this.gateway = gateway;
    }

    /** Places an order. */
    public Action place(BinanceRequest request) {
        OrderTranslation.Translated order = translation(request).order();
        boolean plain = Set.of("LIMIT", "MARKET").contains(request.parameters().text("type"));
        return submit(request, order, plain ? "FULL" : "ACK");
    }

    public Action placeOco(BinanceRequest request) {
        return submit(request, translation(request).oco(), "RESULT");
    }

    public Action placeOldOco(BinanceRequest request) {
        return submit(request, translation(request).oldOco(), "RESULT");
    }

    /** Checks an order without asking the core. Like Binance, it does not look at the balance. */
    public Action test(BinanceRequest request) {
        place(request);
        ListedInstrument instrument = gateway.instrument(request);
        FeeSchedule fees = gateway.fees(gateway.tradable(request, Call.PLACE_ORDER), instrument);
        return Action.answering(
                request.parameters().flag("computeCommissionRates", false)
                        ? CommissionDocuments.ofOrder(instrument, fees)
                        : new JsonObject());
    }

    public Action cancel(BinanceRequest request) {
        return cancelNamed(
                request,
                OrderLookup.ofOrder(request.parameters(), "orderId", "origClientOrderId"),
                "newClientOrderId",
                OrderLeg::isOpen);
    }

    public Action cancelList(BinanceRequest request) {
        return cancelNamed(
                request,
                OrderLookup.ofList(request.parameters(), "listClientOrderId"),
                "newClientOrderId",
                leg -> true);
    }

    /** Cancels the open orders of a symbol. At Binance it is an error if there are none. */
    public Action cancelAll(BinanceRequest request) {
        Account account = gateway.tradable(request, Call.CANCEL_ORDERS);
        ListedInstrument instrument = gateway.instrument(request);
        long before = gateway.model().applied();
        return () -> gateway.call(request, Call.CANCEL_ORDERS, Map.of("symbol", instrument.symbol()), Fields.ABSENT)
                .map(answer -> {
                    if (answer.getLong("cancelledOrders") == 0) {
                        throw Problem.of(
                                ErrorCode.UNKNOWN_ORDER, "The account has no open order in " + instrument.symbol());
                    }
                    OrderLegs legs = gateway.legs(account);
                    return eventsAfter(account, before, AccountEvent.Cancelled.class)
                            .filter(event -> event.reason() == CancelReason.ACCOUNT
                                    && event.sequence() <= answer.getLong("sequence")
                                    && event.order().instrument().id() == instrument.id())
                            .map(event -> cancelled(legs.of(event.order()), Optional.empty()))
                            .toList();
                });
    }

    /** Cancels an order, and then places another one. Either half can fail alone. */
    public Action cancelReplace(BinanceRequest request) {
        BinanceParameters parameters = request.parameters();
        boolean stops = parameters
                .choice("cancelReplaceMode", "STOP_ON_FAILURE", "ALLOW_FAILURE")
                .equals("STOP_ON_FAILURE");
        if (parameters.has("orderRateLimitExceededMode")) {
            parameters.choice("orderRateLimitExceededMode", "DO_NOTHING");
        }
        Action cancel = cancelNamed(
                request,
                OrderLookup.ofOrder(parameters, "cancelOrderId", "cancelOrigClientOrderId"),
                "cancelNewClientOrderId",
                OrderLeg::isOpen);
        Action place = place(request);
        return () -> Half.of(cancel)
                .compose(cancelled -> (stops && !cancelled.succeeded()
                                ? Future.succeededFuture(Half.NOT_ATTEMPTED)
                                : Half.of(place))
                        .map(placed -> replaced(cancelled, placed)));
    }

    /** Lowers the quantity of an order, which keeps its place in the queue. */
    public Action amend(BinanceRequest request) {
        BinanceParameters parameters = request.parameters();
        Account account = gateway.tradable(request, Call.REPLACE_ORDER);
        ListedInstrument instrument = gateway.instrument(request);
        OrderLookup lookup =
                OrderLookup.ofOrder(parameters, "orderId", "origClientOrderId").in(instrument);
        long lots = instrument.lot().count("newQty", new SymbolFilters(instrument).quantity(parameters, "newQty"));
        Optional<String> newId = BinanceIds.read(parameters, "newClientOrderId");
        return () -> gateway.find(account, lookup).compose(found -> {
            OrderLeg leg =
                    found.filter(OrderLeg::isOpen).orElseThrow(() -> BinanceError.of(-2038, "Unknown order sent."));
            if (lots >= leg.quantity()) {
                throw BinanceError.of(
                        -2038,
                        lots > leg.quantity()
                                ? "Order amend (quantity increase) is not supported."
                                : "The requested action would change no state; rejecting");
            }
            if (!newId.orElse(leg.clientId()).equals(leg.clientId())) {
                throw BinanceError.invalid("newClientOrderId").because("The order keeps its id " + leg.clientId());
            }
            String total = instrument.lot().text(leg.order().quantity() - leg.quantity() + lots);
            return gateway.call(request, Call.REPLACE_ORDER, idOf(leg), new Fields(Map.of("quantity", total)))
                    .map(answer -> amended(account, leg.id(), answer));
        });
    }

    private OrderTranslation translation(BinanceRequest request) {
        return new OrderTranslation(request.parameters(), gateway.instrument(request));
    }

    private Action submit(BinanceRequest request, OrderTranslation.Translated order, String usualForm) {
        BinanceParameters parameters = request.parameters();
        Account account = gateway.tradable(request, Call.PLACE_ORDER);
        String form = parameters.has("newOrderRespType")
                ? parameters.choice("newOrderRespType", "ACK", "RESULT", "FULL")
                : usualForm;
        long before = gateway.model().applied();
        return () -> gateway.place(request, account, order).map(answer -> {
            OrderLegs all = gateway.legs(account);
            Function<OrderLeg, JsonObject> report = leg -> switch (form) {
                case "ACK" -> LegDocuments.acknowledged(leg);
                case "RESULT" -> LegDocuments.placed(leg);
                default ->
                    LegDocuments.placed(leg)
                            .put(
                                    "fills",
                                    eventsAfter(account, before, AccountEvent.Executed.class)
                                            .filter(fill -> all.executedBy(fill).id() == leg.id())
                                            .map(LegDocuments::fill)
                                            .toList());
            };
            return orderOrList(all.of(gateway.orderOf(answer)), report);
        });
    }

    private Action cancelNamed(
            BinanceRequest request, OrderLookup named, String cancelIdName, Predicate<OrderLeg> cancellable) {
        BinanceParameters parameters = request.parameters();
        Account account = gateway.tradable(request, Call.CANCEL_ORDER);
        OrderLookup lookup = named.in(gateway.instrument(request));
        Optional<String> cancelId = BinanceIds.read(parameters, cancelIdName);
        boolean needsFill = parameters.has("cancelRestrictions");
        if (needsFill) {
            // Only the core could promise ONLY_NEW, since a fill can cross the cancel.
            parameters.choice(
                    "cancelRestrictions",
                    BinanceError.of(-1145, "Invalid cancelRestrictions"),
                    "ONLY_PARTIALLY_FILLED");
        }
        return () -> gateway.find(account, lookup)
                .compose(found -> {
                    OrderLeg leg = found.filter(cancellable).orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ORDER));
                    if (needsFill && leg.filled() == 0) {
                        throw BinanceError.of(-2011, "Order was not canceled due to cancel restrictions.");
                    }
                    return gateway.call(request, Call.CANCEL_ORDER, idOf(leg), Fields.ABSENT);
                })
                .map(answer -> cancelled(gateway.legs(account).of(gateway.orderOf(answer)), cancelId));
    }

    private JsonObject amended(Account account, long orderId, JsonObject answer) {
        Order order = gateway.orderOf(answer);
        OrderLegs legs = gateway.legs(account);
        OrderLeg leg = legs.withId(order, orderId);
        JsonObject json = JsonObject.of("transactTime", BinanceNumbers.millis(order.updatedMicros()))
                .put("executionId", LegDocuments.executionId(leg, answer.getLong("sequence")))
                .put("amendedOrder", LegDocuments.amended(leg));
        return order.placed().isOco() ? json.put("listStatus", LegDocuments.list(legs.of(order))) : json;
    }

    private static JsonObject cancelled(List<OrderLeg> legs, Optional<String> cancelId) {
        return orderOrList(legs, leg -> LegDocuments.cancelled(leg, cancelId));
    }

    private static JsonObject orderOrList(List<OrderLeg> legs, Function<OrderLeg, JsonObject> report) {
        return legs.size() == 1 ? report.apply(legs.getFirst()) : LegDocuments.list(legs, report);
    }

    private static JsonObject replaced(Half cancel, Half place) {
        JsonObject json = JsonObject.of("cancelResult", cancel.result(), "newOrderResult", place.result())
                .put("cancelResponse", cancel.response())
                .put("newOrderResponse", place.response());
        if (cancel.succeeded() && place.succeeded()) {
            return json;
        }
        BinanceError error = cancel.succeeded() || place.succeeded()
                ? BinanceError.of(-2021, "Order cancel-replace partially failed.")
                        .status(409)
                : BinanceError.of(-2022, "Order cancel-replace failed.");
        throw error.with("data", json);
    }

    private static Map<String, String> idOf(OrderLeg leg) {
        return Map.of("id", String.valueOf(leg.order().id()));
    }

    private static <T extends AccountEvent> Stream<T> eventsAfter(Account account, long sequence, Class<T> kind) {
        EventRing<AccountEvent> events = account.events();
        return IntStream.range(events.firstAfter(sequence), events.size())
                .mapToObj(events::get)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** The outcome of the cancel or of the new order of a replace. */
    private record Half(String result, @Nullable Object response) {
        static final Half NOT_ATTEMPTED = new Half("NOT_ATTEMPTED", null);

        /** An unknown outcome is no failure, so it becomes the outcome of the whole request. */
        static Future<Half> of(Action action) {
            return action.run().map(response -> new Half("SUCCESS", response)).otherwise(failure -> {
                BinanceError error = BinanceError.from(failure);
                if (error.leavesOutcomeOpen()) {
                    throw error;
                }
                return new Half("FAILURE", error.body());
            });
        }

        boolean succeeded() {
            return result.equals("SUCCESS");
        }
    }
}
