package dev.bourse.exchange.output;

import dev.bourse.exchange.wake.Sleeper;
import dev.bourse.exchange.wake.SleepingAgent;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/**
 * The monotonic time, the random numbers and the threads of a client of the exchange. Clients take them from here only,
 * so that a simulation can run many clients in one thread and repeat the run.
 */
public interface ClientRuntime {
    /** The machine's own clock, random numbers and threads. Thread-safe. */
    ClientRuntime SYSTEM = new ClientRuntime() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public RandomGenerator random() {
            return ThreadLocalRandom.current();
        }

        @Override
        public void runOnce(String name, Runnable task) {
            Thread.ofPlatform().daemon().name(name).start(task);
        }

        @Override
        public Runnable repeat(Agent agent, Duration maxPause, ErrorHandler errors) {
            Sleeper idle = new Sleeper(
                    Sleeper.backOff(maxPause.toNanos()),
                    agent instanceof SleepingAgent sleeping ? sleeping::sleepNanos : () -> 0);
            if (agent instanceof SleepingAgent sleeping) {
                sleeping.wakeWith(idle::wake);
            }
            AgentRunner runner = new AgentRunner(idle, errors, null, agent);
            AgentRunner.startOnThread(runner);
            return () -> {
                idle.stayAwake();
                runner.close();
            };
        }
    };

    /** Returns a time in nanoseconds that never goes back. Only differences have a meaning. */
    long nanoTime();

    /** Returns random numbers, which need not be secret. */
    RandomGenerator random();

    /** Runs a task on a thread of its own. */
    void runOnce(String name, Runnable task);

    /**
     * Runs an agent on its own thread, which pauses while the agent is idle. The pauses of a {@link SleepingAgent} can
     * be longer than the maximum.
     *
     * @return stops the agent, and waits until it has closed
     */
    Runnable repeat(Agent agent, Duration maxPause, ErrorHandler errors);
}
