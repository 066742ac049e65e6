package dev.bourse.platform.launch;

import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * A part of Bourse that a process can run, such as {@code data}, {@code state} or {@code web}. Implementations need a
 * public constructor without arguments.
 */
public interface Group {
    /** The group's name in the cluster, in settings and in metrics. */
    String name();

    /**
     * Checks that this build can use the group's files, and changes nothing. Called once, before {@link #prepare}, so
     * the settings lack the shared configuration. Blocks.
     *
     * @throws dev.bourse.market.snapshot.VersionException if it cannot
     */
    default void checkData(Settings settings) {}

    /**
     * Starts what the settings of all groups depend on, such as the server that has them. Called once, before the first
     * {@link #check}.
     *
     * @throws StartFailure if the process cannot start
     */
    default void prepare(Settings settings) {}

    /**
     * Reads all options of {@link #deploy}, so that all faults are found before the start. Keys that no group reads are
     * faults. Called again before each change of the shared configuration, on another thread.
     */
    void check(Settings settings);

    /**
     * Starts the group's verticles. The process is up when the futures of all its groups have succeeded. The user sees
     * the message of a {@link StartFailure} as one line.
     */
    Future<?> deploy(Node node, Settings settings);

    /** What the group is doing while {@link #deploy} has not completed, if that takes long. Thread-safe. */
    default Optional<StartStep> startStep() {
        return Optional.empty();
    }

    /** One line for the user after the process is up, such as the address of the page. */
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

    /** Ends what {@link #prepare} has started. It is the last step of a process, also after a failed start. Blocks. */
    default void release() {}
}
