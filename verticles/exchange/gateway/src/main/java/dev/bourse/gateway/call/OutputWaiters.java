package dev.bourse.gateway.call;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Callers that wait for outputs. Those of one output continue in the order of their arrival, so that several changes of
 * an order end with the last one. Not thread-safe.
 */
final class OutputWaiters {
    private final PriorityQueue<Waiter> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::number).thenComparingLong(Waiter::arrival));
    private long arrivals;

    record Waiter(long number, long arrival, Runnable reached) {}

    Waiter add(long number, Runnable reached) {
        Waiter waiter = new Waiter(number, arrivals++, reached);
        waiting.add(waiter);
        return waiter;
    }

    void remove(Waiter waiter) {
        waiting.remove(waiter);
    }

    int size() {
        return waiting.size();
    }

    boolean hasAnyUpTo(long number) {
        return !waiting.isEmpty() && waiting.peek().number() <= number;
    }

    /** Continues all callers up to an output, including those that arrive meanwhile. */
    void wake(long number) {
        while (hasAnyUpTo(number)) {
            waiting.remove().reached().run();
        }
    }
}
