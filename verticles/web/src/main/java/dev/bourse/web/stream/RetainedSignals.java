package dev.bourse.web.stream;

import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.SignalDocument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.log.LostLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * This process's copy of the partitions' signal logs, which API clients read by cursor. Clients never read the logs
 * themselves, so they cannot slow down classification. Batches stay encoded to save memory, and the oldest are dropped
 * first. Thread-safe.
 */
public final class RetainedSignals {
    static final String LATEST = "latest";
    private static final String OLDEST = "oldest";
    private static final String FIELD = "after";
    private static final int ENTRY_OVERHEAD_BYTES = 100;
    private static final int SIGNALS_PER_READ = 1_000;
    private static final Comparator<Stored> BY_AGE = Comparator.comparingLong(Stored::published);

    private final List<Log> logs;
    private final long maxBytes;
    private final long startedNanos;
    private final LongSupplier losses;
    private long bytes;
    private long latestPublished;
    private volatile BooleanSupplier loaded = () -> false;

    /** An encoded batch. */
    @SuppressWarnings("ArrayRecordComponent") // The array never changes, so its identity is a valid key.
    record Stored(int partition, long sequence, long published, int size, byte[] encoded) {
        SignalBatch decode() {
            return (SignalBatch) BatchCodec.decode(ByteBuffer.wrap(encoded));
        }
    }

    /** A partition's consecutive batches, by sequence. */
    private static final class Log {
        private final NavigableMap<Long, Stored> batches = new TreeMap<>();
        private long last;
        private long lastDropped;
        private long lastPublished;

        long lastDropped() {
            return lastDropped;
        }

        Optional<Stored> after(long sequence) {
            return Optional.ofNullable(batches.higherEntry(sequence)).map(Map.Entry::getValue);
        }
    }

    /**
     * @param maxBytes the memory limit for all partitions together
     * @param startedNanos when this process started to read the logs, in nanoseconds since 1970
     * @param losses how often an operator has accepted a loss of data
     */
    public RetainedSignals(int partitions, long maxBytes, long startedNanos, LongSupplier losses) {
        this.losses = losses;
        this.logs = Stream.generate(Log::new).limit(partitions).toList();
        this.maxBytes = maxBytes;
        this.startedNanos = startedNanos;
    }

    /** Clients are told to retry until this condition has been true once. */
    public void loadedWhen(BooleanSupplier condition) {
        loaded = condition;
    }

    /** Adds a partition's next batch. After a gap in the sequence, all cursors before the gap expire. */
    public void add(SignalBatch batch) {
        BatchHeader header = batch.header();
        add(new Stored(
                header.partition(),
                header.sequence(),
                header.publishedNanos(),
                batch.size(),
                BatchCodec.encode(batch)));
    }

    private synchronized void add(Stored batch) {
        Log log = logs.get(batch.partition);
        // An accepted loss has already expired the cursors that it affects.
        if (batch.sequence != log.last + 1 && !LostLog.isAcceptedGap(log.last, batch.sequence)) {
            List.copyOf(log.batches.values()).forEach(this::drop);
            log.lastDropped = batch.sequence - 1;
        }
        log.batches.put(batch.sequence, batch);
        log.last = batch.sequence;
        log.lastPublished = batch.published;
        latestPublished = Math.max(latestPublished, batch.published);
        bytes += batch.encoded.length + ENTRY_OVERHEAD_BYTES;
        while (bytes > maxBytes) {
            unread(at(Log::lastDropped), SIGNALS_PER_READ).forEach(this::drop);
        }
    }

    private void drop(Stored batch) {
        Log log = logs.get(batch.partition);
        log.batches.remove(batch.sequence);
        log.lastDropped = batch.sequence;
        bytes -= batch.encoded.length + ENTRY_OVERHEAD_BYTES;
    }

