package dev.bourse.gateway.order;

import static dev.bourse.exchange.order.OrderField.AMOUNT;
import static dev.bourse.exchange.order.OrderField.DISPLAY_QUANTITY;
import static dev.bourse.exchange.order.OrderField.EXPIRE_TIME;
import static dev.bourse.exchange.order.OrderField.FUNDS;
import static dev.bourse.exchange.order.OrderField.MINIMUM_QUANTITY;
import static dev.bourse.exchange.order.OrderField.OCO_LIMIT_PRICE;
import static dev.bourse.exchange.order.OrderField.ORDER_TYPE;
import static dev.bourse.exchange.order.OrderField.POST_ONLY;
import static dev.bourse.exchange.order.OrderField.PRICE;
import static dev.bourse.exchange.order.OrderField.QUANTITY;
import static dev.bourse.exchange.order.OrderField.REDUCE_ONLY;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_LIMIT_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_PRICE;
import static dev.bourse.exchange.order.OrderField.TAKE_PROFIT_PRICE;
import static dev.bourse.exchange.order.OrderField.TIME_IN_FORCE;
import static dev.bourse.exchange.order.OrderField.TRAILING_BPS;
import static dev.bourse.exchange.order.OrderField.TRAILING_DISTANCE;

import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.PriceChecks;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.OrderSteps;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An order that the exchange has rejected. One reason of the exchange can stand for several rules, and this finds the
 * one that the order has broken. It decides nothing, so each method only has to tell the rules of its reason apart.
 */
public final class RefusedOrder {
    private final NewOrder order;
    private final OrderSteps steps;
    private final long last;

    /** The order before the change that was refused, or null for a new order. */
    private final @Nullable NewOrder before;

    private record Rule(OrderField field, String text) {}

    private RefusedOrder(NewOrder order, @Nullable NewOrder before, OrderSteps steps, long last) {
        this.order = order;
        this.before = before;
        this.steps = steps;
        this.last = last;
    }

    /** @param last the last price in ticks, or 0 if it is unknown */
    public static RefusedOrder of(NewOrder order, OrderSteps steps, long last) {
        return new RefusedOrder(order, null, steps, last);
    }

    /** A replace command for an open order. */
    public static RefusedOrder ofChange(Order open, byte[] command) {
        ReplaceOrderWithKeyDecoder replace = OrderChange.decode(command);
        long stopPrice = Math.max(0, replace.stopPrice());
        NewOrder terms =
                copy(open.terms()).price(open.price()).quantity(open.quantity()).build();
        return of(terms, open.instrument(), open.instrument().lastPrice())
                .changed(
                        open.isTriggered(),
                        Math.max(0, replace.price()),
                        Math.max(0, replace.quantity()),
                        stopPrice != 0 || open.isTriggered() ? stopPrice : open.stopPrice(),
                        OrderChange.of(replace));
    }

    /** A replace of this order, which is open. A value of 0 stays as it is. */
    public RefusedOrder changed(boolean triggered, long price, long quantity, long stopPrice, OrderChange further) {
        NewOrder.Builder now = copy(order);
        if (triggered) {
            now.type(order.price() == 0 ? OrderType.MARKET : OrderType.LIMIT).set(STOP_PRICE, 0);
            now.set(OrderField.OCO_STOP_PRICE, 0).set(OCO_LIMIT_PRICE, 0);
            now.set(TRAILING_DISTANCE, 0).set(TRAILING_BPS, 0);
        }
        long stop = stopPrice != 0 || triggered ? stopPrice : order.triggerPrice();
        NewOrder.Builder after = copy(now.build().with(further))
                .price(price == 0 ? order.price() : price)
                .quantity(quantity == 0 ? order.quantity() : quantity);
        if (now.build().isOco()) {
            after.set(OrderField.OCO_STOP_PRICE, stop).set(OCO_LIMIT_PRICE, order.ocoLimitAt(stop));
        } else {
            after.set(STOP_PRICE, stop);
        }
        return new RefusedOrder(after.build(), now.build(), steps, last);
    }

