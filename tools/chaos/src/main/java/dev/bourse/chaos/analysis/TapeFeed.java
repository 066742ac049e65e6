package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.World;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.FeedContext;
import dev.bourse.data.feed.TickIntake;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.files.record.FeedReport;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A vendor that sends a tape. Like a real one, it forgets the ticks that were acknowledged to it. */
final class TapeFeed implements Feed {
    static final String NAME = "tape";
    static final String MARK = "tick";

    private static final long INTERVAL_MILLIS = 100;

    private final World world;
    private final TickScript tape;
    private final Oracle oracle;
    private final Map<Integer, Integer> positions = new TreeMap<>();
    private @Nullable FeedContext context;
    private boolean waiting;

    TapeFeed(World world, TickScript tape, Oracle oracle) {
        this.world = world;
        this.tape = tape;
        this.oracle = oracle;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void configure(Settings settings) {
        // It has no settings.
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
    public Future<Void> start(FeedContext started) {
        context = started;
        return Future.succeededFuture();
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        // Opening a source can take longer than the data group holds back its first batch.
        long millis = world.chance(0.2) ? world.random().nextLong(1, 2_500) : 1;
        return started().node().vertx().timer(millis).onSuccess(opened -> {
            positions.put(partition, (int) after.orElse(FeedPosition.START).mark(MARK));
            later();
        });
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        FeedPosition position = position(partition);
        positions.remove(partition);
        return Future.succeededFuture(position);
    }

    @Override
    public FeedPosition position(int partition) {
        Integer position = positions.get(partition);
        return position == null ? FeedPosition.START : new FeedPosition(Map.of(MARK, (long) position));
    }

    @Override
    public void logged(int partition, FeedPosition upTo) {
        oracle.acknowledged(partition, upTo.mark(MARK));
    }

    @Override
    public void resume() {
        List.copyOf(positions.keySet()).forEach(this::offer);
    }

    @Override
    public FeedReport report() {
        return new FeedReport(0, 0, 0, Map.of(), Map.of(), List.of());
    }

    @Override
    public Future<Void> stop() {
        positions.clear();
        return Future.succeededFuture();
    }

    /** Ends when there is no partition or no tick left. */
    private void later() {
        if (!waiting
                && positions.entrySet().stream()
                        .anyMatch(at -> at.getValue() < ticks(at.getKey()).size())) {
            waiting = true;
            started().node().vertx().setTimer(INTERVAL_MILLIS, due -> {
                waiting = false;
                later();
            });
        }
        resume();
    }

    private void offer(int partition) {

        TickIntake intake = started().intake();
        List<TickScript.Tick> ticks = ticks(partition);
        long now = world.now() / 1_000_000;
        for (int next = positions.getOrDefault(partition, 0); next < ticks.size(); positions.put(partition, ++next)) {
            TickScript.Tick tick = ticks.get(next);
            if (tick.dueMillis() > now) {
                return;
            }
            intake.watermark(partition, tick.time());
            if (intake.offer(tick.instrument(), 1, tick.time(), tick.price(), tick.size(), tick.flags())
                    != TickIntake.Result.ACCEPTED) {
                return;
            }
        }
        intake.watermark(partition, TickScript.eventTime(TickScript.LENGTH.toMillis()));
    }

    private List<TickScript.Tick> ticks(int partition) {
        return tape.partitions().get(partition);
    }

    private FeedContext started() {
        return Objects.requireNonNull(context);
    }
}
