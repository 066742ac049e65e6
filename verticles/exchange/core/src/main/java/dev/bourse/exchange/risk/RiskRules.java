package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Checks orders against the risk limits. The order of the checks is quantity, value, open orders, order rate, price
 * collar, position and day's volume. The stricter limit of the account and the instrument counts. The checks change
 * nothing, and accounts are identified by their addresses. Not thread-safe.
 */
public final class RiskRules {
    private final Accounts accounts;
    private final AccountLimits accountLimits;
    private final Exposures exposures;
    private final Capacities capacities;

    /** Creates the rules for the tables of a core. */
    public RiskRules(Accounts accounts, AccountLimits accountLimits, Exposures exposures, Capacities capacities) {
        this.accounts = accounts;
        this.accountLimits = accountLimits;
        this.exposures = exposures;
        this.capacities = capacities;
    }

    /**
     * Returns why the quantity or value of an order is rejected, or NULL_VAL. The value is in quote units without fee.
     */
    public RejectReason checkSize(int account, InstrumentLimits limits, long quantity, long value) {
        if (exceeds(quantity, accountLimits.maxOrderQuantity(account))
                || exceedsInstrument(account, quantity, limits.maxOrderQuantity())) {
            return RejectReason.MAX_ORDER_QUANTITY;
        }
        if (exceeds(value, accountLimits.maxOrderValue(account))
                || exceedsInstrument(account, value, limits.maxOrderValue())) {
            return RejectReason.MAX_ORDER_VALUE;
        }
        return RejectReason.NULL_VAL;
    }

    /** Returns MAX_OPEN_ORDERS if the account has reached its maximum number of open orders, otherwise NULL_VAL. */
    public RejectReason checkOpenOrders(int account) {
        return accounts.openOrders(account) >= maxOpenOrders(account)
                ? RejectReason.MAX_OPEN_ORDERS
                : RejectReason.NULL_VAL;
    }

    private int maxOpenOrders(int account) {
        return accountLimits.maxOpenOrders(
                account, accounts.isFirm(account) ? Integer.MAX_VALUE : capacities.ordersPerAccount());
    }

    /**
     * Returns ORDER_RATE if the account has reached its maximum number of orders in this second, otherwise NULL_VAL.
     */
    public RejectReason checkRate(int account, long timestampMicros) {
        return accountLimits.isRateReached(account, timestampMicros) ? RejectReason.ORDER_RATE : RejectReason.NULL_VAL;
    }

    /**
     * Returns why more open lots are rejected, or NULL_VAL.
     *
     * @param exposure the account's exposure in the instrument, or {@link Exposures#NONE}
     * @param positionLots lots of the base asset that the account owns
     */
    public RejectReason checkExposure(
            int account, InstrumentLimits limits, int exposure, boolean buy, long moreLots, long positionLots) {
        long openBuy = exposures.openBuy(exposure);
        if (buy) {
            long position = positionLots + openBuy + moreLots;
            boolean staysShort = positionLots < 0 && position <= 0;
            if (exceedsPosition(account, limits, position) && !staysShort) {
                return RejectReason.MAX_POSITION;
            }
        }
        long volume = moreLots + openBuy + exposures.openSell(exposure) + exposures.traded(exposure);
        if (exceeds(volume, accountLimits.maxDayVolume(account))
                || exceedsInstrument(account, volume, limits.maxDayVolume())) {
            return RejectReason.MAX_DAY_VOLUME;
        }
        return RejectReason.NULL_VAL;
    }

    /** Returns MAX_POSITION if the account would owe too many lots once all its sells have traded, or NULL_VAL. */
    public RejectReason checkShortPosition(
            int account, InstrumentLimits limits, int exposure, long moreLots, long positionLots) {
        long owed = exposures.openSell(exposure) + moreLots - positionLots;
        return owed > 0 && exceedsPosition(account, limits, owed) ? RejectReason.MAX_POSITION : RejectReason.NULL_VAL;
    }

    private boolean exceedsPosition(int account, InstrumentLimits limits, long lots) {
        return exceeds(lots, accountLimits.maxPosition(account))
                || exceedsInstrument(account, lots, limits.maxPosition());
    }

    private boolean exceedsInstrument(int account, long amount, long limit) {
        return exceeds(amount, limit) && !accounts.isExempt(account);
    }

    /** Returns the limit that caused a rejection, or 0 for other reasons. */
    public long limit(RejectReason reason, int account, InstrumentLimits limits) {
        return switch (reason) {
            case MAX_ORDER_QUANTITY -> stricter(accountLimits.maxOrderQuantity(account), limits.maxOrderQuantity());
            case MAX_ORDER_VALUE -> stricter(accountLimits.maxOrderValue(account), limits.maxOrderValue());
            case MAX_POSITION -> stricter(accountLimits.maxPosition(account), limits.maxPosition());
            case MAX_DAY_VOLUME -> stricter(accountLimits.maxDayVolume(account), limits.maxDayVolume());
            case MAX_OPEN_ORDERS -> Math.max(0, maxOpenOrders(account));
            case ORDER_RATE -> Math.max(0, accountLimits.maxOrdersPerSecond(account));
            default -> 0;
        };
    }

    private static long stricter(long one, long other) {
        return Math.max(0, AccountLimits.stricter(one, other));
    }

    private static boolean exceeds(long amount, long limit) {
        return limit != 0 && (amount > limit || amount < 0);
    }
}
