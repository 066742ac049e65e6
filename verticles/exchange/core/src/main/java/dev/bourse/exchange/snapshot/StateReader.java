package dev.bourse.exchange.snapshot;

import java.math.BigInteger;

/** Reads the state that a {@link StateWriter} has written, in the same order. Used on the core's thread. */
public interface StateReader {

    /**
     * Returns the next number.
     *
     * @throws SnapshotException if there is none or its block is damaged
     */
    long getLong();

    /**
     * Returns the next number.
     *
     * @param what the name of the value, for the error message
     * @throws SnapshotException if the number is below {@code min} or above {@code max}
     */
    default int getInt(String what, int min, int max) {
        long value = getLong();
        if (value < min || value > max) {
            throw new SnapshotException(what + " is " + value + ", it must be " + min + " to " + max);
        }
        return (int) value;
    }

    /** Reads numbers into {@code values[from]} to {@code values[to - 1]}. */
    default void getLongs(long[] values, int from, int to) {
        for (int i = from; i < to; i++) {
            values[i] = getLong();
        }
    }

    /** Reads numbers into {@code values[from]} to {@code values[to - 1]}. */
    default void getInts(int[] values, int from, int to) {
        for (int i = from; i < to; i++) {
            values[i] = (int) getLong();
        }
    }

    /** Returns the next text, which must have at most {@code max} characters. */
    default String getText(String what, int max) {
        int length = getInt("length of " + what, 0, max);
        char[] text = new char[length];
        for (int i = 0; i < length; i++) {
            text[i] = (char) getInt("character of " + what, 0, Character.MAX_VALUE);
        }
        return new String(text);
    }

    /** Returns the next boolean. */
    default boolean getFlag(String what) {
        return getInt(what, 0, 1) == 1;
    }

    /** Returns the next integer of any size. */
    default BigInteger getNumber(String what) {
        byte[] bytes = new byte[getInt("bytes of " + what, 1, 1_024)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) getInt("byte of " + what, Byte.MIN_VALUE, Byte.MAX_VALUE);
        }
        return new BigInteger(bytes);
    }
}
