package dev.bourse.gateway.call;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Ends work that is still open after a fixed time. All of it shares one timer, because a timer for each command would
 * cost as much as sending it. So a timeout can be a sixteenth late. Runs on one context.
 */
final class Timeouts {
    private static final int PARTS = 16;

    private final Vertx vertx;
    private final long partMillis;
    private final Queue<Watched> watched = new ArrayDeque<>();
    private long parts;
    private boolean running;

    private record Watched(Future<?> work, long duePart, Runnable expire) {}

    Timeouts(Vertx vertx, Duration timeout) {
        this.vertx = vertx;
        partMillis = Math.max(1, Math.ceilDiv(timeout.toMillis(), PARTS));
    }

    /** Runs {@code expire} after the timeout, unless the work has completed by then. */
    void watch(Future<?> work, Runnable expire) {
        // Work mostly ends in its order, so this keeps the queue as short as the work in flight.
        while (!watched.isEmpty() && watched.element().work().isComplete()) {
            watched.remove();
        }
        watched.add(new Watched(work, parts + PARTS + (running ? 1 : 0), expire));
        if (!running) {
            running = true;
            vertx.setTimer(partMillis, _ -> passPart());
        }
    }

    private void passPart() {
        parts++;
        while (!watched.isEmpty()
                && (watched.element().duePart() <= parts
                        || watched.element().work().isComplete())) {
            Watched oldest = watched.remove();
            if (!oldest.work().isComplete()) {
                oldest.expire().run();
            }
        }
        running = !watched.isEmpty();
        if (running) {
            vertx.setTimer(partMillis, _ -> passPart());
        }
    }
}
