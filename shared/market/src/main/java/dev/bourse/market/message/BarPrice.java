package dev.bourse.market.message;

import dev.bourse.market.bar.BarRecord;
import java.util.List;

/** The path through a bar, for whatever needs single prices. Data version 4 logs a bar as these four ticks. */
public enum BarPrice {
    /** Has no volume. A feed stores the bar's length in its size, see {@link #sizeOfOpen}. */
    OPEN(TickFlags.BAR_PART | TickFlags.NO_VOLUME),
    HIGH(TickFlags.BAR_PART | TickFlags.NO_VOLUME | TickFlags.NO_LAST),
    LOW(TickFlags.BAR_PART | TickFlags.NO_VOLUME | TickFlags.NO_LAST),
    /** Carries the bar's whole volume. */
    CLOSE(TickFlags.BAR_CLOSE | TickFlags.NO_COUNT);

    private static final List<BarPrice> RISING = List.of(OPEN, LOW, HIGH, CLOSE);
    private static final List<BarPrice> FALLING = List.of(OPEN, HIGH, LOW, CLOSE);
    private static final long MINUTE_MILLIS = 60_000;

    private final int flags;

    BarPrice(int flags) {
        this.flags = flags;
    }

    /** The tick order. A bar is rising unless it closes below its open, and then its low comes before its high. */
    public static List<BarPrice> inOrder(boolean rising) {
        return rising ? RISING : FALLING;
    }

    /** The size of the open's tick for a bar of this length: the length in seconds, or 0 for a minute bar. */
    public static long sizeOfOpen(long lengthMillis) {
        return lengthMillis == MINUTE_MILLIS ? 0 : lengthMillis / 1_000;
    }

    /** The inverse of {@link #sizeOfOpen}. */
    public static long lengthMillis(long sizeOfOpen) {
        return sizeOfOpen == 0 ? MINUTE_MILLIS : sizeOfOpen * 1_000;
    }

    /** Whether a tick with these flags is the open of a bar. */
    public static boolean isOpen(int flags) {
        return TickFlags.isTrade(flags) && TickFlags.isBarPart(flags) && TickFlags.setsLast(flags);
    }

    /** This price of a bar, in its units. */
    public long of(BarRecord bar) {
        return switch (this) {
            case OPEN -> bar.open();
            case HIGH -> bar.high();
            case LOW -> bar.low();
            case CLOSE -> bar.close();
        };
    }

    /** The {@link TickFlags} of the tick. */
    public int flags() {
        return flags;
    }
}
