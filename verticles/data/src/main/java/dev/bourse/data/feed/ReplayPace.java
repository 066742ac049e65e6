package dev.bourse.data.feed;

/**
 * Schedules the ticks of a replay. The distance of a tick to the first one is the original distance divided by the
 * speed. A tick that is older than an earlier one is due at once, so the order stays. Used by one thread.
 */
public final class ReplayPace {
    /** Replays as fast as the ticks are accepted. */
    public static final double MAXIMUM = Double.POSITIVE_INFINITY;

    private final double speed;
    private long firstEvent = -1;
    private long begunMillis;

    /** @param speed 1 for the original speed, N for N times as fast, {@link #MAXIMUM} for no delays */
    public ReplayPace(double speed) {
        if (!(speed > 0)) {
            throw new IllegalArgumentException("speed must be above 0, but is '" + speed + "'");
        }
        this.speed = speed;
    }

    /**
     * The time in milliseconds until a tick is due, 0 if it is due.
     *
     * @param eventTime time of the tick in milliseconds since 1970
     * @param nowMillis current time in milliseconds
     */
    public long delayMillis(long eventTime, long nowMillis) {
        if (speed == MAXIMUM) {
            return 0;
        }
        if (firstEvent < 0) {
            firstEvent = eventTime;
            begunMillis = nowMillis;
        }
        long due = begunMillis + (long) Math.ceil((eventTime - firstEvent) / speed);
        return Math.max(0, due - nowMillis);
    }

    /**
     * Parses a speed: {@code max}, or a number from 0.001 to 1,000,000 followed by x.
     *
     * @throws IllegalArgumentException if the text is not a speed
     */
    public static double parse(String text) {
        if (text.equals("max")) {
            return MAXIMUM;
        }
        try {
            double speed = text.endsWith("x") ? Double.parseDouble(text.substring(0, text.length() - 1)) : -1;
            if (speed >= 0.001 && speed <= 1_000_000) {
                return speed;
            }
        } catch (NumberFormatException noNumber) {
            // Reported below, like a number out of range.
        }
        throw new IllegalArgumentException("the speed must be max, or 0.001x to 1000000x, but is '" + text + "'");
    }
}
