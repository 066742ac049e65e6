package dev.bourse.data.generator;

/**
 * Random numbers by position instead of by order. The same key and position give the same number on all machines. Only
 * additions, multiplications and divisions of doubles are used, since Java defines their results exactly.
 */
final class Noise {
    /** Each octave is four times as slow and twice as strong as the one before, like a random walk. */
    private static final int OCTAVES = 9;

    private static final double SUM_OF_FOUR_MEAN = 131_070;
    private static final double SUM_OF_FOUR_DEVIATION = 37_837;
    private static final double WILD = 3;

    /** Scales the mixture of ordinary values and outliers back to a standard deviation of 1. */
    private static final double MIXTURE_DEVIATION = 1.224_744_871;

    private Noise() {}

    /** Mixes a key and a position to 64 bits that look random. */
    static long bits(long key, long place) {
        long z = key + place * 0x9e3779b97f4a7c15L;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }

    /** The key of a text for a seed. */
    static long key(long seed, String text) {
        long key = bits(seed, 1);
        for (int index = 0; index < text.length(); index++) {
            key = bits(key ^ text.charAt(index), index + 2);
        }
        return key;
    }

    /** A number from 0 to below 1. */
    static double fraction(long bits) {
        return (bits >>> 11) * 0x1p-53;
    }

    /**
     * A random value with mean 0 and standard deviation 1. One value in sixteen is multiplied by three, so the tails
     * are fatter than those of the normal distribution.
     */
    static double shock(long bits) {
        long sum = (bits & 0xffff) + (bits >>> 16 & 0xffff) + (bits >>> 32 & 0xffff) + (bits >>> 48);
        double calm = (sum - SUM_OF_FOUR_MEAN) / SUM_OF_FOUR_DEVIATION;
        boolean wild = (bits * 0xd6e8feb86659fd93L) >>> 60 == 0;
        return (wild ? calm * WILD : calm) / MIXTURE_DEVIATION;
    }

    /** The value of a random walk at a position of 0 or more. It stays close to 0. */
    static double walk(long key, long place) {
        double sum = 0;
        double strength = 1;
        for (int octave = 0; octave < OCTAVES; octave++) {
            int shift = 2 * octave;
            long cell = place >>> shift;
            double part = (place & ((1L << shift) - 1)) / (double) (1L << shift);
            long octaveKey = key + octave * 0x632be59bd9b4e019L;
            double left = shock(bits(octaveKey, cell));
            double value = octave == 0 ? left : left + part * (shock(bits(octaveKey, cell + 1)) - left);
            sum += strength * value;
            strength *= 2;
        }
        return sum;
    }
}
