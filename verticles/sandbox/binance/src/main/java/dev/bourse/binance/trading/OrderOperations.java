package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.protocol.SymbolFilters;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.AccountTrader.Operation;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Places, amends and cancels orders. */
public final class OrderOperations {
    private final TradingVenue venue;
    private final OrderDirectory directory;
    private final FilterChecks checks;

    public OrderOperations(TradingVenue venue, OrderDirectory directory, FilterChecks checks) {
        this.checks = checks;
        this.venue = venue;
        this.directory = directory;
    }

    /** Places an order. */
    public Action place(BinanceRequest request) {
        OrderTranslation.Translated order = translation(request).order();
        return checks.againstMarket(request.instrument(venue), order, submitSingle(request, order));
    }

    public Action placeOco(BinanceRequest request) {
        return placeList(request, translation(request).oco());
    }

    public Action placeOldOco(BinanceRequest request) {
        return placeList(request, translation(request).oldOco());
    }

    /** Checks an order without asking the core. Like Binance, it does not look at the balance. */
    public Action test(BinanceRequest request) {
        OrderTranslation.Translated order = translation(request).order();
        submitSingle(request, order);
        ListedInstrument instrument = request.instrument(venue);
        FeeSchedule fees = venue.fees(request.trader().accountFor(Operation.PLACE), instrument);
        JsonObject answer = request.parameters().flag("computeCommissionRates", false)
                ? CommissionDocuments.ofOrder(instrument, fees)
                : new JsonObject();
        return afterAllFilters(request, order, Action.answering(answer));
    }

    public Action cancel(BinanceRequest request) {
        return checks.inTurn(cancelNamed(
                request,
                OrderLookup.ofOrder(request.parameters(), "orderId", "origClientOrderId"),
                "newClientOrderId",
                OrderLeg::isOpen));
    }

    public Action cancelList(BinanceRequest request) {
        return checks.inTurn(cancelNamed(
                request,
                OrderLookup.ofList(request.parameters(), "listClientOrderId"),
                "newClientOrderId",
                leg -> true));
    }

    /** Cancels the open orders of a symbol. At Binance it is an error if there are none. */
    public Action cancelAll(BinanceRequest request) {
        Account account = request.trader().accountFor(Operation.CANCEL_ALL);
        ListedInstrument instrument = request.instrument(venue);
        return checks.inTurn(() -> request.trader()
                .cancelAll(account, instrument)
                .map(ended -> {
                    if (ended.count() == 0) {
                        throw Problem.of(
                                ErrorCode.UNKNOWN_ORDER, "The account has no open order in " + instrument.symbol());
                    }
                    OrderLegs legs = directory.legs(account);
                    return ended.orders().stream()
                            .map(order -> cancelled(legs.of(order), Optional.empty()))
                            .toList();
                }));
    }

