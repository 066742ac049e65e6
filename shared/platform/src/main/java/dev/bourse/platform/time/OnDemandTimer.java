package dev.bourse.platform.time;

import io.vertx.core.Context;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** A periodic timer that stops while it has nothing to do, so that an idle process stays asleep. Thread-safe. */
public final class OnDemandTimer {
    private final Context context;
    private final long millis;
    private final BooleanSupplier round;
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicBoolean woken = new AtomicBoolean();

    /**
     * A timer that does not run yet.
     *
     * @param round does the work on the context, and returns whether another round is needed
     */
    public OnDemandTimer(Context context, long millis, BooleanSupplier round) {
        this.context = context;
        this.millis = millis;
        this.round = round;
    }

    /** Asks for a round. It comes at once if the timer has stopped, and otherwise within the period. */
    public void wake() {
        woken.set(true);
        if (running.compareAndSet(false, true)) {
            try {
                context.runOnContext(now -> context.owner().setPeriodic(0, millis, this::run));
            } catch (RejectedExecutionException _) {
                // Vert.x has closed, and its work has ended with it.
            }
        }
    }

    /** A round that was asked for is followed by another one, so that no caller can make the rounds more frequent. */
    private void run(long timer) {
        boolean asked = woken.getAndSet(false);
        if (!round.getAsBoolean() && !asked) {
            context.owner().cancelTimer(timer);
            running.set(false);
            if (woken.get()) {
                wake();
            }
        }
    }
}
