package dev.bourse.simulator.facts;

import java.util.Locale;

/** A statistic that is similar in all real markets. Its range covers five US stocks and an index future. */
public enum StylizedFact {
    KURTOSIS("excess kurtosis of 10 s returns", 2.5, 25, ""),
    VOLATILITY_CLUSTERING("autocorrelation of absolute 10 s returns", 0.07, 0.25, ""),
    SIGN_MEMORY("autocorrelation of the signs of aggressive orders", 0.3, 0.7, ""),
    BURSTINESS("variance / mean of the aggressive orders in 10 s", 5, 40, ""),
    OPENING_VOLUME("volume in the first half hour / at midday", 2, 5, ""),
    TRADING_MESSAGES_PERCENT("share of order messages that trade", 4, 10, " %"),
    MINUTE_DEVIATION_BPS("deviation of one-minute returns", 1, 10, " bp");

    private final String label;
    private final double low;
    private final double high;
    private final String unit;

    StylizedFact(String label, double low, double high, String unit) {
        this.label = label;
        this.low = low;
        this.high = high;
        this.unit = unit;
    }

    /** The fact in words. */
    public String label() {
        return label;
    }

    /** The name of its column in a table. */
    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether real markets have such a value. */
    public boolean isRealistic(double value) {
        return value >= low && value <= high;
    }

    /** The range of real markets in words. */
    public String range() {
        return (low + " to " + high + " ").replace(".0 ", " ").strip() + unit;
    }

    /** A value with its unit. */
    public String format(double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%.2f%s", value, unit) : "too few trades";
    }
}
