package dev.bourse.market.message;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Packs the column {@link StateField#DECIMALS}, which tells how the decimals of a record differ from those of its
 * instrument. From the lowest byte on, it has the extra decimals of prices, those of sizes, the decimals that averages
 * lack, and the digits that were cut from the session's volume. The upper 32 bits hold the value of the digits that
 * were cut. Bit 23 marks the close of a bar, and bit 22 a seed. From data version 5 on, bits 19 to 21 hold the
 * {@link #barMinutes}, and bits 29 to 31 the age of the session in days.
 */
public final class StateDecimals {
    /** The {@link #barMinutes} of a daily bar. */
    public static final int DAILY = 1_440;

    /** The maximum number of volume digits in the upper 32 bits. That is enough for 10^9 trades of the largest size. */
    private static final int REST_DIGITS = 9;

    private static final long CLOSE = 1L << 23;
    private static final long SEED = 1L << 22;
    private static final long MARKS = CLOSE | SEED | (7L << 19) | (7L << 29);
    private static final int[] BAR_MINUTES = {0, 1, 5, 10, 15, 30, 60, DAILY};
    private static final long DAY = 86_400_000;

    private StateDecimals() {}

    /** Marks a record as the one with which a bar closes. Its time is the bar's last millisecond. */
    public static void markClose(long[] record, int at) {
        record[at + StateField.DECIMALS.ordinal()] |= CLOSE;
    }

    /** See {@link #markClose}. */
    public static boolean isClose(long packed) {
        return (packed & CLOSE) != 0;
    }

    /** Marks a record as the result of a {@link TickFlags#SEED}. */
    public static void markSeed(long[] record, int at) {
        record[at + StateField.DECIMALS.ordinal()] |= SEED;
    }

    static boolean isSeed(long packed) {
        return (packed & SEED) != 0;
    }

    /** Notes the length of the latest bar and the end of the session's date in a record that has its time. */
    public static void markSession(long periodMillis, long dateEnd, long[] record, int at) {
        int period = periodMillis >= DAY ? 7 : 0;
        while (period < 6 && BAR_MINUTES[period] < periodMillis / 60_000) {
            period++;
        }
        long time = record[at + StateField.TIME.ordinal()];
        long age = time < dateEnd ? 0 : Math.clamp((time - dateEnd) / DAY + 1, 0, 7);
        record[at + StateField.DECIMALS.ordinal()] |= ((long) period << 19) | (age << 29);
    }

    /** The length of the latest bar: 0 for ticks, {@link #DAILY}, or else the next usual length up to an hour. */
    public static int barMinutes(long packed) {
        return BAR_MINUTES[(int) (packed >> 19) & 7];
    }

    /** Moves the time of a later quote, split or bar close back to the session's date, by up to a week. */
    public static long sessionTime(long time, long packed) {
        return time - ((packed >> 29) & 7) * DAY;
    }

    /** The column for a state with this scale. */
    public static long pack(Instrument instrument, Scale scale) {
        long price = (long) scale.price() - instrument.priceDecimals();
        long size = (long) scale.size() - instrument.sizeDecimals();
        long lacking = (long) scale.price() + StateField.FINE_DECIMALS - scale.fine();
        return (price & 0xff) | ((size & 0xff) << 8) | (lacking << 16);
    }

    /** The reverse of {@link #pack}. */
    public static Scale scale(Instrument instrument, long packed) {
        int price = instrument.priceDecimals() + part(packed, 0);
        return new Scale(price, instrument.sizeDecimals() + part(packed, 1), price + fineDigits(packed));
    }

    /** The decimals that averages have in addition to those of prices. */
    public static int fineDigits(long packed) {
        return StateField.FINE_DECIMALS - part(packed, 2);
    }

    /** Writes a session's volume of any size into a record that has its decimals already. */
    public static void putVolume(BigInteger units, long[] record, int at) {
        int cut = 0;
        BigInteger leading = units;
        while (leading.bitLength() >= Long.SIZE) {
            leading = leading.divide(BigInteger.TEN);
            cut++;
        }
        long rest = units.mod(BigInteger.TEN.pow(cut))
                .divide(BigInteger.TEN.pow(Math.max(0, cut - REST_DIGITS)))
                .longValueExact();
        record[at + StateField.SESSION_VOLUME.ordinal()] = leading.longValueExact();
        record[at + StateField.DECIMALS.ordinal()] |= ((long) cut << 24) | (rest << Integer.SIZE);
    }

    /** The decimals of the column {@link StateField#SESSION_VOLUME}. They can be negative. */
    static int ofVolume(Instrument instrument, long packed) {
        return instrument.sizeDecimals() + part(packed, 1) - part(packed, 3);
    }

    /** The part of the session's volume that its column lacks. */
    static BigDecimal restOfVolume(Instrument instrument, long packed) {
        return BigDecimal.valueOf(
                (packed >> Integer.SIZE) & Integer.MAX_VALUE,
                ofVolume(instrument, packed) + Math.min(part(packed, 3), REST_DIGITS));
    }

    private static int part(long packed, int index) {
        return (byte) ((packed & ~MARKS) >>> (index * Byte.SIZE));
    }
}
