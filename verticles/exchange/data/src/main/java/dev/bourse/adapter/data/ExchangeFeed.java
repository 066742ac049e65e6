package dev.bourse.adapter.data;

import dev.bourse.adapter.data.trade.ExchangeTick;
import dev.bourse.adapter.data.trade.ExchangeTrades;
import dev.bourse.adapter.data.trade.OutputCounters;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.FeedContext;
import dev.bourse.data.feed.Feeds;
import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.ExchangeListing;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the trades of the exchange from its numbered outputs. A position is the number of an output. Each data process
 * reads all outputs once and uses the trades of its own partitions. If a new partition is behind the others, reading
 * goes back, and the others skip what they already have. If a partition has no room, the feed waits without an effect
 * on the exchange.
 */
public final class ExchangeFeed implements Feed {
    /** Name in {@code data.feed}. */
    public static final String NAME = Feeds.EXCHANGE;

    /** Time to wait for further partitions, so that the reader rewinds only once for all of them. */
    private static final long GATHER_MILLIS = 100;

    private static final int MAX_GATHERINGS = 10;

    private static final int TURN = 16_384;

    private final Function<Settings, FollowedOutputs.Source> sources;

    private final Map<Integer, Progress> partitions = new HashMap<>();
    /** Partitions that wait for the reader to rewind to their position. */
    private final Map<Integer, Progress> joining = new HashMap<>();

    private FollowedOutputs.Source source = from -> {
        throw new IllegalStateException("the exchange feed is not configured");
    };
    private long historyMillis;
    private RegularHours hours = new RegularHours(TradingCalendar.of(TradingCalendar.CONTINUOUS));
    private boolean skipsOldTrades = true;
    private boolean continuesHistory;
    private @Nullable FeedContext context;
    private volatile @Nullable ExchangeOutputReader reading;
    private volatile @Nullable OutputCounters counters;
    private ExchangeOutputReader.@Nullable Block block;
    private int index;
    /** The last output processed for all partitions, except the waiting ones. */
    private long number;
    /** The timelines of the exchange as far as they are known, at least up to that output. */
    private Timelines timelines = Timelines.NONE;

    /**
     * The position at which a partition was acquired.
     *
     * @param position last output processed here or by the previous owner
     * @param since time in milliseconds before which trades are skipped
     */
    private record Progress(ExchangePosition position, long since) {
        long output() {
            return position.output();
        }

        Progress reaching(ExchangePosition other) {
            return new Progress(position.orLater(other), since);
        }

        Progress on(Timelines exchange) {
            return new Progress(position.on(exchange), since);
        }
    }

    /** Reads from the exchange in the settings. */
    public ExchangeFeed() {
        this(settings -> ConnectedOutputs.of(settings, "data"));
    }

    /** @param sources creates the connection to the exchange from the settings, used on a thread that may block */
    public ExchangeFeed(Function<Settings, FollowedOutputs.Source> sources) {
        this.sources = sources;
    }

    /** Reads a simulated market, whose stocks are seeded with its invented history. */
    public static ExchangeFeed ofSimulation(FollowedOutputs.Source outputs) {
        ExchangeFeed feed = new ExchangeFeed(settings -> outputs);
        feed.continuesHistory = true;
        return feed;
    }

