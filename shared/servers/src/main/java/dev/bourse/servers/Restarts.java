package dev.bourse.servers;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.flow.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a server again when it has died, after a pause that grows while it keeps dying. */
final class Restarts {
    private static final Logger LOG = LoggerFactory.getLogger(Restarts.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), LONGEST_PAUSE, RandomGenerator.getDefault());
    private final String name;
    private final Object lock;
    private final Supplier<ServerProcess> start;

    /**
     * @param lock is also held while the server is ended on purpose
     * @param start starts the server and returns its process
     */
    Restarts(String name, Object lock, Supplier<ServerProcess> start) {
        this.name = name;
        this.lock = lock;
        this.start = start;
    }

    /** Watches this process and its successors, until one is ended on purpose. */
    void watch(ServerProcess server) {
        long began = System.nanoTime();
        server.onExit().thenRunAsync(() -> {
            if (server.isEndedOnPurpose()) {
                return;
            }
            if (System.nanoTime() - began > LONGEST_PAUSE.toNanos()) {
                backoff.reset();
            }
            replaceLater(server, "exited with this output:" + server.lastWords());
        });
    }

    private void replaceLater(ServerProcess dead, String reason) {
        if (!dead.isEndedOnPurpose()) {
            long millis = backoff.nextMillis();
            LOG.warn("restarting {} in {} ms, because it {}", name, millis, reason);
            CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS).execute(() -> replace(dead));
        }
    }

    private void replace(ServerProcess dead) {
        synchronized (lock) {
            try {
                if (!dead.isEndedOnPurpose()) {
                    watch(start.get());
                }
            } catch (StartFailure failure) {
                replaceLater(dead, "did not start: " + failure.getMessage());
            }
        }
    }
}
