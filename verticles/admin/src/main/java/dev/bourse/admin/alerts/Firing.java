package dev.bourse.admin.alerts;

import java.util.List;

/**
 * An alert has fired.
 *
 * @param number counts the firings of a user from 1, and jumps after a restore
 * @param id lets a receiver recognise a webhook that it gets twice
 */
record Firing(long number, String id, Alert alert, Cause cause, Delivery delivery) {
    /**
     * The event that met the condition.
     *
     * @param time microseconds since 1970
     * @param price a decimal, empty if a signal has none
     * @param signal the JSON document of a signal, empty for a price
     * @param symbols those that have entered a scan
     */
    record Cause(long time, String price, String signal, List<String> symbols) {

        Cause(long time, String price, String signal) {
            this(time, price, signal, List.of());
        }
    }

    /**
     * How far the webhook has got.
     *
     * @param dueMillis when a pending one may be sent next
     * @param result of the last attempt, for the user to read
     */
    record Delivery(Status status, int attempts, long dueMillis, String result) {}

    enum Status {
        /** The user had no webhook. */
        NONE,
        PENDING,
        DELIVERED,
        FAILED
    }

    boolean isPending() {
        return delivery.status() == Status.PENDING;
    }

    Firing with(Delivery next) {
        return new Firing(number, id, alert, cause, next);
    }
}