    /**
     * Returns the matching signals after a cursor, and the cursor of the next page. A page with fewer than
     * {@code limit} signals is the last one for now. Call it on a worker thread, because it may decode all retained
     * signals.
     *
     * @param after a cursor, {@code oldest} or {@code latest}
     * @throws Problem if the cursor is malformed or has expired, or while the logs are loading
     */
    public Api.Signals page(String after, Predicate<Signal> filter, int limit) {
        SignalCursor cursor = open(after);
        List<Api.Signal> found = new ArrayList<>();
        Deque<Stored> pending = new ArrayDeque<>();
        while (found.size() < limit && (!pending.isEmpty() || pending.addAll(read(cursor, SIGNALS_PER_READ)))) {
            SignalBatch batch = pending.remove().decode();
            for (int index = cursor.firstUnread(batch); index < batch.size() && found.size() < limit; index++) {
                cursor.advance(batch, index);
                Signal signal = batch.signals().get(index);
                if (filter.test(signal)) {
                    found.add(SignalDocument.of(signal).cursor(cursor.toString()));
                }
            }
        }
        Api.Signals page = new Api.Signals().signals(found).cursor(cursor.toString());
        return found.size() == limit ? page.next(cursor.toString()) : page;
    }

    boolean isLoaded() {
        if (!loaded.getAsBoolean()) {
            return false;
        }
        loaded = () -> true;
        return true;
    }

    /** Resolves a cursor, {@code oldest} or {@code latest}, and fails like {@link #page}. */
    synchronized SignalCursor open(String after) {
        if (!isLoaded()) {
            throw Problem.of(ErrorCode.UNAVAILABLE, "This process is still loading the signal logs")
                    .retryAfter(1);
        }
        SignalCursor cursor = switch (after) {
            case LATEST -> at(log -> log.last);
            case OLDEST -> at(Log::lastDropped);
            default ->
                SignalCursor.parse(after)
                        .orElseThrow(() -> Problem.of(
                                        ErrorCode.INVALID_PARAMETER,
                                        "after must be a signal's cursor, oldest or latest, but is '" + after + "'")
                                .field(FIELD));
        };
        check(cursor);
        return cursor;
    }

    /**
     * Returns the next batches in publication order, until they contain {@code signals} signals. The cursor does not
     * move.
     *
     * @throws Problem if the cursor has expired
     */
    synchronized List<Stored> read(SignalCursor cursor, int signals) {
        check(cursor);
        return unread(cursor, signals);
    }

    private SignalCursor at(ToLongFunction<Log> position) {
        return new SignalCursor(logs.stream().mapToLong(position).toArray(), latestPublished, losses.getAsLong());
    }

    private List<Stored> unread(SignalCursor cursor, int signals) {
        Queue<Stored> heads = new PriorityQueue<>(BY_AGE);
        for (int partition = 0; partition < logs.size(); partition++) {
            if (cursor.completed(partition) < logs.get(partition).last) {
                logs.get(partition).after(cursor.completed(partition)).ifPresent(heads::add);
            }
        }
        List<Stored> found = new ArrayList<>();
        for (int count = 0; count < signals && !heads.isEmpty(); count += found.getLast().size) {
            Stored next = heads.remove();
            found.add(next);
            logs.get(next.partition).after(next.sequence).ifPresent(heads::add);
        }
        return found;
    }

    private void check(SignalCursor cursor) {
        if (cursor.losses() < losses.getAsLong()) {
            throw expired(cursor, "an operator has accepted a loss of data, so signals may be missing");
        }
        for (int partition = 0; partition < logs.size(); partition++) {
            if (cursor.partitions() != logs.size() || isFromOtherLog(cursor, partition)) {
                throw expired(cursor, "the signal log was deleted, restored or not persisted");
            }
            if (cursor.completed(partition) < logs.get(partition).lastDropped()) {
                throw expired(cursor, "the next signals are no longer retained");
            }
        }
    }

    /** A recent cursor may be ahead of this copy, because another web process can receive a batch first. */
    private boolean isFromOtherLog(SignalCursor cursor, int partition) {
        Log log = logs.get(partition);
        if (cursor.started(partition) > log.last && cursor.stamp() < startedNanos) {
            return true;
        }
        if (log.lastPublished <= cursor.stamp()) {
            return false;
        }
        Map.Entry<Long, Stored> passed = log.batches.floorEntry(cursor.started(partition));
        return passed != null && passed.getValue().published > cursor.stamp();
    }

    private static Problem expired(SignalCursor cursor, String reason) {
        return Problem.of(
                        ErrorCode.NO_LONGER_KEPT,
                        "The cursor '" + cursor + "' has expired: " + reason
                                + ". Continue with after=oldest or after=latest, and query the history for the gap")
                .field(FIELD);
    }
}
