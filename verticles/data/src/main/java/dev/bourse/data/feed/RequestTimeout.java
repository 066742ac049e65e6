package dev.bourse.data.feed;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;

/**
 * Times out a vendor's request. Adding symbols and seeding them extends the timeout, so the first request does not have
 * to be retried.
 */
final class RequestTimeout {
    private static final long MAX_MILLIS = 300_000;

    private boolean wasSeeding;
    private long elapsed;

    private RequestTimeout() {}

    /** Calls {@code expire}, which must complete the request, unless the request completes in time. */
    static void watch(
            FeedContext context, long millis, Future<?> request, BooleanSupplier addingSymbols, Runnable expire) {
        RequestTimeout timeout = new RequestTimeout();
        Vertx vertx = context.node().vertx();
        long timer = vertx.setPeriodic(millis, due -> {
            if (timeout.expires(
                    millis, addingSymbols.getAsBoolean() || context.intake().isSeeding())) {
                expire.run();
            }
        });
        request.onComplete(done -> vertx.cancelTimer(timer));
    }

    private boolean expires(long millis, boolean seeding) {
        boolean extended = seeding || wasSeeding;
        wasSeeding = seeding;
        elapsed += millis;
        return !extended || elapsed >= MAX_MILLIS;
    }
}
