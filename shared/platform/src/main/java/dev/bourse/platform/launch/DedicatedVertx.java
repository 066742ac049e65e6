package dev.bourse.platform.launch;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;

/** Starts a separate Vert.x for a group, so that its clients cannot slow down the partitions. */
public final class DedicatedVertx {
    private DedicatedVertx() {}

    /**
     * Starts a Vert.x with one event loop.
     *
     * @param group names the thread of the event loop, so that a profile shows whose work it does
     * @param workers number of threads for blocking work
     */
    public static Vertx start(String group, int workers) {
        return start(group, new VertxOptions().setWorkerPoolSize(workers));
    }

    /** The same without the temporary folder into which Vert.x unpacks resources, so it cannot read those as files. */
    public static Vertx startWithoutFiles(String group, int workers) {
        FileSystemOptions files =
                new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false);
        return start(group, new VertxOptions().setWorkerPoolSize(workers).setFileSystemOptions(files));
    }

    private static Vertx start(String group, VertxOptions options) {
        // Groups are deployed on the event loop of the cluster's Vert.x. A Vert.x that is created there would use that
        // event loop.
        return CompletableFuture.supplyAsync(
                        () -> create(group, options),
                        start -> Thread.ofPlatform().name("start-vertx").start(start))
                .join();
    }

    private static Vertx create(String group, VertxOptions options) {
        Vertx vertx = Vertx.vertx(options.setEventLoopPoolSize(1));
        vertx.runOnContext(now -> Thread.currentThread().setName(group + "-loop"));
        return vertx;
    }
}
