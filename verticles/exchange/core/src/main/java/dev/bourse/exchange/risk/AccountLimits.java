package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Ledger;

/**
 * The risk limits of each account over all instruments, and the number of its orders in the current second of the log's
 * time. A limit of 0 means no limit, and -1 allows nothing. The values are in the account's record, which is identified
 * by its address. Not thread-safe.
 *
 * <p>An account of a firm has two <em>sets</em> of limits, the operator's and the firm's. Neither can change the
 * other's, and the stricter limit counts.
 */
public final class AccountLimits {
    /** High half: the low 32 bits of the second, which repeat after 136 years. Low half: the number of orders. */
    private static final int RATE = Ledger.RISK;

    /** The index of the word with the limit for the quantity of an order. */
    public static final int ORDER_QUANTITY = 1;
    /** The index of the word with the limit for the value of an order. */
    public static final int ORDER_VALUE = 2;
    /** The index of the word with the limit for the position. */
    public static final int POSITION = 3;
    /** The index of the word with the limit for the day's volume. */
    public static final int DAY_VOLUME = 4;

    private static final long MICROS_PER_SECOND = 1_000_000;

    private final Ledger ledger;

    /** Creates the limits in the records of a ledger. */
    public AccountLimits(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Returns the address of the limits that the account's firm has set, or of those of the operator. */
    public static int setOf(int account, boolean ofFirm) {
        return account + (ofFirm ? Ledger.FIRM_LIMITS : Ledger.LIMITS);
    }

    /** Changes the two limits of a set that count orders. */
    public void setOrders(int set, int maxOpenOrders, int maxOrdersPerSecond) {
        ledger.set(set, ((long) maxOpenOrders << Integer.SIZE) | (maxOrdersPerSecond & 0xFFFF_FFFFL));
    }

    /** Changes another limit of a set, such as {@link #POSITION}. */
    public void set(int set, int word, long limit) {
        ledger.set(set + word, limit);
    }

    /** Returns the maximum number of open orders in a set. */
    public int openOrdersIn(int set) {
        return (int) (ledger.get(set) >> Integer.SIZE);
    }

    /** Returns the maximum number of orders in a second in a set. */
    public int ordersPerSecondIn(int set) {
        return (int) ledger.get(set);
    }

    /** Returns another limit of a set, such as {@link #POSITION}. */
    public long in(int set, int word) {
        return ledger.get(set + word);
    }

    /** Returns the stricter of two limits. */
    public static long stricter(long one, long other) {
        return one == 0 ? other : other == 0 ? one : Math.min(one, other);
    }

    /** Returns the maximum number of open orders. {@code general} applies if the operator has set none. */
    public int maxOpenOrders(int account, int general) {
        int ofOperator = openOrdersIn(account + Ledger.LIMITS);
        return (int) stricter(ofOperator == 0 ? general : ofOperator, openOrdersIn(ofFirm(account)));
    }

    /** Returns the maximum number of place and replace commands in a second, 0 for no limit. */
    public int maxOrdersPerSecond(int account) {
        return (int) stricter(ordersPerSecondIn(account + Ledger.LIMITS), ordersPerSecondIn(ofFirm(account)));
    }

    /** Returns the maximum quantity of an order in lots, 0 for no limit. */
    public long maxOrderQuantity(int account) {
        return limit(account, ORDER_QUANTITY);
    }

    /** Returns the maximum value of an order in quote units, 0 for no limit. */
    public long maxOrderValue(int account) {
        return limit(account, ORDER_VALUE);
    }

    /**
     * Returns the maximum position in an instrument in lots, 0 for no limit. The position is what the account owns plus
     * its open buy orders.
     */
    public long maxPosition(int account) {
        return limit(account, POSITION);
    }

    /** Returns the maximum of traded and open lots of an instrument in a day, 0 for no limit. */
    public long maxDayVolume(int account) {
        return limit(account, DAY_VOLUME);
    }

    private long limit(int account, int word) {
        return stricter(in(account + Ledger.LIMITS, word), in(ofFirm(account), word));
    }

    /** For an account without a firm, returns a shared set of zeros, which avoids loading its third cache line. */
    private int ofFirm(int account) {
        return ledger.get(account + Ledger.FIRM) == Ledger.NONE ? Ledger.NONE : account + Ledger.FIRM_LIMITS;
    }

    /** Returns whether the account has reached its maximum number of orders in the second of this time. */
    public boolean isRateReached(int account, long timestampMicros) {
        int max = maxOrdersPerSecond(account);
        if (max <= 0) {
            return max < 0;
        }
        long rate = ledger.get(account + RATE);
        return (rate >>> Integer.SIZE) == second(timestampMicros) && (int) rate >= max;
    }

    /** Counts an accepted order for an account and for its firm, each only if it has a limit. */
    public void countOrder(int account, long timestampMicros) {
        count(account, timestampMicros);
        int firm = (int) ledger.get(account + Ledger.FIRM);
        if (firm != Ledger.NONE) {
            count(firm, timestampMicros);
        }
    }

    private void count(int account, long timestampMicros) {
        if (maxOrdersPerSecond(account) <= 0) {
            return;
        }
        long rate = ledger.get(account + RATE);
        long second = second(timestampMicros);
        boolean same = (rate >>> Integer.SIZE) == second;
        ledger.set(account + RATE, same ? rate + 1 : (second << Integer.SIZE) | 1);
    }

    private static long second(long timestampMicros) {
        return (timestampMicros / MICROS_PER_SECOND) & 0xFFFF_FFFFL;
    }
}
