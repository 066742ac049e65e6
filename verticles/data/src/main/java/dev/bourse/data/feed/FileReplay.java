package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.tick.TickBlock;
import dev.bourse.files.Recording;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A paced replay of a recording for some partitions. A worker reads the next block while the current one is offered.
 * All methods except {@link #failure} run on the context of the data verticle.
 */
final class FileReplay {
    /** Marks of a position: time of the last processed tick, and number of the processed ticks with this time. */
    private static final String TIME = "time";

    private static final String PART = "part";

    private static final Logger LOG = LoggerFactory.getLogger(FileReplay.class);
    private static final long MINUTE = 60_000;

    private final FeedContext context;
    private final Recording recording;
    private final ReplayPace pace;
    private final RegularHours hours;
    private final Map<Integer, FeedPosition> after = new HashMap<>();
    private @Nullable TickBlock block;
    private Runnable afterBlock = () -> {};
    private int index;
    private long time;
    private long part;
    private boolean waiting;
    private boolean begun;
    private boolean done;
    private volatile @Nullable String failure;

    FileReplay(FeedContext context, Recording recording, ReplayPace pace, TradingCalendar calendar) {
        this.hours = new RegularHours(calendar);
        this.context = context;
        this.recording = recording;
        this.pace = pace;
    }

    /** Adds a partition, whose ticks after this position are sent. Call before {@link #begin}. */
    void add(int partition, FeedPosition position) {
        after.put(partition, position);
    }

    /** Removes a partition. Closes the replay if it has begun and no partition is left. */
    void remove(int partition) {
        after.remove(partition);
        if (begun && after.isEmpty()) {
            close();
        }
    }

    /** Number of partitions. */
    int partitions() {
        return after.size();
    }

    boolean contains(int partition) {
        return after.containsKey(partition);
    }

    /** Why it ended before the end of the file, null if it did not. Safe for all threads. */
    @Nullable
    String failure() {
        return failure;
    }

    /** Position after the processed ticks of a partition. At first, that of the previous owner. */
    FeedPosition position(int partition) {
        FeedPosition processed = after.getOrDefault(partition, FeedPosition.START);
        return isProcessed(processed, time, part) ? processed : new FeedPosition(Map.of(TIME, time, PART, part));
    }

    /** Starts at the earliest position of the partitions. */
    void begin() {
        begun = true;
        after.values().stream()
                .mapToLong(position -> position.mark(TIME))
                .min()
                .ifPresent(earliest -> context.context()
                        .executeBlocking(() -> recording.from(earliest), false)
                        .onComplete(
                                cursor -> play(cursor, fill(cursor, new TickBlock()), new TickBlock()), this::fail));
    }

    /** Offers ticks until the block ends, none is due or there is no room. */
    void resume() {
        TickBlock current = block;
        if (waiting || done || current == null) {
            return;
        }
        try {
            while (index < current.size() && offer(current)) {
                index++;
            }
            finishTurn(current);
        } catch (RuntimeException broken) {
            fail(broken);
        }
    }

    void close() {
        done = true;
    }

    private void play(Recording.Cursor cursor, Future<TickBlock> reading, TickBlock spare) {
        reading.onComplete(
                filled -> {
                    Future<TickBlock> next = fill(cursor, spare);
                    afterBlock = () -> play(cursor, next, filled);
                    block = filled;
                    index = 0;
                    resume();
                },
                this::fail);
    }

    private Future<TickBlock> fill(Recording.Cursor cursor, TickBlock empty) {
        return context.context()
                .executeBlocking(
                        () -> {
                            empty.clear();
                            while (!empty.isFull() && cursor.next(empty::add)) {
                                // Nothing to do: next() has added the tick to the block.
                            }
                            return empty;
                        },
                        false);
    }

    /** Offers one tick. Returns false if it is not due or there is no room. */
    private boolean offer(TickBlock current) {
        int instrument = current.instrument(index);
        long tickTime = current.time(index);
        long tickPart = tickTime == time ? part + 1 : 1;
        FeedPosition processed = after.get(context.node().partitions().of(instrument));
        if (processed != null && !isProcessed(processed, tickTime, tickPart)) {
            long delay = pace.delayMillis(tickTime, context.node().clock().monotonicMillis());
            if (delay > 0) {
                waitFor(delay);
                return false;
            }
            BarRecord record = current.record(index);
            Result result = record != null
                    ? offer(instrument, record)
                    : context.intake()
                            .offer(
                                    instrument,
                                    1,
                                    tickTime,
                                    current.price(index),
                                    current.size(index),
                                    current.flags(index));
            if (result == Result.FULL) {
                return false;
            }
        }
        time = tickTime;
        part = tickPart;
        return true;
    }

    /** Data version 4 has no dividends. */
    private Result offer(int instrument, BarRecord record) {
        LiveTick tick = LiveTick.of(recording.universe().byId(instrument).orElseThrow(), record, hours);
        return tick == null ? Result.ACCEPTED : context.intake().offer(tick);
    }

    private static boolean isProcessed(FeedPosition processed, long tickTime, long tickPart) {
        long last = processed.mark(TIME);
        return tickTime < last || (tickTime == last && tickPart <= processed.mark(PART));
    }

    private void waitFor(long delay) {
        waiting = true;
        context.node().vertx().setTimer(delay, timer -> {
            waiting = false;
            resume();
        });
    }

    /** Updates the watermark. At the end of the file it passes the last minute, so that all minutes are complete. */
    private void finishTurn(TickBlock current) {
        boolean ended = current.size() == 0;
        if (ended) {
            done = true;
            LOG.info("end of file for {} partitions", after.size());
        } else if (index == current.size()) {
            block = null;
            context.context().runOnContext(next -> afterBlock.run());
        }
        // If the next tick is later, the current millisecond is complete, which closes the bars that end with it.
        boolean complete = index < current.size() && current.time(index) > time;
        long watermark = ended ? (time / MINUTE + 1) * MINUTE : time + (complete ? 1 : 0);
        after.keySet().forEach(partition -> context.intake().watermark(partition, watermark));
    }

    private void fail(Throwable cause) {
        if (!done) {
            done = true;
            failure = "file replay failed: " + cause.getMessage();
            LOG.error("file replay failed: {}", cause.getMessage(), cause);
        }
    }
}
