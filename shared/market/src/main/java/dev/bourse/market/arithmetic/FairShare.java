package dev.bourse.market.arithmetic;

/** Limits each holder to a fraction of a table's free space. Journals replay with this rule, so it must not change. */
public final class FairShare {
    /** A holder with fewer entries may use the reserve, which is the last eighth of the table. */
    public static final int FEW = 16;

    private static final int RESERVE_SHIFT = 3;
    private static final int FEW_SHIFT = 6;

    private FairShare() {}

    /**
     * Whether the holder of {@code held} of the {@code used} entries, limited to 1/divisor of the free space, may add
     * one.
     */
    public static boolean admits(long held, long used, long capacity, int divisor) {
        return held * divisor < capacity - (capacity >> RESERVE_SHIFT) - used
                || (used < capacity && held < Math.clamp(capacity >> FEW_SHIFT, 2, FEW));
    }
}
