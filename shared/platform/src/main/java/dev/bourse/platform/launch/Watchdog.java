package dev.bourse.platform.launch;

import dev.bourse.platform.telemetry.Health;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * Ends a process that is not live. Kubernetes would do that too, but systemd, a container engine and a person at a
 * terminal only see that it runs. Not thread-safe.
 */
final class Watchdog {
    /** Checks run once a second. Several must fail, because a process may briefly fail them during a clean shutdown. */
    static final int FAILED_CHECKS = 10;

    private final Health health;
    private final Consumer<String> end;
    private int failed;

    Watchdog(Health health, Consumer<String> end) {
        this.health = health;
        this.end = end;
    }

    /** Starts to check on a thread of its own, on which {@code end} receives the reasons once. Returns its stop. */
    static Runnable start(Health health, Consumer<String> end) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("watchdog").daemon().factory());
        thread.scheduleWithFixedDelay(new Watchdog(health, end)::check, 1, 1, TimeUnit.SECONDS);
        Runtime.getRuntime().addShutdownHook(new Thread(thread::shutdown));
        return thread::shutdown;
    }

    /** Logs every thread that dies of an uncaught exception. */
    static void watchThreads(Health health) {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> onDeath(health, thread.getName(), failure));
    }

    /**
     * Only an {@code Error} makes the process not live. Bourse's loops continue after an exception, and pools replace
     * their threads.
     */
    static void onDeath(Health health, String thread, Throwable failure) {
        LoggerFactory.getLogger(Watchdog.class).error("the thread {} terminated", thread, failure);
        if (failure instanceof Error) {
            health.live("threads", () -> Health.Status.down(thread + " terminated with " + failure));
        }
    }

    void check() {
        String reasons = health.liveness().entrySet().stream()
                .filter(check -> !check.getValue().up())
                .map(check -> check.getKey() + ": " + check.getValue().reason())
                .collect(Collectors.joining("; "));
        failed = reasons.isEmpty() ? 0 : failed + 1;
        if (failed == FAILED_CHECKS) {
            end.accept(reasons);
        }
    }
}