    /** Reads trades of any age, for an exchange whose time is not that of this machine. */
    public static ExchangeFeed ofAllTrades(FollowedOutputs.Source outputs) {
        ExchangeFeed feed = new ExchangeFeed(settings -> outputs);
        feed.skipsOldTrades = false;
        return feed;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void configure(Settings settings) {
        source = sources.apply(settings);
        hours = new RegularHours(CalendarOptions.from(settings).calendar());
        historyMillis = settings.duration(
                        "data.exchange.history", Duration.ofHours(1), Duration.ZERO, Duration.ofDays(3_650))
                .toMillis();
    }

    @Override
    public boolean continuesHistory() {
        return continuesHistory;
    }

    @Override
    public boolean replays() {
        return true;
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        context = feedContext;
        Map<Integer, Integer> assets = feedContext.node().maps().blocking(MapType.ASSETS);
        Map<Integer, ExchangeListing> listed = feedContext.node().maps().blocking(MapType.LISTINGS);
        OutputCounters outputs = new OutputCounters(new RecordCounters(feedContext.rejections()));
        counters = outputs;
        ExchangeOutputReader reader = new ExchangeOutputReader(
                source,
                () -> new ExchangeTrades(feedContext.instruments(), assets, listed, outputs),
                feedContext.node().clock(),
                () -> feedContext.context().runOnContext(ready -> pump()));
        reading = reader;
        feedContext
                .node()
                .telemetry()
                .gauge(
                        "feed.exchange.missed",
                        "Exchange outputs deleted before the feed could read them",
                        reader::missed);
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        FeedContext active = started();
        ExchangePosition position = after.map(ExchangePosition::of).orElse(ExchangePosition.START);
        long since = position.output() > 0 || !skipsOldTrades
                ? 0
                : active.node().clock().millis() - historyMillis;
        if (joining.isEmpty()) {
            gather(active, 0, 1);
        }
        joining.put(partition, new Progress(position, since));
        return Future.succeededFuture();
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        partitions.remove(partition);
        joining.remove(partition);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        Progress progress = partitions.get(partition);
        Progress waiting = joining.get(partition);
        Progress reached = progress != null ? progress.reaching(new ExchangePosition(number, timelines)) : waiting;
        return reached == null ? FeedPosition.START : reached.position().stored();
    }

    @Override
    public void resume() {
        pump();
    }

    @Override
    public FeedReport report() {
        OutputCounters outputs = counters;
        return outputs == null ? new FeedReport(0, 0, 0, Map.of(), Map.of(), List.of()) : outputs.report();
    }

    @Override
    public Optional<String> failure() {
        ExchangeOutputReader reader = reading;
        return reader == null ? Optional.empty() : reader.problem();
    }

    @Override
    public Future<Void> stop() {
        partitions.clear();
        joining.clear();
        ExchangeOutputReader reader = reading;
        if (reader == null) {
            return Future.succeededFuture();
        }
        return started()
                .node()
                .vertx()
                .executeBlocking(() -> {
                    reader.close();
                    return true;
                })
                .mapEmpty();
    }

    private void gather(FeedContext active, int before, int times) {
        active.node().vertx().setTimer(GATHER_MILLIS, timer -> {
            if (joining.size() > before && times < MAX_GATHERINGS) {
                gather(active, joining.size(), times + 1);
            } else {
                join();
            }
        });
    }

    /** Starts the waiting partitions. Rewinds if the reader is already past one of their positions. */
    private void join() {
        ExchangeOutputReader reader = reading;
        if (reader == null || joining.isEmpty()) {
            return;
        }
        joining.replaceAll((partition, progress) -> progress.on(timelines));
        ExchangePosition lowest = lowest(joining);
        if (partitions.isEmpty() || lowest.output() < number) {
            noteProgress();
            seek(reader, lowest);
        }
        joining.forEach((partition, progress) -> partitions.put(partition, progress.on(timelines)));
        joining.clear();
        pump();
    }

    private static ExchangePosition lowest(Map<Integer, Progress> of) {
        return of.values().stream()
                .map(Progress::position)
                .min(Comparator.comparingLong(ExchangePosition::output))
                .orElseThrow();
    }

    private void noteProgress() {
        partitions.replaceAll((partition, progress) -> progress.reaching(new ExchangePosition(number, timelines)));
    }

    private void seek(ExchangeOutputReader reader, ExchangePosition after) {
        block = null;
        number = after.output();
        timelines = after.timelines();
        reader.seek(after);
    }

    /**
     * Learns the timelines of the exchange. Partitions whose last outputs a restore has abandoned go back to the fork,
     * since the same numbers now stand for other trades.
     */
    private void follow(ExchangeOutputReader reader, Timelines exchange) {
        noteProgress();
        Map<Integer, Progress> before = Map.copyOf(partitions);
        partitions.replaceAll((partition, progress) -> progress.on(exchange));
        if (!partitions.equals(before)) {
            seek(reader, lowest(partitions));
        } else {
            number = new ExchangePosition(number, timelines).on(exchange).output();
            // A reader that has rewound may know fewer timelines.
            timelines = exchange.locate(timelines, number) instanceof Timelines.Later ? timelines : exchange;
        }
    }

    /**
     * Offers ticks until there are none or no room. After {@code TURN} steps, other tasks of the event loop run first.
     */
    private void pump() {
        ExchangeOutputReader reader = reading;
        FeedContext active = context;
        if (reader == null || active == null) {
            return;
        }
        for (int left = TURN; left > 0; left--) {
            ExchangeOutputReader.Block current = current(reader);
            if (current == null) {
                return;
            }
            if (index == current.ticks().size()) {
                finish(active, current);
            } else if (!step(active, current.ticks())) {
                return;
            }
        }
        active.context().runOnContext(next -> pump());
    }

    private ExchangeOutputReader.@Nullable Block current(ExchangeOutputReader reader) {
        ExchangeOutputReader.Block open = block;
        if (open == null) {
            open = reader.poll();
            block = open;
            index = 0;
            if (open != null && !open.timelines().equals(timelines)) {
                follow(reader, open.timelines());
            }
        }
        return block;
    }

    private void finish(FeedContext active, ExchangeOutputReader.Block done) {
        number = Math.max(number, done.number());
        partitions.keySet().forEach(partition -> active.intake().watermark(partition, done.time()));
        block = null;
    }

    /** Offers one tick, unless its output was processed before. Returns false if there is no room. */
    private boolean step(FeedContext active, List<ExchangeTick> ticks) {
        ExchangeTick tick = ticks.get(index);
        Progress progress = partitions.get(active.node().partitions().of(tick.instrument()));
        if (progress != null
                && tick.output() > Math.max(number, progress.output())
                && tick.time() >= progress.since()) {
            // The exchange has no extended hours. It trades after the bell in its closing auction, or on an extended
            // day.
            int flags = tick.flags() | (hours.contains(tick.time(), 0) ? 0 : TickFlags.REGULAR_HOURS);
            Result result = active.intake().offer(tick.instrument(), 1, tick.time(), tick.price(), tick.size(), flags);
            if (result == Result.FULL) {
                return false;
            }
        }
        index++;
        if (index == ticks.size() || ticks.get(index).output() != tick.output()) {
            number = Math.max(number, tick.output());
        }
        return true;
    }

    private FeedContext started() {
        FeedContext active = context;
        if (active == null) {
            throw new IllegalStateException("the exchange feed is not started");
        }
        return active;
    }
}
