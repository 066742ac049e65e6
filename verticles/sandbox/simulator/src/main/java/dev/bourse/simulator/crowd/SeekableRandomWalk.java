package dev.bourse.simulator.crowd;

/**
 * A random walk of which any point can be computed without the others. It halves the time again and again, and draws
 * the middle of each half between its ends. The halves share their parent's variance unequally, so calm and wild
 * stretches follow each other, as with the crowd. Immutable.
 */
final class SeekableRandomWalk {
    /** The minutes that it covers, which are more than ten years. */
    private static final double SPAN = 1 << 23;
    /** The last halves are a quarter of a second long. */
    private static final int HALVINGS = 25;
    /**
     * Stretches longer than about a month split their variance equally and move less, like prices that revert to the
     * mean.
     */
    private static final int LONG_HALVINGS = 7;

    /** From there down to about a day, the halves differ most, which gives the returns of days their fat tails. */
    private static final int DAY_HALVINGS = 13;

    private final long key;
    private final double volatility;

    /** @param volatility the deviation of its change in a minute */
    SeekableRandomWalk(long seed, String name, double volatility) {
        this.key = new SeededRandom(seed, "past " + name).bits();
        this.volatility = volatility;
    }

    double at(double minutes) {
        double position = Math.min(minutes / SPAN, 1);
        double variance = SPAN * volatility * volatility;
        double left = 0;
        double right = 0;
        long node = 1;
        for (int halving = 0; halving < HALVINGS; halving++) {
            double share = share(halving, node);
            double deviation = Math.sqrt(variance * share * (1 - share)) * Math.min(1, (halving + 1.0) / LONG_HALVINGS);
            double middle = left + (right - left) * share + deviation * normal(node);
            boolean first = position < 0.5;
            left = first ? left : middle;
            right = first ? middle : right;
            variance *= first ? share : 1 - share;
            position = 2 * position - (first ? 0 : 1);
            node = 2 * node + (first ? 0 : 1);
        }
        return left + (right - left) * position;
    }

    /** The first half's share of the variance. The first day has the usual one, so that it joins the crowd's days. */
    private double share(int halving, long node) {
        if (halving >= DAY_HALVINGS) {
            return 0.5 + 0.07 * normal(-node);
        }
        return halving < LONG_HALVINGS || Long.bitCount(node) == 1
                ? 0.5
                : Math.clamp(0.5 + 0.22 * normal(-node), 0.15, 0.85);
    }

    /** A number from a bell curve that depends only on this walk and the index. */
    double normal(long index) {
        return SeededRandom.normal(bits(index));
    }

    /** Random bits that depend only on this walk and the index. The mixing is that of SplitMix64. */
    long bits(long index) {
        long bits = key + index * 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
