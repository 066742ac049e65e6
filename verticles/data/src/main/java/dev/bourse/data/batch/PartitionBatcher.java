package dev.bourse.data.batch;

import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.resume.PartitionMark;
import dev.bourse.data.resume.RecentRecords;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.partition.Partitions;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the ticks of one partition into batches. Holds at most one batch, and with {@link OverflowPolicy#CONFLATE}
 * one more tick per instrument and kind. Used by one thread.
 */
public final class PartitionBatcher {
    private static final long MINUTE = 60_000;

    /** A batch may exceed its size by this many ticks, so that no quote or bar is split between two batches. */
    private static final int RECORD_TICKS = 5;

    /** A seed batch takes no further instrument once it has this many ticks. */
    private static final int SEED_TICKS = 8_192;

    private final BatchOutput output;
    private final int batchTicks;
    private TickBatchBuilder pending;
    private final Sequences sequences;
    private final MergedTicks merged = new MergedTicks();
    private final BatcherCounters counters;
    private RecentRecords recent;
    private boolean inRecord;
    private boolean shed;
    private long[] watermarks;
    /**
     * Positions of the feeds before the first merged tick. A batch without the merged ticks must not report later
     * positions.
     */
    private Map<String, FeedPosition> heldPositions = Map.of();

    private long sentWatermark;
    private boolean sentSinceHeartbeat;

    private final SeedProgress seeds;
    private Runnable seedHandler = () -> {};
    private @Nullable Hold hold;

    /**
     * Holds the pending ticks back while other batches are sent ahead of them. Those batches carry the positions and
     * the recent records from before the pending ticks, so the feeds resend these ticks after a crash.
     */
    private final class Hold {
        private final Map<String, FeedPosition> positions = merged.isEmpty() ? output.positions() : heldPositions;
        private final byte[] records = recent.toBytes();
        private final ArrayDeque<TickBatchBuilder> ahead = new ArrayDeque<>();
        private boolean hasSeeds;
    }

    /**
     * Creates an empty batcher.
     *
     * @param batchTicks maximum number of ticks in a batch
     * @param feeds number of feeds, whose lowest watermark is that of the partition
     */
    public PartitionBatcher(
            Partitions partitions, BatchOutput output, int batchTicks, int feeds, BatcherCounters counters) {
        this.output = output;
        this.batchTicks = batchTicks;
        this.pending = new TickBatchBuilder(batchTicks + RECORD_TICKS);
        this.sequences = new Sequences(partitions);
        this.counters = counters;
        this.seeds = new SeedProgress(sequences);
        this.recent = new RecentRecords(partitions);
        this.watermarks = new long[feeds];
    }

    /**
     * Adds a tick, or applies the policy if there is no room.
     *
     * @param firstSequence sequence of the tick if it is the first of its instrument here, 1 unless the feed numbers
     *     its ticks
     * @return false if the feed must offer the tick again later. Bars, cancels and splits wait with every policy
     */
    public boolean offer(
            OverflowPolicy policy,
            int instrument,
            long firstSequence,
            long time,
            long price,
            long size,
            int flags,
            long nowNanos) {
        boolean room = (inRecord && !pending.isFull()) || makeRoom(nowNanos);
        inRecord = room && TickFlags.isContinued(flags);
        shed = false;
        if (room) {
            if (seeds.add(instrument, time, size, flags) && hold == null) {
                hold(nowNanos);
                seedHandler.run();
            }
            add(instrument, firstSequence, time, price, size, flags, nowNanos);
            return true;
        }
        boolean lossy = hold == null && !seeds.isNew(instrument) && mayBeLost(flags);
        switch (lossy && merged.hasRoom(instrument, size, flags) ? policy : OverflowPolicy.BLOCK) {
            case BLOCK -> {
                counters.blocked();
                return false;
            }
            case SHED -> {
                shed = true;
                counters.shed();
            }
            case CONFLATE -> {
                if (merged.isEmpty()) {
                    heldPositions = output.positions();
                }
                if (merged.add(instrument, firstSequence, time, price, size, flags)) {
                    counters.conflated();
                }
            }
        }
        return true;
    }

    /**
     * The last sequence of each instrument, by its slot in the partition. While a batch is being sent, that batch is
     * included and waiting ticks are not.
     */
    public long[] sequences() {
        return sequences.last();
    }

    /** Continues after the last sequences of the instruments and the last watermark of the previous owner. */
    public void resume(long[] after, long watermark) {
        sequences.resume(after);
        sentWatermark = watermark;
    }

    /**
     * Sets the feeds that send the ticks from now on. The watermark stays until all of them have passed it.
     *
     * @param earlier the earlier number of each feed, negative for a new one
     */
    public void feeds(int[] earlier) {
        watermarks = Arrays.stream(earlier)
                .mapToLong(before -> before < 0 ? 0 : watermarks[before])
                .toArray();
    }

    /**
     * A feed will send no more ticks from before this time, except late ones. The time is in milliseconds since 1970.
     */
    public void watermark(int feed, long time) {
        watermarks[feed] = Math.max(watermarks[feed], time);
    }

    /** The vendors' recent records, including those that wait for the next batch. */
    public RecentRecords recent() {
        return recent;
    }

    /** Continues with the recent records of the previous owner. */
    public void restore(RecentRecords recovered) {
        recent = recovered;
    }

    /** What the next owner needs, including the batch that is being sent. */
    public PartitionMark mark() {
        return new PartitionMark(sequences(), hold == null ? recent.toBytes() : hold.records);
    }

    /** The instruments that need seeds. */
    public SeedProgress seeds() {
        return seeds;
    }

    /** Sets the handler that is called when more seeds can be fetched. It must not call the batcher synchronously. */
    public void seedHandler(Runnable handler) {
        seedHandler = handler;
    }

    /** Whether seeds are waiting to be sent. */
    public boolean hasSeeds() {
        return hold != null && hold.hasSeeds;
    }

    /**
     * Queues seeds ahead of the waiting live ticks. An instrument's seeds share a batch, so they are logged atomically.
     */
    public void seed(TickBatch ticks, long nowNanos) {
        for (int next = 0; next < ticks.size(); ) {
            TickBatchBuilder batch = new TickBatchBuilder(ticks.size());
            long firstSequence = seeds.isWaiting(ticks.instrument(next)) ? 1 : 0;
            for (int end = ticks.endOfInstrument(Math.min(next + SEED_TICKS, ticks.size()) - 1); next < end; next++) {
                batch.add(
                        ticks.instrument(next),
                        firstSequence,
                        ticks.time(next),
                        ticks.price(next),
                        ticks.size(next),
                        ticks.flags(next),
                        nowNanos);
            }
            Hold held = hold == null ? hold(nowNanos) : hold;
            held.ahead.add(batch);
            held.hasSeeds = true;
        }
    }

    private Hold hold(long nowNanos) {
        Hold held = new Hold();
        if (!pending.isEmpty()) {
            held.ahead.add(pending);
            pending = new TickBatchBuilder(batchTicks + RECORD_TICKS);
            addMerged(nowNanos);
        }
        hold = held;
        return held;
    }

    /** Sends the batches that are ahead of the pending ticks, and returns whether these can be sent now. */
    private boolean sendAhead() {
        Hold held = hold;
        while (held != null && !held.ahead.isEmpty() && output.ready()) {
            TickBatchBuilder batch = held.ahead.remove();
            counters.sent(batch.size());
            batch.renumber(this::nextSequence);
            output.send(sentWatermark, batch.ingestedNanos(), held.positions, batch::build);
            if (held.ahead.isEmpty()) {
                held.hasSeeds = false;
                seedHandler.run();
            }
        }
        if (held != null && held.ahead.isEmpty() && !seeds.isWaiting()) {
            hold = null;
        }
        return hold == null && output.ready();
    }

    /** Whether the last offered tick was dropped. */
    public boolean wasShed() {
        return shed;
    }

    /** Whether ticks wait to be sent. */
    public boolean holdsTicks() {
        return !pending.isEmpty() || !merged.isEmpty() || hold != null;
    }

    /**
     * Sends the waiting ticks if the output is ready. A batch without ticks is sent only if the watermark has passed
     * the end of a minute.
     */
    public void flush(long nowNanos) {
        while (sendAhead() && !pending.isEmpty()) {
            send(nowNanos);
        }
        if (!holdsTicks() && watermark() / MINUTE > sentWatermark / MINUTE && output.ready()) {
            send(nowNanos);
        }
    }

    /** Sends a batch, even without ticks, if none was sent since the last call. Called once per second. */
    public void heartbeat(long nowNanos) {
        flush(nowNanos);
        if (!sentSinceHeartbeat && sendAhead()) {
            send(nowNanos);
        }
        sentSinceHeartbeat = false;
    }

    private static boolean mayBeLost(int flags) {
        return (TickFlags.isTrade(flags) || TickFlags.isQuote(flags)) && !TickFlags.isOfBar(flags);
    }

    /** Sends full batches, and returns whether a tick can be added then. */
    private boolean makeRoom(long nowNanos) {
        while (pending.size() >= batchTicks && sendAhead()) {
            send(nowNanos);
        }
        return pending.size() < batchTicks;
    }

    /**
     * Adds all merged ticks at once, so that a position need not tell which of them are in a batch. The batch can
     * exceed its maximum size.
     */
    private void addMerged(long nowNanos) {
        int size = merged.size();
        if (size > batchTicks) {
            pending = new TickBatchBuilder(size + RECORD_TICKS);
        }
        merged.drainTo(tick ->
                add(tick.instrument, tick.firstSequence, tick.time, tick.price, tick.size, tick.flags, nowNanos));
        heldPositions = Map.of();
    }

    private void add(int instrument, long firstSequence, long time, long price, long size, int flags, long nowNanos) {
        long sequence = flags == TickFlags.TOPIC_WATERMARK ? 0 : firstSequence;
        pending.add(instrument, sequence, time, price, size, flags, nowNanos);
    }

    /** Merged ticks exist only while the batch is full, so they form the next batch. */
    private void send(long nowNanos) {
        long watermark = watermark();
        int ticks = pending.size();
        long ingested = pending.isEmpty() ? nowNanos : pending.ingestedNanos();
        pending.renumber(this::nextSequence);
        seeds.sent();
        output.send(watermark, ingested, merged.isEmpty() ? output.positions() : heldPositions, pending::build);
        if (ticks > batchTicks) {
            pending = new TickBatchBuilder(batchTicks + RECORD_TICKS);
        }
        if (!merged.isEmpty()) {
            addMerged(nowNanos);
        }
        sentWatermark = watermark;
        sentSinceHeartbeat = true;
        counters.sent(ticks);
    }

    /** Ticks are numbered when they are sent, because seeds can overtake them. Those without a sequence keep 0. */
    private long nextSequence(long instrument, long first) {
        return first == 0 ? 0 : sequences.next((int) instrument, first);
    }

    private long watermark() {
        return Math.max(sentWatermark, Arrays.stream(watermarks).min().orElse(0));
    }
}
