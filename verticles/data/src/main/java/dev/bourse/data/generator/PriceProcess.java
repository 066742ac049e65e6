package dev.bourse.data.generator;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;

/**
 * The prices and sizes of one instrument at each step, computed from seed, symbol and step only. The return is the
 * weighted sum of a random walk shared by all instruments and one of its own. A typical daily return is 1 to 5 per
 * cent. Prices are multiples of the tick size.
 */
final class PriceProcess {
    private static final double DAY_MILLIS = 86_400_000;
    private static final double FURTHEST = 2;
    private static final int[] LOTS = {1, 1, 1, 1, 2, 2, 2, 3, 3, 4, 5, 5, 10, 10, 20, 100};

    private final long key;
    private final long marketKey;
    private final double reference;
    private final double own;
    private final double market;
    private final long tickSize;
    private final long lot;

    PriceProcess(Instrument instrument, long seed, long periodMillis) {
        this.key = Noise.key(seed, instrument.symbol());
        this.marketKey = Noise.key(seed, "");
        double step = squareRoot(periodMillis / DAY_MILLIS);
        double volatility = Noise.fraction(Noise.bits(key, -1));
        this.own = step * (0.008 + 0.042 * volatility * volatility);
        this.market = step * 0.008 * (0.4 + 1.2 * Noise.fraction(Noise.bits(key, -2)));
        this.tickSize = instrument.tickSize();
        this.reference = instrument.referencePrice() > 0 ? instrument.referencePrice() : generatedReference(instrument);
        this.lot = Math.max(instrument.lotSize(), boardLot(instrument));
    }

    /** Offset of the ticks within the period, so that instruments do not all tick at once. */
    long phaseMillis(long periodMillis) {
        return Math.floorMod(Noise.bits(key, -3), periodMillis);
    }

    /** Value of the shared random walk at a step, for {@link #price}. */
    double market(long step) {
        return Noise.walk(marketKey, step);
    }

    /** The price at a step, in the instrument's price units. */
    long price(long step, double marketWalk) {
        double logarithm = own * Noise.walk(key, step) + market * marketWalk;
        double price = reference * exponential(Math.max(-FURTHEST, Math.min(FURTHEST, logarithm)));
        long ticks = (long) (price / tickSize + 0.5);
        return Math.min(Math.max(ticks, 1), Instrument.MAX_PRICE / tickSize) * tickSize;
    }

    /** The size at a step, in the instrument's size units. Usually a few lots, rarely a hundred. */
    long size(long step) {
        return lot * LOTS[(int) (Noise.bits(key ^ 0x5bd1e995L, step) >>> 60)];
    }

    private double generatedReference(Instrument instrument) {
        return Decimals.power(instrument.priceDecimals()) * (5 + 195 * Noise.fraction(Noise.bits(key, -4)));
    }

    /** 100 units if sizes are whole numbers, otherwise a hundredth of a unit. */
    private static long boardLot(Instrument instrument) {
        return instrument.sizeDecimals() == 0 ? 100 : Math.max(1, Decimals.power(instrument.sizeDecimals()) / 100);
    }

    /** e to the power of x by its series. Exact to 12 digits for x from -2 to 2, and the same on all machines. */
    private static double exponential(double x) {
        double half = x / 8;
        double sum = 1;
        double term = 1;
        for (int n = 1; n <= 8; n++) {
            term = term * half / n;
            sum += term;
        }
        double square = sum * sum;
        double fourth = square * square;
        return fourth * fourth;
    }

    private static double squareRoot(double x) {
        return StrictMath.sqrt(x);
    }
}
