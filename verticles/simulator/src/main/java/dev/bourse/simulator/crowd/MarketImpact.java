package dev.bourse.simulator.crowd;

/**
 * How far outsiders have moved a price by what they bought from the market makers. It grows with the square root of the
 * net quantity. One part of the impact lasts as long as the position is held, and the rest decays.
 *
 * <p>The impact depends only on the net quantity of all outsiders together, and the book is always steeper than the
 * impact. So nobody profits from pushing the price and trading back, even with many small orders or many accounts.
 */
final class MarketImpact {
    /** The lasting and the decaying part of the impact, as shares of how far the same quantity would sweep the book. */
    private static final double LASTING = 0.42;

    private static final double FADING = 0.23;
    private static final double FADE_MICROS = 600e6;

    private final BookShape shape;
    private double position;
    private double recent;
    private long time;

    MarketImpact(BookShape shape) {
        this.shape = shape;
    }

    /** Records that outsiders have bought this many lots from market makers, or sold them if it is negative. */
    void add(long lots) {
        position += lots;
        recent += lots;
    }

    /**
     * Records that outsiders have bought this many lots from other traders who hit their resting orders. This can only
     * reduce the impact, or a resting order would move the price in its own favour by being filled.
     */
    void undo(long lots) {
        position = towardsZero(position, lots);
        recent = towardsZero(recent, lots);
    }

    void clear() {
        position = 0;
        recent = 0;
    }

    /** The factor for the price at a time. */
    double factor(long now, double speed) {
        if (recent != 0) {
            recent *= StrictMath.exp(Math.min(0, time - now) * speed / FADE_MICROS);
            recent = Math.abs(recent) < 1e-3 ? 0 : recent;
        }
        time = now;
        return position == 0 && recent == 0
                ? 1
                : StrictMath.exp(LASTING * shape.reach(position) + FADING * shape.reach(recent));
    }

    private static double towardsZero(double quantity, long change) {
        return Math.clamp(quantity + change, Math.min(quantity, 0), Math.max(quantity, 0));
    }
}
