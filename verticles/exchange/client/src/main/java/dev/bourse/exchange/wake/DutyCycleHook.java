package dev.bourse.exchange.wake;

import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Adds a step to each round of an Aeron thread. It is an idle strategy, because that is the only hook in Aeron's loops.
 *
 * @param step receives the amount of work in the round, and returns it together with its own
 * @param wakeups is notified when the thread waits for another one in the middle of a round
 */
public record DutyCycleHook(IntUnaryOperator step, IdleStrategy pauses, Wakeups wakeups) implements IdleStrategy {

    @Override
    public void idle(int work) {
        pauses.idle(step.applyAsInt(work));
    }

    @Override
    public void idle() {
        wakeups.pollForAWhile();
        idle(0);
    }

    @Override
    public void reset() {
        pauses.reset();
    }
}
