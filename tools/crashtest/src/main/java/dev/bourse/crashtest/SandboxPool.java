package dev.bourse.crashtest;

import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import io.vertx.core.Future;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * A pool of sandboxes for runs. It resets and reuses them, which is far cheaper than starting one. Safe for all
 * threads.
 */
public final class SandboxPool implements AutoCloseable {
    private final SandboxOptions options;
    private final Queue<Sandbox> all = new ConcurrentLinkedQueue<>();
    private final Queue<Sandbox> idleMoving = new ConcurrentLinkedQueue<>();
    private final Queue<Sandbox> idlePaused = new ConcurrentLinkedQueue<>();

    /** A pool that starts sandboxes when they are needed. Each trial sets their seed, and whether they are paused. */
    public SandboxPool(SandboxOptions options) {
        this.options = options;
    }

    /** Blocks while the work uses a sandbox with a fresh market. */
    <T> T lend(Trial trial, Function<Sandbox, T> work) {
        Queue<Sandbox> idle = trial.paused() ? idlePaused : idleMoving;
        Sandbox sandbox = idle.poll();
        if (sandbox == null) {
            sandbox = await(Sandbox.start(options.withSeed(trial.seed()).withPaused(trial.paused())));
            all.add(sandbox);
        }
        try {
            await(sandbox.reset(trial.seed()));
            return work.apply(sandbox);
        } finally {
            await(sandbox.market().pause());
            idle.add(sandbox);
        }
    }

    /** Waits for a sandbox, on the thread of a run. An interrupt waits too, so that nothing is left half done. */
    static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        await(Future.join(all.stream().map(Sandbox::stop).toList()));
    }
}