    /** Cancels an order, and then places another one. Either half can fail alone, but a filter stops both. */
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
        OrderTranslation.Translated order = translation(request).order();
        Action place = submitSingle(request, order);
        Action both = () -> StepResult.of(cancel)
                .compose(cancelled -> (stops && !cancelled.succeeded()
                                ? Future.succeededFuture(StepResult.NOT_ATTEMPTED)
                                : StepResult.of(place))
                        .map(placed -> replaced(cancelled, placed)));
        return afterAllFilters(request, order, both);
    }

    /** Lowers the quantity of an order, which keeps its place in the queue. */
    public Action amend(BinanceRequest request) {
        BinanceParameters parameters = request.parameters();
        Account account = request.trader().accountFor(Operation.REPLACE);
        ListedInstrument instrument = request.instrument(venue);
        OrderLookup lookup =
                OrderLookup.ofOrder(parameters, "orderId", "origClientOrderId").in(instrument);
        SymbolFilters filters = new SymbolFilters(venue, instrument);
        BigDecimal quantity = filters.quantity(parameters, "newQty");
        long lots = instrument.lot().count("newQty", quantity);
        Optional<String> newId = BinanceIds.read(parameters, "newClientOrderId");
        Action amend = () -> directory.find(request.trader(), account, lookup).compose(found -> {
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
                throw BinanceError.invalid("newClientOrderId")
                        .because("The order keeps its ID " + leg.clientId())
                        .lacking("another newClientOrderId");
            }
            FilterChecks.checkAmend(filters, account, directory.legs(account).of(leg.order()), quantity);
            String total = instrument.lot().text(leg.order().quantity() - leg.quantity() + lots);
            return request.trader()
                    .replace(leg.order(), Map.of("quantity", total))
                    .map(replaced -> amended(account, leg.id(), replaced));
        });
        return checks.inTurn(amend);
    }

    private OrderTranslation translation(BinanceRequest request) {
        ListedInstrument instrument = request.instrument(venue);
        return new OrderTranslation(request.parameters(), instrument, new SymbolFilters(venue, instrument));
    }

    /** Also checks the filters that a new order would otherwise meet in the core. */
    private Action afterAllFilters(BinanceRequest request, OrderTranslation.Translated order, Action action) {
        ListedInstrument instrument = request.instrument(venue);
        return checks.againstMarket(instrument, order, () -> {
            FilterChecks.checkRoom(request.trader().accountFor(Operation.PLACE), instrument, order);
            return action.run();
        });
    }

    private Action placeList(BinanceRequest request, OrderTranslation.Translated list) {
        return checks.againstMarket(request.instrument(venue), list, submit(request, list, "RESULT"));
    }

    private Action submitSingle(BinanceRequest request, OrderTranslation.Translated order) {
        boolean plain = Set.of("LIMIT", "MARKET").contains(request.parameters().text("type"));
        return submit(request, order, plain ? "FULL" : "ACK");
    }

    private Action submit(BinanceRequest request, OrderTranslation.Translated order, String usualForm) {
        BinanceParameters parameters = request.parameters();
        Account account = request.trader().accountFor(Operation.PLACE);
        String form = parameters.has("newOrderRespType")
                ? parameters.choice("newOrderRespType", "ACK", "RESULT", "FULL")
                : usualForm;
        long before = venue.sequence();
        return () -> directory.place(request.trader(), account, order).map(placed -> {
            OrderLegs all = directory.legs(account);
            Function<OrderLeg, JsonObject> report = leg -> switch (form) {
                case "ACK" -> LegDocuments.acknowledged(leg);
                case "RESULT" -> LegDocuments.placed(leg);
                default ->
                    LegDocuments.placed(leg)
                            .put(
                                    "fills",
                                    AccountTrader.eventsAfter(account, before, AccountEvent.Executed.class)
                                            .filter(fill -> all.executedBy(fill).id() == leg.id())
                                            .map(LegDocuments::fill)
                                            .toList());
            };
            return orderOrList(all.of(placed), report);
        });
    }

    private Action cancelNamed(
            BinanceRequest request, OrderLookup named, String cancelIdName, Predicate<OrderLeg> cancellable) {
        BinanceParameters parameters = request.parameters();
        Account account = request.trader().accountFor(Operation.CANCEL);
        OrderLookup lookup = named.in(request.instrument(venue));
        Optional<String> cancelId = BinanceIds.read(parameters, cancelIdName);
        boolean needsFill = parameters.has("cancelRestrictions");
        if (needsFill) {
            // ONLY_NEW is not supported: a fill can race with the cancel, so only the core could guarantee it.
            parameters.choice(
                    "cancelRestrictions",
                    BinanceError.of(-1145, "Invalid cancelRestrictions"),
                    "ONLY_PARTIALLY_FILLED");
        }
        return () -> directory
                .find(request.trader(), account, lookup)
                .compose(found -> {
                    OrderLeg leg = found.filter(cancellable).orElseThrow(() -> Problem.of(ErrorCode.UNKNOWN_ORDER));
                    if (needsFill && leg.filled() == 0) {
                        throw BinanceError.of(-2011, "Order was not canceled due to cancel restrictions.");
                    }
                    return request.trader().cancel(leg.order());
                })
                .map(order -> cancelled(directory.legs(account).of(order), cancelId));
    }

    private JsonObject amended(Account account, long orderId, AccountTrader.Replaced replaced) {
        Order order = replaced.order();
        OrderLegs legs = directory.legs(account);
        OrderLeg leg = legs.withId(order, orderId);
        JsonObject json = JsonObject.of("transactTime", BinanceNumbers.millis(order.updatedMicros()))
                .put("executionId", LegDocuments.executionId(leg, replaced.sequence()))
                .put("amendedOrder", LegDocuments.amended(leg));
        return order.placed().isOco() ? json.put("listStatus", LegDocuments.list(legs.of(order))) : json;
    }

    private static JsonObject cancelled(List<OrderLeg> legs, Optional<String> cancelId) {
        return orderOrList(legs, leg -> LegDocuments.cancelled(leg, cancelId));
    }

    private static JsonObject orderOrList(List<OrderLeg> legs, Function<OrderLeg, JsonObject> report) {
        return legs.size() == 1 ? report.apply(legs.getFirst()) : LegDocuments.list(legs, report);
    }

    private static JsonObject replaced(StepResult cancel, StepResult place) {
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

    /** The outcome of the cancel or of the new order of a replace. */
    private record StepResult(String result, @Nullable Object response) {
        static final StepResult NOT_ATTEMPTED = new StepResult("NOT_ATTEMPTED", null);

        /** An unknown outcome is not a failure of this half, so it is thrown as the outcome of the whole request. */
        static Future<StepResult> of(Action action) {
            return action.run()
                    .map(response -> new StepResult("SUCCESS", response))
                    .otherwise(failure -> {
                        BinanceError error = BinanceError.from(failure);
                        if (error.leavesOutcomeOpen()) {
                            throw error;
                        }
                        return new StepResult("FAILURE", error.body());
                    });
        }

        boolean succeeded() {
            return result.equals("SUCCESS");
        }
    }
}
