package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.output.ClientRuntime;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;

/** Threads that are events of a process. The seed decides when each of them gets its next turn. */
record VirtualRuntime(World world, SimulatedProcess process) implements ClientRuntime {
    /** Far longer than in production, since empty polls would be most of the work of a run. */
    private static final long MAX_PAUSE_MILLIS = 150;

    private static final long MIN_PAUSE_MILLIS = 8;

    @Override
    public long nanoTime() {
        return world.now();
    }

    @Override
    public RandomGenerator random() {
        return world.random();
    }

    @Override
    public void runOnce(String name, Runnable task) {
        process.after(world.millis(0, MAX_PAUSE_MILLIS), task);
    }

    @Override
    public Runnable repeat(Agent agent, Duration maxPause, ErrorHandler errors) {
        Turns turns = new Turns(agent);
        process.after(world.millis(0, MIN_PAUSE_MILLIS), turns);
        return turns::stop;
    }

    private final class Turns implements Runnable {
        private final Agent agent;
        private long pauseMillis = MIN_PAUSE_MILLIS;
        private boolean stopped;

        Turns(Agent agent) {
            this.agent = agent;
        }

        @Override
        public void run() {
            if (stopped) {
                return;
            }
            try {
                pauseMillis = agent.doWork() > 0 ? MIN_PAUSE_MILLIS : Math.min(MAX_PAUSE_MILLIS, 4 * pauseMillis);
            } catch (Exception unexpected) {
                throw new AssertionError(agent.roleName() + " has thrown " + unexpected, unexpected);
            }
            process.after(world.millis(0, pauseMillis), this);
        }

        void stop() {
            if (!stopped) {
                stopped = true;
                agent.onClose();
            }
        }
    }
}