    private static NewOrder.Builder copy(NewOrder order) {
        NewOrder.Builder copy = NewOrder.of(order.instrumentId());
        OrderField.ALL.forEach(field -> copy.set(field, order.get(field)));
        return copy;
    }

    boolean isBuy() {
        return order.isBuy();
    }

    /** The error that names the broken rule. Empty for a reason that stands for one rule only. */
    public Optional<Problem> problem(RejectReason reason) {
        Rule rule = switch (reason) {
            case INVALID_PRICE -> price();
            case INVALID_QUANTITY -> quantity();
            case INVALID_STOP_PRICE -> stopPrice();
            case INVALID_TIME_IN_FORCE -> timeInForce();
            case INVALID_DISPLAY_QUANTITY -> displayQuantity();
            case INVALID_MINIMUM_QUANTITY -> minimumQuantity();
            case INVALID_EXPIRE_TIME -> expireTime();
            case INVALID_POST_ONLY -> postOnly();
            case INVALID_FUNDS -> funds();
            case INVALID_ORDER_AMOUNT -> amount();
            case INVALID_OCO -> oneCancelsOther();
            case INVALID_STOP_LIMIT_PRICE -> stopLimit();
            case INVALID_TRAIL -> trail();
            case INVALID_BRACKET -> bracket();
            case INVALID_REDUCE_ONLY -> reduceOnly();
            case EXCEEDS_ORDER_AMOUNT -> growthOfAmount();
            case PHASE_REFUSES_ORDER_TYPE -> phase();
            case KEY_NEEDS_PRICE -> collarOfKey();
            default -> null;
        };
        return Optional.ofNullable(rule)
                .map(broken -> Problem.of(ErrorCode.valueOf(reason.name()), broken.text)
                        .field(broken.field.word()));
    }

    private Rule price() {
        boolean hasLimit = switch (order.type()) {
            case LIMIT -> !isBudget();
            case STOP -> isBuy();
            case STOP_LIMIT -> true;
            case MARKET, NULL_VAL -> false;
        };
        if (!hasLimit) {
            String kind = isBudget() ? "A budget order" : order.type() == OrderType.STOP ? "A stop sell" : kind();
            return new Rule(PRICE, kind + " cannot have a limit price");
        }
        if (order.price() != 0) {
            return new Rule(PRICE, "The price " + text(PRICE) + " must be above 0");
        }
        return new Rule(
                PRICE, order.type() == OrderType.STOP ? "A stop buy needs a highest price" : kind() + " needs a price");
    }

    private Rule quantity() {
        if (before != null && before.quantity() == 0) {
            return new Rule(QUANTITY, "An order for an amount cannot be changed before it has a quantity");
        }
        return order.quantity() < 1
                ? new Rule(QUANTITY, "The order needs a quantity above 0")
                : atMost(QUANTITY, "The quantity", steps.step(QUANTITY).text(OrderRequest.MAX_QUANTITY));
    }

    private Rule stopPrice() {
        if (!isStop() && !order.isOco()) {
            return new Rule(
                    STOP_PRICE,
                    before == null ? kind() + " cannot have a stop price" : "The order waits for no stop price");
        }
        if (order.isTrailing() && (before != null || (order.stopPrice() == 0 && last != 0))) {
            return new Rule(trailField(), "The trail is so wide that the stop price would not be above 0");
        }
        if (order.stopPrice() != 0) {
            return new Rule(STOP_PRICE, "The stop price " + text(STOP_PRICE) + " must be above 0");
        }
        return new Rule(
                STOP_PRICE,
                order.isTrailing()
                        ? "A trailing stop needs a stop price while there is no last price"
                        : kind() + " needs a stop price");
    }

    private Rule timeInForce() {
        String allowed = order.type() == OrderType.MARKET ? "ioc, fok, opg, cls or gfa" : "gtc, day, gtd or ioc";
        return new Rule(TIME_IN_FORCE, kind() + " cannot be " + time() + ", allowed is " + allowed);
    }

