package dev.bourse.marketdata.market;

/** Finds the differences between two snapshots of one side of a book. */
public final class LevelChanges {
    private LevelChanges() {}

    /** Receives the changed levels. Size and orders are 0 for a removed level. */
    @FunctionalInterface
    public interface Visitor {
        /** Called for each changed level. */
        void level(long price, long size, long orders);
    }

    /**
     * Visits the levels that differ, best first.
     *
     * @param old the previous side, in flat triples as in a {@link BookSnapshot}, empty if there was none
     * @param fresh the current side
     * @param buy whether the highest price is the best
     */
    public static void visit(long[] old, long[] fresh, boolean buy, Visitor visitor) {
        int a = 0;
        int b = 0;
        while (a < old.length || b < fresh.length) {
            boolean same = a < old.length && b < fresh.length && old[a] == fresh[b];
            if (!same && a < old.length && (b >= fresh.length || isBetter(old[a], fresh[b], buy))) {
                visitor.level(old[a], 0, 0);
                a += BookSnapshot.LEVEL;
                continue;
            }
            if (!same || old[a + 1] != fresh[b + 1] || old[a + 2] != fresh[b + 2]) {
                visitor.level(fresh[b], fresh[b + 1], fresh[b + 2]);
            }
            a += same ? BookSnapshot.LEVEL : 0;
            b += BookSnapshot.LEVEL;
        }
    }

    private static boolean isBetter(long price, long other, boolean buy) {
        return buy ? price > other : price < other;
    }
}
