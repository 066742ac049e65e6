package dev.bourse.exchange.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Firms in the simplest form. It keeps no sums, and adds up all customers and orders for each check. */
final class BrokerModel {
    /** 0 means no limit. */
    record Caps(int openOrders, int rate, long lots, long value, long position, long dayLots) {
        static final Caps NONE = new Caps(0, 0, 0, 0, 0, 0);
    }

    static final class Customer {
        final int id;
        final int firm;
        long shares;
        long money;
        long traded;
        /** Lots from the own firm's block account, which the firm has counted already. */
        long allocated;

        int ordersInSecond;

        Customer(int id, int firm) {
            this.id = id;
            this.firm = firm;
        }
    }

    record Resting(Customer owner, boolean buy, long price, long open, long filled) {}

    final Map<Integer, Customer> customers = new LinkedHashMap<>();
    final Map<Integer, Caps> caps = new HashMap<>();
    final Map<Long, Resting> orders = new LinkedHashMap<>();

    Customer customer(int id) {
        return Objects.requireNonNull(customers.get(id));
    }

    /** The limits that a new or changed order would break. */
    Set<String> broken(Resting order, long moreLots, boolean isNew) {
        Set<String> broken = new HashSet<>();
        for (int number : List.of(order.owner.id, order.owner.firm)) {
            Caps max = caps.getOrDefault(number, Caps.NONE);
            long lots = order.open + order.filled;
            check(broken, number, "MAX_ORDER_QUANTITY", lots, max.lots);
            check(broken, number, "MAX_ORDER_VALUE", lots * order.price, max.value);
            check(broken, number, "MAX_OPEN_ORDERS", isNew ? sumOfOrders(number, open -> 1) + 1 : 0, max.openOrders);
            check(broken, number, "ORDER_RATE", sum(number, customer -> customer.ordersInSecond) + 1, max.rate);
            if (moreLots > 0) {
                broken.addAll(brokenBy(number, order.buy, moreLots));
            }
        }
        return broken;
    }

    /** The limits of a customer or a firm that further lots would break. */
    Set<String> brokenBy(int number, boolean buy, long lots) {
        Set<String> broken = new HashSet<>();
        Caps max = caps.getOrDefault(number, Caps.NONE);
        check(broken, number, "MAX_POSITION", buy ? position(number) + lots : 0, max.position);
        check(broken, number, "MAX_DAY_VOLUME", volume(number) + lots, max.dayLots);
        return broken;
    }

    long position(int number) {
        return sum(number, customer -> customer.shares) + sumOfOrders(number, order -> order.buy ? order.open : 0);
    }

    long volume(int number) {
        return sum(number, customer -> customer.traded + (customer.id == number ? customer.allocated : 0))
                + sumOfOrders(number, Resting::open);
    }

    long sum(int number, ToLongFunction<Customer> value) {
        if (customers.containsKey(number)) {
            return value.applyAsLong(customer(number));
        }
        long sum = 0;
        for (Customer customer : customers.values()) {
            sum += customer.firm == number ? value.applyAsLong(customer) : 0;
        }
        return sum;
    }

    long sumOfOrders(int number, ToLongFunction<Resting> value) {
        return orders.values().stream()
                .filter(order -> order.owner.id == number || order.owner.firm == number)
                .mapToLong(value)
                .sum();
    }

    private void check(Set<String> broken, int number, String reason, long value, long max) {
        if (max != 0 && value > max) {
            broken.add(customers.containsKey(number) ? reason : "FIRM_" + reason);
        }
    }
}