    private Rule displayQuantity() {
        if (before != null && before.get(DISPLAY_QUANTITY) == 0) {
            return new Rule(DISPLAY_QUANTITY, "An open order cannot become an iceberg");
        }
        if (order.get(DISPLAY_QUANTITY) > order.quantity()) {
            return atMost(DISPLAY_QUANTITY, "The displayed quantity", "the quantity, " + text(QUANTITY));
        }
        return new Rule(DISPLAY_QUANTITY, (rests() ? kind() : timed()) + " cannot be an iceberg");
    }

    private Rule minimumQuantity() {
        if (order.amount() != 0 && order.type() == OrderType.MARKET) {
            return new Rule(MINIMUM_QUANTITY, "A market order for an amount cannot have a minimum quantity");
        }
        if (isStop() || isBudget() || order.isForAuction()) {
            return new Rule(MINIMUM_QUANTITY, (isStop() ? kind() : timed()) + " cannot have a minimum quantity");
        }
        return atMost(
                MINIMUM_QUANTITY,
                "The minimum quantity",
                order.quantity() == 0 ? "what the amount pays for" : "the quantity, " + text(QUANTITY));
    }

    private Rule expireTime() {
        long micros = order.get(EXPIRE_TIME);
        boolean hasDeadline = order.timeInForce() == TimeInForce.IOC && !isStop() && before == null;
        if (order.timeInForce() != TimeInForce.GTD && !hasDeadline) {
            return new Rule(
                    EXPIRE_TIME,
                    (order.timeInForce() == TimeInForce.IOC && isStop() ? "A stop with ioc" : timed())
                            + " cannot have an expire time");
        }
        return new Rule(
                EXPIRE_TIME,
                micros == 0
                        ? timed() + " needs an expire time"
                        : "The expire time " + Instant.EPOCH.plus(micros, ChronoUnit.MICROS) + " has passed");
    }

    private Rule postOnly() {
        String subject =
                order.type() != OrderType.LIMIT ? kind() : rests() ? "An order with a minimum quantity" : timed();
        return new Rule(POST_ONLY, subject + " cannot be post-only");
    }

    private Rule funds() {
        if (isBudget()) {
            return new Rule(FUNDS, "A budget order needs funds above 0");
        }
        return new Rule(FUNDS, (order.type() == OrderType.MARKET ? "A market sell" : kind()) + " cannot have funds");
    }

    private Rule amount() {
        if (order.quantity() != 0) {
            return new Rule(AMOUNT, "An order cannot have both an amount and a quantity");
        }
        if (isBudget() || (order.type() == OrderType.MARKET && order.timeInForce() == TimeInForce.FOK)) {
            return new Rule(
                    AMOUNT, (isBudget() ? "A budget order" : "A fill-or-kill market order") + " needs a quantity");
        }
        String where = order.type() == OrderType.MARKET ? "in the book" : "at the order's price";
        return new Rule(AMOUNT, "The amount " + text(AMOUNT) + " does not trade a whole lot " + where);
    }

    private Rule oneCancelsOther() {
        if (order.type() != OrderType.LIMIT) {
            return new Rule(ORDER_TYPE, kind() + " cannot be one-cancels-other");
        }
        if (!rests()) {
            return new Rule(
                    TIME_IN_FORCE, "A one-cancels-other order cannot be " + time() + ", allowed is gtc, day or gtd");
        }
        if (order.get(DISPLAY_QUANTITY) != 0) {
            return new Rule(DISPLAY_QUANTITY, "A one-cancels-other order cannot be an iceberg");
        }
        long stop = order.ocoStopPrice();
        boolean byLimit = isBuy() ? stop <= order.price() : stop >= order.price();
        return new Rule(
                STOP_PRICE,
                "The stop price " + price(stop) + " must be " + (isBuy() ? "above " : "below ")
                        + (byLimit ? "the limit, " + text(PRICE) : lastPrice()));
    }

    private Rule stopLimit() {
        if (order.isBracket() && order.ocoLimitPrice() == 0) {
            return stopLossLimit();
        }
        if (!order.isOco()) {
            return new Rule(OCO_LIMIT_PRICE, "Only a one-cancels-other order can have a stop limit");
        }
        return order.ocoLimitPrice() == 0
                ? new Rule(OCO_LIMIT_PRICE, "A one-cancels-other buy needs a limit for its stop")
                : new Rule(
                        OCO_LIMIT_PRICE,
                        "The stop limit " + text(OCO_LIMIT_PRICE) + " is too far from the stop price, "
                                + price(order.ocoStopPrice()));
    }

