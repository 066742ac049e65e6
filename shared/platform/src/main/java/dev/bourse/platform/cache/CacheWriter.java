package dev.bourse.platform.cache;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the values of one partition to Redis. Each write names the position that Redis should have. If Redis has
 * another one, it writes nothing and returns its own, and everything after that position is written again. So a lost
 * write is repeated, and a former owner cannot replace newer values. Used on the partition's context.
 */
public final class CacheWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CacheWriter.class);
    /** An invalid position, so that Redis answers with the stored one. */
    private static final String UNKNOWN = "?";

    /** Without changes, only every tenth flush asks Redis whether it still has the values. */
    private static final int CHECK_FLUSHES = 10;

    private final Vertx vertx;
    private final Context context;
    private final RedisCache cache;
    private final String kind;
    private final int partition;
    private final long epoch;
    private final CacheSource source;
    private final long timer;
    /** The position in Redis. */
    private String stored = UNKNOWN;
    /**
     * The batch at which this writer last wrote all values. Incremental writes can resume only from this batch or
     * later.
     */
    private long complete = Long.MAX_VALUE;
    /** Redis has the changes up to this batch. */
    private long written = CacheSource.BEGINNING;

    private long removals;
    private long connections;
    private int skipped;
    private boolean writing;
    private boolean closed;
    private volatile int waiting;

    /**
     * Starts to write in intervals.
     *
     * @param kind {@code state} or {@code signal}, the first word of the keys
     * @param epoch the epoch of the partition's owner
     */
    CacheWriter(Vertx vertx, RedisCache cache, String kind, int partition, long epoch, CacheSource source) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.cache = cache;
        this.kind = kind;
        this.partition = partition;
        this.epoch = epoch;
        this.source = source;
        long millis = cache.flushInterval().toMillis();
        // The partitions write one after the other instead of all at once.
        this.timer = vertx.setPeriodic(1 + partition * 37L % millis, millis, due -> flush());
    }

    /** The number of instruments whose changes are not in Redis yet. Safe for all threads. */
    int waiting() {
        return waiting;
    }

    /** Writes what has changed, unless a write is in progress or Redis is unavailable. */
    public void flush() {
        if (closed || writing || !source.isUpToDate()) {
            return;
        }
        if (removals != source.removals()) {
            removals = source.removals();
            written = CacheSource.BEGINNING;
        }
        waiting = source.countChangedAfter(written);
        boolean current = waiting == 0 && written != CacheSource.BEGINNING && connections == cache.connections();
        if (!cache.isConnected() || (current && ++skipped < CHECK_FLUSHES)) {
            return;
        }
        skipped = 0;
        connections = cache.connections();
        CacheUpdate update = new CacheUpdate();
        if (!stored.equals(UNKNOWN)) {
            source.write(written, update);
        }
        writing = true;
        CachePosition position = new CachePosition(epoch, source.batch());
        boolean all = written == CacheSource.BEGINNING;
        cache.write(update.request(kind, partition, stored, position, all, cache.states()))
                .onComplete(
                        answer -> context.runOnContext(own -> answered(answer, position, all, update.size())),
                        failure -> context.runOnContext(own -> writing = false));
    }

    /** Sends the last changes without waiting for Redis, and ends. */
    public void close() {
        flush();
        end();
    }

    private void end() {
        closed = true;
        waiting = 0;
        vertx.cancelTimer(timer);
        cache.closed(this);
    }

    /**
     * Redis has answered with its position after an update.
     *
     * @param sent the position of the update
     * @param all whether the update had all values
     * @param values the number of values in the update
     */
    private void answered(String text, CachePosition sent, boolean all, int values) {
        writing = false;
        if (closed) {
            return;
        }
        CachePosition found = CachePosition.parse(text);
        if (found.epoch() > epoch) {
            LOG.warn("cache: the {}s of partition {} belong to another process now, not writing them", kind, partition);
            end();
            cache.fenced();
            return;
        }
        stored = text;
        boolean accepted = text.equals(sent.toString());
        boolean own = found.epoch() == epoch && found.batch() <= source.batch();
        if (accepted) {
            cache.written(values);
            complete = all ? sent.batch() : complete;
        }
        written = own && found.batch() >= complete ? found.batch() : CacheSource.BEGINNING;
        waiting = source.countChangedAfter(written);
        boolean urgent = own && source.stored(found.batch());
        if (!own) {
            source.continued(text.isEmpty() ? CacheSource.BEGINNING : found.batch());
        }
        if (!accepted || urgent) {
            flush();
        }
    }
}
