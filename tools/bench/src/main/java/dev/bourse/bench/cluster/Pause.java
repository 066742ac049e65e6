package dev.bourse.bench.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Blocks the main thread of a benchmark for some time. */
final class Pause {
    private Pause() {}

    static void millis(long millis) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS)
                .join();
    }
}
