package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Ledger;

/**
 * The risk limits of each account over all instruments, and the number of its orders in the current second of the log's
 * time. A limit of 0 means no limit, and -1 allows nothing. The values are in the account's record, which is identified
 * by its address. Not thread-safe.
 */
public final class AccountLimits {
    /** High half: the low 32 bits of the second, which repeat after 136 years. Low half: the number of orders. */
    private static final int RATE = Ledger.RISK;

    private static final int MAX_OPEN_ORDERS_AND_RATE = Ledger.RISK + 1;
    private static final int MAX_ORDER_QUANTITY = Ledger.LIMITS;
    private static final int MAX_ORDER_VALUE = Ledger.LIMITS + 1;
    private static final int MAX_POSITION = Ledger.LIMITS + 2;
    private static final int MAX_DAY_VOLUME = Ledger.LIMITS + 3;
    private static final long MICROS_PER_SECOND = 1_000_000;

    private final Ledger ledger;

    /** Creates the limits in the records of a ledger. */
    public AccountLimits(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Sets all limits of an account. */
    public void set(
            int account,
            int maxOpenOrders,
            int maxOrdersPerSecond,
            long maxOrderQuantity,
            long maxOrderValue,
            long maxPosition,
            long maxDayVolume) {
        ledger.set(
                account + MAX_OPEN_ORDERS_AND_RATE,
                ((long) maxOpenOrders << Integer.SIZE) | (maxOrdersPerSecond & 0xFFFF_FFFFL));
        ledger.set(account + MAX_ORDER_QUANTITY, maxOrderQuantity);
        ledger.set(account + MAX_ORDER_VALUE, maxOrderValue);
        ledger.set(account + MAX_POSITION, maxPosition);
        ledger.set(account + MAX_DAY_VOLUME, maxDayVolume);
    }

    /** Returns the maximum number of open orders. 0 means {@link Capacities#ordersPerAccount}. */
    public int maxOpenOrders(int account) {
        return (int) (ledger.get(account + MAX_OPEN_ORDERS_AND_RATE) >> Integer.SIZE);
    }

    /** Returns the maximum number of place and replace commands in a second, 0 for no limit. */
    public int maxOrdersPerSecond(int account) {
        return (int) ledger.get(account + MAX_OPEN_ORDERS_AND_RATE);
    }

    /** Returns the maximum quantity of an order in lots, 0 for no limit. */
    public long maxOrderQuantity(int account) {
        return ledger.get(account + MAX_ORDER_QUANTITY);
    }

    /** Returns the maximum value of an order in quote units, 0 for no limit. */
    public long maxOrderValue(int account) {
        return ledger.get(account + MAX_ORDER_VALUE);
    }

    /**
     * Returns the maximum position in an instrument in lots, 0 for no limit. The position is what the account owns plus
     * its open buy orders.
     */
    public long maxPosition(int account) {
        return ledger.get(account + MAX_POSITION);
    }

    /** Returns the maximum of traded and open lots of an instrument in a day, 0 for no limit. */
    public long maxDayVolume(int account) {
        return ledger.get(account + MAX_DAY_VOLUME);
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
