package dev.bourse.data.generator;

import dev.bourse.market.instrument.Instrument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Iterates over the generated ticks of one partition, in the order of time and id. Tick {@code k} of an instrument is
 * {@code k} periods after 1970, plus the phase of the instrument. Used by one thread.
 */
public final class GeneratorCursor {
    private final long seed;
    private final long period;
    private List<Entry> entries = List.of();
    private long step;
    private int next;
    private long lastTime;
    private int lastInstrument = Integer.MAX_VALUE;
    private long marketStep = -1;
    private double market;

    private record Entry(int instrument, long phase, PriceProcess process) {}

    /**
     * Creates a cursor without instruments.
     *
     * @param periodMillis time between two ticks of an instrument, 1 or more
     * @param after time after which the ticks begin, in milliseconds since 1970
     */
    public GeneratorCursor(long seed, long periodMillis, long after) {
        this.seed = seed;
        this.period = periodMillis;
        this.lastTime = after;
    }

    /** Replaces the instruments and continues from the current position. Symbols that begin with '^' are left out. */
    public void instruments(Collection<Instrument> instruments) {
        List<Entry> made = new ArrayList<>(instruments.size());
        for (Instrument instrument : instruments) {
            if (!instrument.symbol().startsWith("^")) {
                PriceProcess process = new PriceProcess(instrument, seed, period);
                made.add(new Entry(instrument.id(), process.phaseMillis(period), process));
            }
        }
        made.sort(Comparator.comparingLong(Entry::phase).thenComparingInt(Entry::instrument));
        entries = List.copyOf(made);
        step = lastTime / period;
        next = 0;
        while (next < entries.size() && !isAfterLast(entries.get(next))) {
            next++;
        }
    }

    /**
     * Offers the ticks up to and including a time, oldest first, until the target refuses one.
     *
     * @param max approximate maximum number of ticks
     * @return whether all ticks up to {@code until} were accepted
     */
    public boolean advance(long until, int max, TickTarget target) {
        int left = max;
        while (!entries.isEmpty()) {
            if (next == entries.size()) {
                next = 0;
                step++;
            }
            Entry entry = entries.get(next);
            long time = step * period + entry.phase();
            if (time > until) {
                break;
            }
            if (left-- <= 0 || !offer(entry, time, target)) {
                return false;
            }
        }
        if (until > lastTime) {
            lastTime = until;
            lastInstrument = Integer.MAX_VALUE;
        }
        return true;
    }

    /** The time before which no more ticks will follow. */
    public long watermark() {
        return lastTime;
    }

    /** The instrument of the last tick at {@link #watermark}. Above all ids if that time is complete. */
    public int lastInstrument() {
        return lastInstrument;
    }

    /** Continues after the tick of this instrument at the start time. Call before {@link #instruments}. */
    public void lastInstrument(int instrument) {
        lastInstrument = instrument;
    }

    private boolean offer(Entry entry, long time, TickTarget target) {
        if (step != marketStep) {
            market = entry.process().market(step);
            marketStep = step;
        }
        PriceProcess process = entry.process();
        if (!target.offer(entry.instrument(), step + 1, time, process.price(step, market), process.size(step))) {
            return false;
        }
        lastTime = time;
        lastInstrument = entry.instrument();
        next++;
        return true;
    }

    private boolean isAfterLast(Entry entry) {
        long time = step * period + entry.phase();
        return time > lastTime || (time == lastTime && entry.instrument() > lastInstrument);
    }
}
