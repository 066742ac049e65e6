package dev.bourse.exchange.matching;

/** Decides which of the orders at one price trade. With each policy, a better price trades first. */
public enum MatchingPolicy {
    /** The oldest order trades first. */
    PRICE_TIME,
    /**
     * Each order trades in proportion to its displayed quantity, rounded down. The oldest orders get one of the
     * remaining lots each.
     */
    PRO_RATA,
    /** The order with the largest displayed quantity trades first. Among equal ones, the oldest trades first. */
    PRICE_SIZE_TIME;

    private static final MatchingPolicy[] ALL = values();

    /** Returns the number of the policy in snapshots and messages. */
    public int code() {
        return ordinal();
    }

    /** Returns the policy with a {@link #code}. */
    public static MatchingPolicy of(int code) {
        return ALL[code];
    }
}
