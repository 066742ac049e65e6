package dev.bourse.data;

import dev.bourse.data.batch.OverflowPolicy;
import dev.bourse.data.feed.ConfiguredFeeds;
import dev.bourse.data.feed.Feed;
import dev.bourse.platform.config.LatenessOptions;
import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Options of the data group.
 *
 * @param configured the feeds
 * @param instruments the instruments to add
 * @param batches limits of the batches
 * @param whenFull what live feeds do if a partition has no room. Files, the exchange and the generator always wait
 * @param lateness how late a trade may be before its vendor is notified
 * @param rejects options of the file of rejected records
 */
public record DataOptions(
        ConfiguredFeeds configured,
        InstrumentOptions instruments,
        BatchOptions batches,
        OverflowPolicy whenFull,
        Duration lateness,
        RejectionOptions rejects) {

    /**
     * The instruments to add.
     *
     * @param universe file of instruments
     * @param generated number of instruments to generate if the generator runs without a universe file
     * @param addUnknown whether unknown symbols are added as instruments
     * @param max number of instruments from which feeds add no further ones
     */
    record InstrumentOptions(Optional<Path> universe, int generated, boolean addUnknown, int max) {}

    /**
     * Limits of the batches.
     *
     * @param ticks maximum number of ticks in a batch, without a replay log
     * @param loggedTicks maximum number of ticks in a batch, with a replay log. The same number can wait during an
     *     append
     * @param window maximum number of unacknowledged batches of a partition
     */
    public record BatchOptions(int ticks, int loggedTicks, int window) {
        /** The limits outside of tests. */
        public static final BatchOptions DEFAULT = new BatchOptions(1_024, 2_048, 64);
    }

    /** Reads {@code data.*}. Faults are reported to the settings. */
    public static DataOptions from(Settings settings) {
        return from(settings, Optional.empty());
    }

    /** As {@link #from(Settings)}, with an optional feed of this process, see {@link DataGroup}. */
    static DataOptions from(Settings settings, Optional<Feed> own) {
        return new DataOptions(
                ConfiguredFeeds.from(settings, own),
                instruments(settings),
                BatchOptions.DEFAULT,
                settings.choice("data.when-full", OverflowPolicy.BLOCK),
                LatenessOptions.from(settings).lateness(),
                RejectionOptions.from(settings));
    }

    /** The configured feeds, not yet started. */
    List<Feed> feeds() {
        return configured.feeds();
    }

    /** The same options with these feeds only. */
    DataOptions with(List<Feed> running) {
        return with(new ConfiguredFeeds(running, configured.settings()));
    }

    /** The same options with other feeds. */
    DataOptions with(ConfiguredFeeds others) {
        return new DataOptions(others, instruments, batches, whenFull, lateness, rejects);
    }

    /** The same options with other instruments. */
    DataOptions with(InstrumentOptions others) {
        return new DataOptions(configured, others, batches, whenFull, lateness, rejects);
    }

    /** The same options with other limits of the batches. */
    DataOptions with(BatchOptions others) {
        return new DataOptions(configured, instruments, others, whenFull, lateness, rejects);
    }

    /** Reads the options of the instruments. */
    static InstrumentOptions instruments(Settings settings) {
        Optional<Path> universe = settings.readableFile("data.universe");
        UnknownSymbols unknown = settings.choice("data.unknown-symbols", UnknownSymbols.AUTOMATIC);
        return new InstrumentOptions(
                universe,
                settings.integer("data.instruments", 5_000, 1, 400_000),
                unknown == UnknownSymbols.ADD || (unknown == UnknownSymbols.AUTOMATIC && universe.isEmpty()),
                settings.integer("data.most-instruments", 100_000, 1, 1_000_000));
    }
}
