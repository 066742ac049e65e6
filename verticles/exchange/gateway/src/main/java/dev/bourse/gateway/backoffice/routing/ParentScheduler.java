package dev.bourse.gateway.backoffice.routing;

import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the parent orders that are due. If a gateway dies during a step, the order is due again two seconds later. */
final class ParentScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(ParentScheduler.class);
    private static final long IDLE_MILLIS = 1_000;
    private static final long BUSY_MILLIS = 50;
    private static final long CLAIM_MICROS = 2_000_000;
    private static final int MAX_STEPS = 64;

    private final Vertx vertx;
    private final ParentStore store;
    private final ParentRunner runner;
    private final BooleanSupplier current;
    private final Clock clock;
    private final Counter failed;
    private int steps;

    /** @param current whether the gateway follows the exchange */
    ParentScheduler(
            Vertx vertx,
            ParentStore store,
            ParentRunner runner,
            BooleanSupplier current,
            Clock clock,
            Telemetry telemetry) {
        this.vertx = vertx;
        this.store = store;
        this.runner = runner;
        this.current = current;
        this.clock = clock;
        failed = telemetry.counter("routing.steps.failed", "Parent order steps that failed and were retried");
        telemetry.gauge("routing.steps.under.way", "Parent order steps in flight, at most 64", () -> steps);
    }

    /** Runs until the verticle ends. */
    void start() {
        pollAfter(IDLE_MILLIS);
    }

    private void pollAfter(long millis) {
        // Outages of the database are already logged by Tables.
        vertx.setTimer(millis, timer -> poll().otherwise(IDLE_MILLIS).onSuccess(this::pollAfter));
    }

    /** Returns the time until the next poll. */
    private Future<Long> poll() {
        return store.nextDue().compose(due -> {
            long now = clock.micros();
            if (due.isEmpty() || !current.getAsBoolean()) {
                return Future.succeededFuture(IDLE_MILLIS);
            }
            if (due.getAsLong() > now) {
                return Future.succeededFuture(
                        Math.clamp((due.getAsLong() - now) / 1_000 + 1, BUSY_MILLIS, IDLE_MILLIS / 4));
            }
            return store.claim(now, now + CLAIM_MICROS, MAX_STEPS - steps)
                    .onSuccess(orders -> orders.forEach(this::step))
                    .map(BUSY_MILLIS);
        });
    }

    private void step(ParentStore.Stored order) {
        steps++;
        Future.succeededFuture(order)
                .compose(runner::step)
                .onComplete(done -> steps--)
                .onFailure(failure -> {
                    failed.increment();
                    if (!(failure instanceof Problem)) {
                        LOG.warn("a step of parent order {} failed, retrying", order.id(), failure);
                    }
                });
    }
}
