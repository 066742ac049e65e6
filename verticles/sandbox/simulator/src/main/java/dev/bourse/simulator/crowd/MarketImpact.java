package dev.bourse.simulator.crowd;

import java.util.Arrays;

/**
 * How far the market makers of a stock move their prices because of what they have sold. A maker knows its own fills
 * but not who was on the other side, so every order counts the same, and a trade between two others does not count.
 *
 * <p>The net quantity is forgotten at three speeds, and each remainder moves the price by a share of how far it would
 * sweep the book. This is the model of Alfonsi, Fruth and Schied (2010): the price is a rising function of a quantity
 * that only decays, so a round trip pays for the decay and earns nothing, in whatever parts or accounts it is made.
 */
final class MarketImpact {
    private static final double[] MEMORY_MICROS = {30e6, 600e6, 4 * 3_600e6};
    /**
     * A quantity that turns a remainder around moves it the root of 2 times as far as one that begins at 0. The sum
     * stays below the inverse of that, so that an order always pays more than it moves the price.
     */
    private static final double[] SHARES = {0.12, 0.18, 0.3};

    private final BookShape shape;
    private final double[] remainders = new double[SHARES.length];
    private long time;

    MarketImpact(BookShape shape) {
        this.shape = shape;
    }

    /** Records that the makers have sold this many lots, or bought them if it is negative. */
    void add(long lots) {
        for (int memory = 0; memory < remainders.length; memory++) {
            remainders[memory] += (double) lots;
        }
    }

    void clear() {
        Arrays.fill(remainders, 0);
    }

    /** The factor for the price at a time. */
    double factor(long now, double speed) {
        double passed = Math.max(0, now - time) * speed;
        time = now;
        double move = 0;
        for (int memory = 0; memory < remainders.length; memory++) {
            remainders[memory] /= growth(passed / MEMORY_MICROS[memory]);
            move += SHARES[memory] * shape.reach(remainders[memory]);
        }
        return move < 0 ? 1 / growth(-move) : growth(move);
    }

    /** The beginning of the exponential series, which costs far less than {@link StrictMath#exp}. */
    private static double growth(double exponent) {
        return 1 + exponent * (1 + exponent * (0.5 + exponent / 6));
    }
}
