package dev.bourse.market.message;

/**
 * The columns of a state record for a lookback of N ticks. They describe the N prices <em>before</em> the newest one,
 * and are {@link StateField#ABSENT} until there are N of them.
 */
public enum LookbackField {
    /** The highest of the previous N prices. */
    MAXIMUM,
    /** The lowest of the previous N prices. */
    MINIMUM,
    /** The average of the previous N prices. This column is <em>fine</em>, see {@link StateField}. */
    MEAN,
    /** The standard deviation of the previous N prices, as a population. This column is <em>fine</em>. */
    DEVIATION;

    /** The number of columns of a lookback. */
    public static final int COUNT = values().length;
}
