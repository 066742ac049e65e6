package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.protocol.SymbolFilters;
import dev.bourse.dialect.OrderLimits;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Checks the filters that need more than the request: the average price, or the account. */
public final class FilterChecks {
    private final BiFunction<ListedInstrument, Set<Integer>, Future<Map<Integer, BigDecimal>>> averagePrices;
    /** Completes when the latest request has its prices. */
    private Future<?> turn = Future.succeededFuture();

    /** @param averagePrices looks up the average prices of an instrument, by their lengths in minutes */
    public FilterChecks(BiFunction<ListedInstrument, Set<Integer>, Future<Map<Integer, BigDecimal>>> averagePrices) {
        this.averagePrices = averagePrices;
    }

    /** Runs an action if the order's limits and values pass. */
    Action againstMarket(ListedInstrument instrument, OrderTranslation.Translated order, Action action) {
        return () -> {
            Set<Integer> minutes = order.filters().averages();
            Future<Map<Integer, BigDecimal>> prices =
                    minutes.isEmpty() ? Future.succeededFuture(Map.of()) : averagePrices.apply(instrument, minutes);
            return inTurn(prices).compose(averages -> {
                order.filters().checkAgainstMarket(isBuy(order), each -> Objects.requireNonNull(averages.get(each)));
                return action.run();
            });
        };
    }

    /** Keeps a request from overtaking an earlier order that still waits for its average price. */
    Action inTurn(Action action) {
        return () -> inTurn(Future.succeededFuture()).compose(begun -> action.run());
    }

    private <T> Future<T> inTurn(Future<T> ready) {
        Future<T> next = turn.transform(before -> ready);
        turn = next;
        return next;
    }

    /**
     * Fails if the core would have no room for a single order. It is for the calls that do not ask the core: a test,
     * and a replace before its cancel, in which the old order still counts.
     */
    static void checkRoom(Account account, ListedInstrument instrument, OrderTranslation.Translated order) {
        OrderLimits limits = new OrderLimits(instrument);
        List<Order> open = account.openOrders(0).stream()
                .filter(each -> each.instrument().id() == instrument.id())
                .toList();
        Map<String, Object> body = order.body();
        long stopLegs = count(open, each -> each.placed().isOco() && !each.isTriggered());
        checkCount("MAX_NUM_ORDERS", open.size() + stopLegs + 1, limits.maxOpenOrders());
        if (body.containsKey("stopPrice") || body.containsKey("trailingBps")) {
            checkCount("MAX_NUM_ALGO_ORDERS", count(open, FilterChecks::hasStop) + 1, limits.maxStopOrders());
        }
        if (body.containsKey("displayQuantity")) {
            long icebergs = count(open, each -> each.placed().displayQuantity() != 0);
            checkCount("MAX_NUM_ICEBERG_ORDERS", icebergs + 1, limits.maxIcebergOrders());
        }
        if (isBuy(order) && body.get("quantity") instanceof String quantity) {
            long bought = open.stream()
                    .filter(each -> each.placed().isBuy())
                    .mapToLong(Order::remaining)
                    .sum();
            BigDecimal owned = instrument
                    .base()
                    .step()
                    .times(account.balance(instrument.base()).total());
            BigDecimal position = new BigDecimal(quantity)
                    .add(instrument.lot().times(bought))
                    .add(owned.subtract(owned.remainder(instrument.lot().size())));
            limits.maxPosition().filter(max -> position.compareTo(max) > 0).ifPresent(max -> {
                throw BinanceError.filter("MAX_POSITION")
                        .because("The position must be at most %s, but would be %s"
                                .formatted(BinanceNumbers.decimal(max), BinanceNumbers.decimal(position)));
            });
        }
    }

    /** Fails if the legs would be worth too little with a new quantity, or have been amended too often. */
    static void checkAmend(SymbolFilters filters, Account account, List<OrderLeg> legs, BigDecimal quantity) {
        Order order = legs.getFirst().order();
        for (OrderLeg leg : legs) {
            long price = leg.price() == 0 ? leg.stopPrice() : leg.price();
            if (leg.isOpen() && price != 0) {
                filters.addValue(quantity.multiply(order.tick().times(price)));
            }
        }
        filters.checkValues();
        filters.maxAmends().ifPresent(max -> {
            if (amends(account, order) >= max) {
                throw BinanceError.of(-2038, "Filter failure: MAX_NUM_ORDER_AMENDS")
                        .because("An order can be amended at most " + max + " times");
            }
        });
    }

    /** Each amend leaves a new quantity. The moves of a trailing stop do not. */
    private static long amends(Account account, Order order) {
        return account.newestEvents(OrderLegs.MAX_READ).reversed().stream()
                .takeWhile(event -> event.timeMicros() >= order.createdMicros())
                .filter(event ->
                        event instanceof AccountEvent.Replaced && event.order().id() == order.id())
                .mapToLong(event -> ((AccountEvent.Replaced) event).quantity())
                .filter(quantity -> quantity != order.placed().quantity())
                .distinct()
                .count();
    }

    private static boolean isBuy(OrderTranslation.Translated order) {
        return "buy".equals(order.body().get("side"));
    }

    private static boolean hasStop(Order order) {
        return order.placed().isOco() || order.type() == OrderType.STOP || order.type() == OrderType.STOP_LIMIT;
    }

    private static long count(List<Order> orders, Predicate<Order> kind) {
        return orders.stream().filter(kind).count();
    }

    private static void checkCount(String filter, long count, int max) {
        if (max != 0 && count > max) {
            throw BinanceError.filter(filter).because("At most " + max + " such orders can be open in the symbol");
        }
    }
}
