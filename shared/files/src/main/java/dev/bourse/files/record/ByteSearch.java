package dev.bourse.files.record;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Searches and parses short texts, eight bytes at a time. */
public final class ByteSearch {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long LOW_BITS = EACH_BYTE * 0x7f;

    /** Multiplying by this gathers the top bits of all eight bytes in the highest byte. */
    private static final long GATHER = 0x0002_0408_1020_4081L;

    private static final long GOLDEN_RATIO = 0x9e37_79b9_7f4a_7c15L;

    private ByteSearch() {}

    /** The first place of a character of ASCII in {@code bytes[from, to)}, or {@code to} if it is not there. */
    public static int find(byte[] bytes, int from, int to, char wanted) {
        for (int at = from; at < to; at += Long.BYTES) {
            long marks = marks(bytes, at, wanted);
            if (marks != 0) {
                return Math.min(to, at + first(marks));
            }
        }
        return to;
    }

    /**
     * A mask with one bit for each of the 1 to 64 bytes in {@code bytes[from, to)}, set where the wanted character is.
     */
    public static long places(byte[] bytes, int from, int to, char wanted) {
        long places = 0;
        for (int at = from; at < to; at += Long.BYTES) {
            places |= ((marks(bytes, at, wanted) * GATHER) >>> (Long.SIZE - Byte.SIZE)) << (at - from);
        }
        return places & (-1L >>> (Long.SIZE - (to - from)));
    }

    /** Marks the wanted character, which must not be 0, in the next eight bytes by setting the top bit of its byte. */
    private static long marks(byte[] bytes, int at, char wanted) {
        return zeros(word(bytes, at) ^ (EACH_BYTE * wanted));
    }

    /**
     * A mask with one bit for each of the next 64 bytes. It is set for the two given characters, and for any byte that
     * is not printable ASCII.
     */
    public static long specialPlaces(byte[] bytes, int from, char one, char other) {
        long places = 0;
        for (int at = 0; at < Long.SIZE; at += Long.BYTES) {
            places |= ((specialMarks(word(bytes, from + at), one, other) * GATHER) >>> (Long.SIZE - Byte.SIZE)) << at;
        }
        return places;
    }

    private static long specialMarks(long word, char one, char other) {
        long low = word & LOW_BITS;
        long unprintable = (word | (low + EACH_BYTE) | ~(low + EACH_BYTE * (0x80 - ' '))) & ~LOW_BITS;
        return unprintable | zeros(word ^ (EACH_BYTE * one)) | zeros(word ^ (EACH_BYTE * other));
    }

    /** A bit for each of the next eight bytes that is below the space. */
    public static long controlMarks(byte[] bytes, int at) {
        return zeros(word(bytes, at) & ~(EACH_BYTE * 0x1f)) & lowBytes(bytes.length - at);
    }

    /** The index of the first marked byte. */
    public static int first(long marks) {
        return Long.numberOfTrailingZeros(marks) >>> 3;
    }

    /** The value of 1 to 8 digits, or -1 for any other text. */
    public static long digits(byte[] bytes, int from, int to) {
        if (to <= from || to - from > Long.BYTES) {
            return -1;
        }
        long digits = (word(bytes, from) ^ (EACH_BYTE * '0')) << (Long.SIZE - (to - from) * Byte.SIZE);
        if (((digits | (digits + EACH_BYTE * 6)) & ~(EACH_BYTE * 0x0f)) != 0) {
            return -1;
        }
        long pairs = (digits * 10 + (digits >>> 8)) & 0x00ff_00ff_00ff_00ffL;
        long fours = (pairs * 100 + (pairs >>> 16)) & 0x0000_ffff_0000_ffffL;
        return (fours * 10_000 + (fours >>> 32)) & 0xffff_ffffL;
    }

    /** The first 0 to 8 bytes of {@code bytes[from, to)} as a number. With the length, it identifies a short text. */
    public static long head(byte[] bytes, int from, int to) {
        int half = 4 * Math.min(to - from, Long.BYTES);
        return word(bytes, from) & ~(-1L << half << half);
    }

    /** A hash of such a number, whose lowest bits depend on all bytes. */
    public static int hash(long word) {
        return (int) (((word ^ (word >>> Integer.SIZE)) * GOLDEN_RATIO) >>> Integer.SIZE);
    }

    private static long zeros(long word) {
        return ~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS);
    }

    /** The next eight bytes from the lowest bits on, with zeros after the end of the array. */
    private static long word(byte[] bytes, int at) {
        return at <= bytes.length - Long.BYTES ? (long) WORDS.get(bytes, at) : lastWord(bytes, at);
    }

    private static long lastWord(byte[] bytes, int at) {
        long word = 0;
        for (int index = bytes.length - 1; index >= at; index--) {
            word = (word << Byte.SIZE) | (bytes[index] & 0xff);
        }
        return word;
    }

    private static long lowBytes(int count) {
        return -1L >>> (Math.max(0, Long.BYTES - count) * Byte.SIZE);
    }
}
