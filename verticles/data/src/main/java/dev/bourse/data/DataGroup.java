package dev.bourse.data;

import dev.bourse.data.DataOptions.BatchOptions;
import dev.bourse.data.feed.ConfiguredFeeds;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.Feeds;
import dev.bourse.data.silence.Silence;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.LogFolder;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data group. It reads ticks from feeds and sends them in batches to the state group. */
public final class DataGroup implements Group {
    static final String NAME = "data";

    private final Function<Settings, Optional<Feed>> own;
    private final Future<?> recording;
    private final BatchOptions batches;
    private volatile @Nullable DataVerticle running;

    /** Uses the feeds that {@link java.util.ServiceLoader} finds. */
    public DataGroup() {
        this(settings -> Optional.empty());
    }

    /**
     * Adds a feed of this process. It replaces the installed feed of the same name, and is the default if
     * {@code data.feed} is not set.
     *
     * @param own creates the feed from the settings, empty to use the installed feeds only
     */
    public DataGroup(Function<Settings, Optional<Feed>> own) {
        this(own, Future.succeededFuture());
    }

    /**
     * As {@link #DataGroup(Function)}, in a process that records the ticks.
     *
     * @param recording completes when ticks are recorded. Feeds start only then, except the logged feed of the exchange
     */
    public DataGroup(Function<Settings, Optional<Feed>> own, Future<?> recording) {
        this(own, recording, BatchOptions.DEFAULT);
    }

    /** As {@link #DataGroup(Function, Future)}, for tests that must reach the limits of the batches. */
    public DataGroup(Function<Settings, Optional<Feed>> own, Future<?> recording, BatchOptions batches) {
        this.own = own;
        this.recording = recording;
        this.batches = batches;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void check(Settings settings) {
        CalendarOptions.from(settings);
        DataOptions.from(settings, own.apply(settings));
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        DataOptions options = DataOptions.from(settings, own.apply(settings)).with(batches);
        DataVerticle verticle = new DataVerticle(node, options);
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        node.telemetry()
                .gauge(
                        "data.market.open",
                        "1 while the calendar is in continuous trading",
                        () -> Silence.isOpen(calendar, node.clock().millis()) ? 1 : 0);
        LogFolder folder = new LogFolder(node.vertx(), node.maps(), settings);
        boolean ofExchange = options.feeds().stream().map(Feed::name).anyMatch(Feeds.EXCHANGE::equals);
        Future<?> ready = (ofExchange && node.logs().ticks().keeps()) || recording.succeeded()
                ? Future.succeededFuture()
                : Future.fromCompletionStage(
                        recording.toCompletionStage(), node.vertx().getOrCreateContext());
        return ready.compose(now -> folder.require(Feeds.SETTING, Feeds.source(options.feeds())))
                .compose(now -> node.vertx().deployVerticle(verticle))
                .onSuccess(deployed -> {
                    running = verticle;
                    settings.follow(DataOptions::instruments, verticle::changeInstruments);
                    settings.live().follow("data.", next -> ConfiguredFeeds.from(next, own.apply(next)), next -> {
                        folder.change(Feeds.SETTING, Feeds.source(next.feeds()));
                        verticle.changeFeeds(next);
                    });
                });
    }

    @Override
    public Optional<String> announcement() {
        return Optional.ofNullable(running)
                .map(verticle -> Stream.concat(
                                verticle.universeWarnings().stream(),
                                verticle.feedProblem().map(problem -> "A feed is failing: " + problem).stream())
                        .collect(Collectors.joining(System.lineSeparator())))
                .filter(lines -> !lines.isEmpty());
    }
}