    private Rule trail() {
        if (before != null && !before.isTrailing()) {
            return new Rule(trailField(), "An open order cannot become a trailing stop");
        }
        if (!isStop()) {
            return new Rule(trailField(), kind() + " cannot trail");
        }
        if (order.trailingBps() != 0 && order.trailingDistance() != 0) {
            return new Rule(TRAILING_BPS, "A stop cannot trail both by a distance and by basis points");
        }
        return order.trailingBps() != 0
                ? atMost(TRAILING_BPS, "The trail in basis points", String.valueOf(NewOrder.MAX_TRAILING_BPS))
                : new Rule(TRAILING_DISTANCE, "The trailing distance " + text(TRAILING_DISTANCE) + " is too large");
    }

    private Rule bracket() {
        OrderField named = order.stopLossPrice() != 0 ? STOP_LOSS_PRICE : TAKE_PROFIT_PRICE;
        if (before != null && !before.isBracket()) {
            return new Rule(named, "An open order cannot get a bracket");
        }
        if (order.isOco()) {
            return new Rule(named, "A one-cancels-other order cannot have a bracket");
        }
        if (!isBuy() && !order.sellsShort()) {
            return new Rule(named, "A sell can have a bracket only if it is a short sale");
        }
        if (!isBuy() && order.price() == 0 && (isStop() || order.isForAuction())) {
            return new Rule(named, "A short sale that waits needs a limit to have a bracket");
        }
        if (order.stopLossLimitPrice() != 0 && order.stopLossPrice() == 0) {
            return new Rule(STOP_LOSS_LIMIT_PRICE, "A limit for the stop loss needs a stop loss");
        }
        if (!isBuy() && order.stopLossPrice() != 0 && order.stopLossLimitPrice() == 0) {
            return new Rule(STOP_LOSS_LIMIT_PRICE, "The stop loss of a short sale needs a limit");
        }
        return bracketPrices();
    }

    /** The last price may have moved since the rejection. Then the nearer price of the bracket is the one. */
    private Rule bracketPrices() {
        long own = order.stopPrice() != 0 ? order.stopPrice() : order.price();
        long entry = own != 0 ? own : last;
        String name =
                own == 0 ? lastPrice() : (order.stopPrice() != 0 ? "the stop price, " : "the limit, ") + price(own);
        int up = isBuy() ? 1 : -1;
        long toLoss = order.stopLossPrice() == 0 ? Long.MAX_VALUE : up * (entry - order.stopLossPrice());
        long toProfit = order.takeProfitPrice() == 0 ? Long.MAX_VALUE : up * (order.takeProfitPrice() - entry);
        String stopLoss = "The stop loss " + text(STOP_LOSS_PRICE) + " must be " + (isBuy() ? "below " : "above ");
        if (entry == 0 && toProfit != Long.MAX_VALUE && toLoss <= -toProfit) {
            return new Rule(STOP_LOSS_PRICE, stopLoss + "the take profit, " + text(TAKE_PROFIT_PRICE));
        }
        boolean isAround = entry == 0 || (toLoss > 0 && toProfit > 0);
        if (isAround && !isBuy()) {
            return unpaidExit();
        }
        if (isAround && order.stopLossLimitPrice() != 0) {
            return stopLossLimit();
        }
        return toLoss < toProfit
                ? new Rule(STOP_LOSS_PRICE, stopLoss + name)
                : new Rule(
                        TAKE_PROFIT_PRICE,
                        "The take profit " + text(TAKE_PROFIT_PRICE) + " must be " + (isBuy() ? "above " : "below ")
                                + name);
    }

    private Rule stopLossLimit() {
        return new Rule(
                STOP_LOSS_LIMIT_PRICE,
                "The limit " + text(STOP_LOSS_LIMIT_PRICE) + " is too far " + (isBuy() ? "below" : "above")
                        + " the stop loss, " + text(STOP_LOSS_PRICE));
    }

