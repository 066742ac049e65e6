package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * One session's cumulative volume at the end of each minute since the open. An instrument keeps thousands of these
 * numbers, so each takes only as many bytes as the largest one needs. Used by one thread.
 */
final class CumulativeVolume {
    /** A volume that has overflowed. */
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int GROWTH_MINUTES = 64;

    /** The minutes from {@link #first} to just before {@link #latest}, little endian. */
    private byte[] bytes = {};

    /** A common divisor of the stored numbers, such as 10^8 for whole shares with eight decimals. */
    private long unit = 100_000_000;

    private int width = 1;
    private int first = -1;
    private int latest = -1;
    private long total;

    /** The profile of a daily bar, which has no minutes. */
    static CumulativeVolume ofTotal(long volume) {
        CumulativeVolume profile = new CumulativeVolume();
        profile.total = volume;
        return profile;
    }

    /** Adds a size, which is negative for a cancel. The result is at least 0, and saturates at {@link #UNKNOWN}. */
    static long sum(long volume, long size) {
        return volume == UNKNOWN || size > UNKNOWN - volume ? UNKNOWN : Math.max(0, volume + size);
    }

    /** Multiplies a volume, and saturates at {@link #UNKNOWN}. */
    static long times(long volume, Ratio sizes) {
        return volume != UNKNOWN && sizes.fits(volume) ? sizes.times(volume) : UNKNOWN;
    }

    boolean hasMinutes() {
        return first >= 0;
    }

    /** The first minute with a trade, or -1. */
    int first() {
        return first;
    }

    /** The latest minute with a trade, or -1. */
    int latest() {
        return latest;
    }

    long total() {
        return total;
    }

    /** The volume from the open to the end of a minute. */
    long through(int minute) {
        if (minute >= latest) {
            return total;
        }
        long volume = 0;
        for (int at = minute < first ? -1 : width - 1; at >= 0; at--) {
            volume = (volume << Byte.SIZE) | Byte.toUnsignedLong(bytes[(minute - first) * width + at]);
        }
        return volume * unit;
    }

    /** Adds a size to any minute. */
    void add(int minute, long size) {
        if (first < 0) {
            first = minute;
            latest = minute;
        }
        for (; latest < minute; latest++) {
            put(latest, total);
        }
        for (int later = Math.max(first, minute); later < latest; later++) {
            put(later, sum(through(later), size));
        }
        total = sum(total, size);
    }

    /** Multiplies all sizes. */
    void adjust(Ratio sizes) {
        for (int minute = first; minute < latest; minute++) {
            put(minute, times(through(minute), sizes));
        }
        total = times(total, sizes);
    }

    private void put(int minute, long volume) {
        while (volume % unit != 0) {
            for (int stored = first; stored < latest; stored++) {
                putUnits(stored, through(stored) / unit * 10);
            }
            unit /= 10;
        }
        putUnits(minute, volume / unit);
    }

    private void putUnits(int minute, long volume) {
        int needed = Long.BYTES - Long.numberOfLeadingZeros(volume) / Byte.SIZE;
        if (needed > width) {
            byte[] wider = new byte[bytes.length / width * needed];
            for (int index = 0; index < latest - first; index++) {
                System.arraycopy(bytes, index * width, wider, index * needed, width);
            }
            bytes = wider;
            width = needed;
        }
        int offset = (minute - first) * width;
        if (offset == bytes.length) {
            bytes = Arrays.copyOf(bytes, offset + GROWTH_MINUTES * width);
        }
        for (int at = 0; at < width; at++) {
            bytes[offset + at] = (byte) (volume >>> (at * Byte.SIZE));
        }
    }

    void transfer(Snapshot snapshot) {
        width = snapshot.integer("bytes per minute", width, 1, Long.BYTES);
        unit = snapshot.number("unit", unit);
        first = snapshot.integer("first minute", first);
        total = snapshot.number("total volume", total);
        bytes = snapshot.bytes("cumulative volumes", bytes, 0, Math.max(0, latest - first) * width);
        if (snapshot.isLoading()) {
            latest = first + bytes.length / width;
        }
    }
}
