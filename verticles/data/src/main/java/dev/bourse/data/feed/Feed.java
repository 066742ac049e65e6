package dev.bourse.data.feed;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.files.record.FeedReport;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * A source of ticks. To add a feed, implement this interface with a public no-argument constructor and list the class
 * in {@code META-INF/services/dev.bourse.data.feed.Feed}.
 *
 * <p>The lifecycle is {@link #configure}, {@link #start}, then {@link #acquire} and {@link #release} for each
 * partition, and finally {@link #stop}. All methods except {@link #report} and {@link #failure} are called on the data
 * verticle's context.
 */
public interface Feed {
    /** Name of the feed in {@code data.feed}, metrics and logs. */
    String name();

    /** Reads and validates the {@code data.NAME.*} settings. It may be called again, and must not open resources. */
    void configure(Settings settings);

    /**
     * Whether the feed can pause under backpressure without losing ticks or failing requests. If so, its ticks are
     * never dropped or merged.
     */
    default boolean waits() {
        return false;
    }

    /** Whether vendors deliver the records. Such feeds share one watermark. */
    default boolean isForVendors() {
        return false;
    }

    /** Whether the history group seeds this feed's instruments before their first tick. */
    default boolean continuesHistory() {
        return !needsInstruments();
    }

    /** Whether the feed may start in the past, so that its warm-up must end at its first tick. */
    default boolean replays() {
        return false;
    }

    /** Whether the feed relies on existing instruments instead of defining symbols itself. */
    default boolean needsInstruments() {
        return false;
    }

    /**
     * Opens files or ports. Fails with {@link dev.bourse.platform.config.StartFailure} for problems that the user must
     * fix. The feed must not send ticks until it has acquired a partition.
     */
    Future<Void> start(FeedContext context);

    /**
     * Starts sending ticks for a partition.
     *
     * @param after the previous owner's position, or empty if there was none. Do not resend ticks up to this position
     */
    Future<Void> acquire(int partition, Optional<FeedPosition> after);

    /** Stops sending ticks for a partition, and returns the position from which the next owner resumes. */
    Future<FeedPosition> release(int partition);

    /**
     * The source position after the last tick offered for this partition, excluding an offer that is still in progress.
     */
    FeedPosition position(int partition);

    /**
     * Confirms that the partition's ticks up to this position have been logged, or sent if there is no log. Called in
     * position order while this process owns the partition.
     */
    default void logged(int partition, FeedPosition upTo) {}

    /**
     * Called once this process has stopped sending for a released partition. Ticks that were accepted but not confirmed
     * through {@link #logged} must be resent.
     */
    default void afterRelease(int partition) {}

    /** Called when a full partition has capacity again. Retry the ticks that were not accepted. */
    void resume();

    /** Counts of the records read so far. Must be thread-safe. */
    FeedReport report();

    /** The reason why the feed has stopped, for health checks, or empty if it is healthy. Must be thread-safe. */
    default Optional<String> failure() {
        return Optional.empty();
    }

    /** Closes files and ports. */
    Future<Void> stop();
}
