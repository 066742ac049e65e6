package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.file.FileOptions;
import dev.bourse.data.file.FileTicks;
import dev.bourse.data.file.ReplayPace;
import dev.bourse.data.record.FeedReport;
import dev.bourse.data.record.TickBlock;
import dev.bourse.data.resume.FeedPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A paced replay of a file for some partitions, in turns of the event loop. All methods except {@link #report} run on
 * the context of the data verticle.
 */
final class FileReplay {
    /** Marks of a position: number of the last processed record, and number of its processed ticks. */
    private static final String RECORD = "record";

    private static final String PART = "part";

    /** Marks of the place where reading can start, 0 for the beginning. See {@link TickBlock#startByte}. */
    private static final String BYTE = "byte";

    private static final String BEFORE = "before";

    private static final Logger LOG = LoggerFactory.getLogger(FileReplay.class);
    private static final FeedReport NOTHING = new FeedReport(0, 0, 0, Map.of(), Map.of(), List.of());
    private static final int TURN = 16_384;
    private static final long MINUTE = 60_000;

    private final FeedContext context;
    private final Path path;
    private final FileOptions options;
    private final ReplayPace pace;
    private final boolean reporting;
    private final Map<Integer, FeedPosition> after = new HashMap<>();
    private volatile @Nullable FileTicks ticks;
    private @Nullable TickBlock block;
    private int index;
    private long record;
    private long part;
    private long startByte;
    private long recordsBefore;
    private long newest;
    private boolean waiting;
    private boolean begun;
    private boolean done;
    private volatile @Nullable String failure;

    /** @param reporting whether this replay reports rejected records, since all replays reject the same ones */
    FileReplay(FeedContext context, Path path, FileOptions options, ReplayPace pace, boolean reporting) {
        this.context = context;
        this.path = path;
        this.options = reporting ? options.with(context.rejections()) : options;
        this.pace = pace;
        this.reporting = reporting;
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
        return record == 0 || isProcessed(processed, record, part)
                ? processed
                : new FeedPosition(Map.of(RECORD, record, PART, part, BYTE, startByte, BEFORE, recordsBefore));
    }

    FeedReport report() {
        FileTicks reading = ticks;
        return reading == null ? NOTHING : reading.report();
    }

    /** Opens the file on a worker thread, then starts. */
    void begin() {
        begun = true;
        if (after.isEmpty()) {
            done = true;
            return;
        }
        FeedPosition lowest = after.values().stream()
                .min(Comparator.comparingLong(position -> position.mark(RECORD)))
                .orElse(FeedPosition.START);
        FileOptions fromThere = options.from(lowest.mark(BYTE), lowest.mark(BEFORE));
        context.node().vertx().<FileTicks>executeBlocking(() -> open(fromThere)).onComplete(opened -> {
            if (opened.failed()) {
                fail(opened.cause());
            } else if (done) {
                opened.result().close();
            } else {
                ticks = opened.result();
                pump();
            }
        });
    }

    void resume() {
        if (!waiting) {
            pump();
        }
    }

    void close() {
        done = true;
        FileTicks reading = ticks;
        if (reading != null) {
            reading.close();
        }
    }

    private FileTicks open(FileOptions fromThere) throws IOException {
        return FileTicks.open(path, fromThere, () -> context.context().runOnContext(ready -> resume()));
    }

    /**
     * Offers ticks until there are none, none is due or there is no room. After {@code TURN} steps, other tasks of the
     * event loop run first.
     */
    private void pump() {
        FileTicks reading = ticks;
        if (reading == null || done) {
            return;
        }
        try {
            for (int left = TURN; left > 0; left--) {
                TickBlock current = block;
                if (current == null) {
                    current = reading.poll();
                    block = current;
                    index = 0;
                    if (current != null) {
                        startByte = current.startByte();
                        recordsBefore = current.recordsBefore();
                    }
                }
                if (current == null || !step(reading, current)) {
                    finishTurn(reading);
                    return;
                }
            }
            finishTurn(reading);
            context.context().runOnContext(next -> resume());
        } catch (IOException | RuntimeException broken) {
            fail(broken);
        }
    }

    /** Offers one tick. Returns false if it is not due or there is no room. */
    private boolean step(FileTicks reading, TickBlock current) {
        int instrument = current.instrument(index);
        long time = current.time(index);
        long number = current.record(index);
        long ofRecord = number == record ? part + 1 : 1;
        FeedPosition processed = after.get(context.node().partitions().of(instrument));
        if (processed != null && !isProcessed(processed, number, ofRecord)) {
            long delay = pace.delayMillis(time, context.node().clock().millis());
            if (delay > 0) {
                waitFor(delay);
                return false;
            }
            Result result = context.intake()
                    .offer(instrument, 1, time, current.price(index), current.size(index), current.flags(index));
            if (result == Result.FULL) {
                return false;
            }
        }
        newest = Math.max(newest, time);
        record = number;
        part = ofRecord;
        if (++index == current.size()) {
            block = null;
            reading.recycle(current);
        }
        return true;
    }

    private static boolean isProcessed(FeedPosition processed, long number, long ofRecord) {
        long last = processed.mark(RECORD);
        return number < last || (number == last && ofRecord <= processed.mark(PART));
    }

    private void waitFor(long delay) {
        waiting = true;
        context.node().vertx().setTimer(delay, timer -> {
            waiting = false;
            pump();
        });
    }

    /** Updates the watermark. At the end of the file it passes the last minute, so that all minutes are complete. */
    private void finishTurn(FileTicks reading) {
        boolean ended = reading.ended() && block == null;
        long watermark = ended ? (newest / MINUTE + 1) * MINUTE : newest;
        after.keySet().forEach(partition -> context.intake().watermark(partition, watermark));
        if (ended) {
            done = true;
            if (reporting) {
                FeedReport report = reading.report();
                LOG.info(
                        "{}: end of file, {} records, {} ticks, other records {}, rejected {}",
                        path,
                        report.records(),
                        report.ticks(),
                        report.notTicks(),
                        report.rejected());
            }
        }
    }

    private void fail(Throwable cause) {
        done = true;
        failure = path + ": replay failed: " + cause.getMessage();
        LOG.error("{}: replay failed: {}", path, cause.getMessage(), cause);
    }
}
