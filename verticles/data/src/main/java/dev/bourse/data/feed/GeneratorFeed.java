package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.generator.GeneratorCursor;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.files.record.FeedReport;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Generates ticks from a seed, one per instrument and period. The instruments are spread over the period. The same seed
 * gives the same ticks, whatever the number of processes and their start. If a partition has no room, the feed waits
 * and catches up later.
 */
public final class GeneratorFeed implements Feed {
    private static final long INTERVAL_MILLIS = 20;

    /** Maximum number of ticks in one turn of the event loop, which takes a few milliseconds. */
    private static final int TURN = 16_384;

    /** Step in which partitions advance, so that none is far ahead of the others while the history is generated. */
    private static final long STRIDE_MILLIS = 1_000;

    /** After a longer stop of all processes, the ticks of that time are left out. */
    private static final long MAX_CATCH_UP_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private final Map<Integer, GeneratorCursor> cursors = new TreeMap<>();
    private final Set<Integer> changed = new HashSet<>();
    private final AtomicLong generated = new AtomicLong();
    private long seed;
    private long periodMillis;
    private long historyMillis;
    private @Nullable FeedContext context;
    private long timer = -1;
    private boolean scheduled;

    @Override
    public String name() {
        return "generator";
    }

    @Override
    public void configure(Settings settings) {
        seed = settings.number("data.generator.seed", 1, Long.MIN_VALUE, Long.MAX_VALUE);
        periodMillis = settings.duration(
                        "data.generator.period", Duration.ofSeconds(1), Duration.ofMillis(1), Duration.ofHours(1))
                .toMillis();
        historyMillis = settings.duration(
                        "data.generator.history", Duration.ofSeconds(10), Duration.ZERO, Duration.ofDays(30))
                .toMillis();
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public boolean needsInstruments() {
        return true;
    }

    @Override
    public Future<Void> start(FeedContext feedContext) {
        context = feedContext;
        feedContext
                .node()
                .instruments()
                .onChange((change, universe) -> changed.add(
                        feedContext.node().partitions().of(change.instrument().id())));
        timer = feedContext.node().vertx().setPeriodic(INTERVAL_MILLIS, tick -> advance());
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        FeedContext active = started();
        long first = active.node().clock().millis() - historyMillis;
        Optional<FeedPosition> recent = after.filter(position -> position.mark("time") >= first - MAX_CATCH_UP_MILLIS);
        long begin = recent.map(position -> position.mark("time")).orElse(first);
        GeneratorCursor cursor = new GeneratorCursor(seed, periodMillis, begin);
        recent.ifPresent(position -> cursor.lastInstrument(Math.toIntExact(position.mark("instrument"))));
        cursor.instruments(instrumentsOf(partition, active.node().instruments().universe()));
        cursors.put(partition, cursor);
        return Future.succeededFuture();
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        cursors.remove(partition);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        GeneratorCursor cursor = cursors.get(partition);
        return cursor == null
                ? FeedPosition.START
                : new FeedPosition(Map.of("time", cursor.watermark(), "instrument", (long) cursor.lastInstrument()));
    }

    @Override
    public void resume() {
        advance();
    }

    @Override
    public FeedReport report() {
        long ticks = generated.get();
        return new FeedReport(ticks, ticks, ticks, Map.of(), Map.of(), List.of());
    }

    @Override
    public Future<Void> stop() {
        if (timer >= 0) {
            started().node().vertx().cancelTimer(timer);
            timer = -1;
        }
        cursors.clear();
        return Future.succeededFuture();
    }

    /** Generates the ticks up to now. Other tasks of the event loop run in between. */
    private void advance() {
        FeedContext active = started();
        followChanges(active);
        long now = active.node().clock().millis();
        long before = generated.get();
        boolean behind = true;
        while (behind && generated.get() - before < TURN) {
            behind = stride(active, now);
        }
        if (behind && !scheduled) {
            scheduled = true;
            active.context().runOnContext(next -> {
                scheduled = false;
                advance();
            });
        }
    }

    /** Advances each partition by one step. Returns true if there is more to generate and room for it. */
    private boolean stride(FeedContext active, long now) {
        boolean behind = false;
        for (Map.Entry<Integer, GeneratorCursor> entry : cursors.entrySet()) {
            GeneratorCursor cursor = entry.getValue();
            long until = Math.min(now, cursor.watermark() + STRIDE_MILLIS);
            boolean reached = cursor.advance(until, Integer.MAX_VALUE, (instrument, sequence, time, price, size) -> {
                boolean taken =
                        active.intake().offer(instrument, sequence, time, price, size, TickFlags.TRADE) != Result.FULL;
                if (taken) {
                    generated.lazySet(generated.getPlain() + 1);
                }
                return taken;
            });
            active.intake().watermark(entry.getKey(), cursor.watermark());
            behind |= reached && until < now;
        }
        return behind;
    }

    /** Updates each changed partition once, since many instruments can change together. */
    private void followChanges(FeedContext active) {
        for (int partition : changed) {
            GeneratorCursor cursor = cursors.get(partition);
            if (cursor != null) {
                cursor.instruments(
                        instrumentsOf(partition, active.node().instruments().universe()));
            }
        }
        changed.clear();
    }

    private List<Instrument> instrumentsOf(int partition, Universe universe) {
        List<Instrument> own = new ArrayList<>();
        for (Instrument instrument : universe.instruments()) {
            if (started().node().partitions().of(instrument.id()) == partition) {
                own.add(instrument);
            }
        }
        return own;
    }

    private FeedContext started() {
        FeedContext active = context;
        if (active == null) {
            throw new IllegalStateException("the generator is not started");
        }
        return active;
    }
}
