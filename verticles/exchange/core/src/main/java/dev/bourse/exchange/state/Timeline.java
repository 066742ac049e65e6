package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.TimelineBeganDecoder;

/**
 * A period of the exchange's history that no restore has interrupted. A journal begins with timeline 1. A restore goes
 * back to an earlier output and continues differently from there, so it begins a timeline with a higher number.
 *
 * @param number 1 to {@link #MAX_NUMBER}
 * @param id random and above 0. It tells two restores apart that have chosen the same number
 * @param fork the last output of the timeline before, or 0. The next output is this timeline's {@code TimelineBegan}
 */
public record Timeline(int number, long id, long fork) {
    /** The highest timeline number. The offsets of all timelines then use at most half of the range of order ids. */
    public static final int MAX_NUMBER = 500;

    /** The timeline of a core that has not started one yet. */
    public static final Timeline NONE = new Timeline(0, 0, 0);

    private static final long ID_STEP = 1_000_000_000_000L;

    /** Returns the timeline that an output announces. */
    public static Timeline of(TimelineBeganDecoder event) {
        return new Timeline(event.number(), event.timelineId(), event.fork());
    }

    /**
     * Returns what this timeline adds to a counter of ids, so that it repeats no id of a lost branch: nothing on
     * timeline 1, and one more step on each later one. A random part of up to a quarter of a step separates two
     * independent restores.
     *
     * @param step 4 or more. No id is repeated as long as a restore loses fewer than three quarters of it
     */
    public long offset(long step) {
        return number <= 1 ? 0 : (number - 1) * step + id % (step / 4);
    }

    /** Converts a counter, such as an output number on this timeline, into an id by adding the timeline's offset. */
    public long idOf(long count) {
        return count + offset(ID_STEP);
    }

    /**
     * Returns how far a counter with a small range jumps when this timeline follows another one. That is the difference
     * of their {@link #offset}s, but never more than half of the numbers that are left.
     */
    public int jump(Timeline before, int step, int left) {
        return Math.clamp(offset(step) - before.offset(step), 0, Math.max(0, left / 2));
    }
}