    private Rule unpaidExit() {
        boolean byLimit = order.stopLossLimitPrice() >= order.takeProfitPrice();
        OrderField highest = byLimit ? STOP_LOSS_LIMIT_PRICE : TAKE_PROFIT_PRICE;
        return atMost(
                highest,
                byLimit ? "The loss limit" : "The take profit",
                PriceChecks.MAX_COVER_PERCENT + " % above the lowest price of the sale"
                        + (order.price() == 0 ? "" : ", " + text(PRICE)));
    }

    private Rule reduceOnly() {
        String what;
        if (order.sellsShort()) {
            what = "be a short sale";
        } else if (order.isBracket()) {
            what = "have a bracket";
        } else if (order.isForAuction()) {
            what = "be " + time();
        } else if (order.get(POST_ONLY) != 0) {
            what = "be post-only";
        } else {
            what = order.get(DISPLAY_QUANTITY) != 0 ? "be an iceberg" : "have a minimum quantity";
        }
        return new Rule(REDUCE_ONLY, "A reduce-only order cannot " + what);
    }

    private Rule growthOfAmount() {
        return before != null && order.quantity() > before.quantity()
                ? new Rule(QUANTITY, "A buy for the amount " + text(AMOUNT) + " cannot grow to " + text(QUANTITY))
                : new Rule(PRICE, "At " + text(PRICE) + ", the buy would cost more than its amount, " + text(AMOUNT));
    }

    private @Nullable Rule phase() {
        if (order.sellsShort() && order.isBracket() && order.type() == OrderType.MARKET) {
            return new Rule(ORDER_TYPE, "During an auction, a short sale needs a limit to have a bracket");
        }
        if (order.get(MINIMUM_QUANTITY) != 0) {
            return new Rule(MINIMUM_QUANTITY, "During an auction, an order cannot have a minimum quantity");
        }
        return rests() ? null : new Rule(TIME_IN_FORCE, timed() + " cannot wait for the end of the auction");
    }

    /** The collar lies around the stop price, or else around the last trade. */
    private Rule collarOfKey() {
        String needs = "An API key with a collar needs ";
        if (isStop() && order.price() == 0) {
            return new Rule(PRICE, needs + "a limit for the stop order");
        }
        if (order.isOco() && order.ocoLimitPrice() == 0) {
            return new Rule(OCO_LIMIT_PRICE, needs + "a limit for the stop leg");
        }
        if (order.stopLossPrice() != 0 && order.stopLossLimitPrice() == 0) {
            return new Rule(STOP_LOSS_LIMIT_PRICE, needs + "a limit for the stop loss");
        }
        boolean waits = order.price() == 0 && (last != 0 || order.isForAuction());
        return new Rule(
                PRICE,
                needs
                        + (waits
                                ? "a limit for an order that waits"
                                : "a market price, and the instrument has none yet"));
    }

    private Rule atMost(OrderField field, String name, String most) {
        return new Rule(field, name + " " + text(field) + " must be at most " + most);
    }

    private OrderField trailField() {
        return order.trailingBps() != 0 ? TRAILING_BPS : TRAILING_DISTANCE;
    }

    private boolean isStop() {
        return order.type() == OrderType.STOP || order.type() == OrderType.STOP_LIMIT;
    }

    private boolean isBudget() {
        return order.timeInForce() == TimeInForce.FOK_BUDGET;
    }

    private boolean rests() {
        TimeInForce time = order.timeInForce();
        return time == TimeInForce.GTC || time == TimeInForce.DAY || time == TimeInForce.GTD;
    }

    private String kind() {
        return "A " + word(order.type()) + " order";
    }

    private String timed() {
        return "An order with " + time();
    }

    private String time() {
        return word(order.timeInForce());
    }

    private String lastPrice() {
        return last == 0 ? "the last price" : "the last price, " + price(last);
    }

    private String text(OrderField field) {
        return steps.step(field).text(order.get(field));
    }

    private String price(long ticks) {
        return steps.step(PRICE).text(ticks);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
