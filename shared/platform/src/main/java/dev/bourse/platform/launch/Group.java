package dev.bourse.platform.launch;

import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * A verticle group: a component that a process can run, such as {@code data}, {@code state} or {@code web}.
 * Implementations need a public no-argument constructor.
 */
public interface Group {
    /** The group's name in the cluster, in settings and in metrics. */
    String name();

    /**
     * Checks that this build can use the group's files, without changing them. Called once, before {@link #prepare}, so
     * the settings do not yet include the shared configuration. Blocks.
     *
     * @throws dev.bourse.market.snapshot.VersionException if the files have an unsupported data version
     */
    default void checkData(Settings settings) {}

    /**
     * Starts anything that must be running before settings can be read, such as the Redis server that stores them.
     * Called once, before the first {@link #check}.
     *
     * @throws StartFailure if the process cannot start
     */
    default void prepare(Settings settings) {}

    /**
     * Reads every setting that {@link #deploy} uses, so that all invalid values are reported before startup. A key that
     * no group reads is an error. Called again before each change to the shared configuration, on another thread.
     */
    void check(Settings settings);

    /**
     * Starts the group's verticles. The process is up when the futures of all its groups have succeeded. The user sees
     * the message of a {@link StartFailure} as one line.
     */
    Future<?> deploy(Node node, Settings settings);

    /** Reports progress during a slow {@link #deploy}. Thread-safe. */
    default Optional<StartStep> startStep() {
        return Optional.empty();
    }

    /** A line to print once the process is up, such as the web UI's address. */
    default Optional<String> announcement() {
        return Optional.empty();
    }

    /**
     * Called before the process releases its partitions and closes Vert.x, for work that verticles cannot do in their
     * stop method.
     */
    default Future<?> stop() {
        return Future.succeededFuture();
    }

    /** Stops whatever {@link #prepare} started. Called last, even if startup failed. Blocks. */
    default void release() {}
}
