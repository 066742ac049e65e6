package dev.bourse.data.batch;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Ticks merged by instrument while their partition has no room. Keeps one tick per instrument and flags, so buys,
 * sells, bids and asks stay apart. Instruments are in the order in which they were added, and the ticks of each in the
 * order of their last change.
 */
final class MergedTicks {
    /** The merged ticks of one instrument. */
    static final class Merged {
        final int instrument;
        final long firstSequence;
        final int flags;
        long time;
        long price;
        long size;

        private Merged(int instrument, long firstSequence, int flags) {
            this.flags = flags;
            this.instrument = instrument;
            this.firstSequence = firstSequence;
        }
    }

    private final Map<Integer, Map<Integer, Merged>> byInstrument = new LinkedHashMap<>();

    boolean isEmpty() {
        return byInstrument.isEmpty();
    }

    /** Whether the sum of the sizes is still a valid size with this tick. */
    boolean hasRoom(int instrument, long size, int flags) {
        Merged merged = byInstrument.getOrDefault(instrument, Map.of()).get(flags);
        return merged == null || merged.size <= Instrument.MAX_SIZE - size;
    }

    /**
     * Adds a tick for which there {@linkplain #hasRoom is room}. The sizes of trades add up. A quote replaces the one
     * before.
     *
     * @return whether the tick was merged with a waiting one
     */
    boolean add(int instrument, long firstSequence, long time, long price, long size, int flags) {
        Map<Integer, Merged> byFlags = byInstrument.computeIfAbsent(instrument, added -> new LinkedHashMap<>());
        Merged waiting = byFlags.remove(flags);
        Merged merged = waiting == null ? new Merged(instrument, firstSequence, flags) : waiting;
        merged.time = time;
        merged.price = price;
        merged.size = TickFlags.isQuote(flags) ? size : merged.size + size;
        byFlags.put(flags, merged);
        return waiting != null;
    }

    /** Number of ticks. */
    int size() {
        return byInstrument.values().stream().mapToInt(Map::size).sum();
    }

    /** Passes all ticks to the consumer in their order, and removes them. */
    void drainTo(Consumer<Merged> consumer) {
        byInstrument.values().forEach(byFlags -> byFlags.values().forEach(consumer));
        byInstrument.clear();
    }
}
