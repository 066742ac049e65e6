package dev.bourse.simulator.crowd;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The random numbers of one part of the crowd, by the algorithm xoshiro256++. Its state is a SHA-256 of the seed and
 * the part's name. So one part says nothing about the seed or another part, and a part that draws more numbers does not
 * change the others.
 */
final class SeededRandom {
    private static final double SUM_TO_NORMAL = Math.sqrt(3) / 65_536;

    private long first;
    private long second;
    private long third;
    private long fourth;

    SeededRandom(long seed, String name) {
        try {
            ByteBuffer hash = ByteBuffer.wrap(
                    MessageDigest.getInstance("SHA-256").digest((seed + " " + name).getBytes(StandardCharsets.UTF_8)));
            first = hash.getLong();
            second = hash.getLong();
            third = hash.getLong();
            fourth = hash.getLong();
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    long bits() {
        long result = Long.rotateLeft(first + fourth, 23) + first;
        long shifted = second << 17;
        third ^= first;
        fourth ^= second;
        second ^= third;
        first ^= fourth;
        third ^= shifted;
        fourth = Long.rotateLeft(fourth, 45);
        return result;
    }

    /** Above 0 and up to 1. */
    double uniform() {
        return ((bits() >>> 11) + 1) * 0x1p-53;
    }

    double between(double low, double high) {
        return low + (high - low) * uniform();
    }

    /** From 0 to below the bound. */
    int below(int bound) {
        return (int) (((bits() >>> 32) * bound) >>> 32);
    }

    /** 1 or -1, with this mean. */
    int sign(double mean) {
        return 2 * uniform() - 1 <= mean ? 1 : -1;
    }

    double normal() {
        return normal(bits());
    }

    /** A bell curve with mean 0 and deviation 1 that ends at 3.5: the sum of four uniform numbers. */
    static double normal(long bits) {
        long sum = (bits & 0xFFFF) + (bits >>> 16 & 0xFFFF) + (bits >>> 32 & 0xFFFF) + (bits >>> 48);
        return (sum - 2 * 0xFFFF) * SUM_TO_NORMAL;
    }

    /** The microseconds until the next event, at this rate of events a second. */
    long delay(double rate) {
        return 1 + (long) Math.min(-StrictMath.log(uniform()) / rate * 1e6, 1e17);
    }
}
