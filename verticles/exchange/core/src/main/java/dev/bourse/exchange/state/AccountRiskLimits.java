package dev.bourse.exchange.state;

/**
 * The risk limits of an account over all instruments. 0 means no limit, and -1 allows nothing.
 *
 * @param account account number
 * @param ofFirm whether the account's firm has set these limits, and not the operator
 * @param maxOpenOrders maximum number of open orders
 * @param maxOrdersPerSecond maximum number of orders placed or replaced in a second
 * @param maxOrderQuantity maximum quantity of an order in lots
 * @param maxOrderValue maximum value of an order in quote units
 * @param maxPosition maximum position in an asset in lots
 * @param maxDayVolume maximum of traded and open lots of an instrument in a day
 */
public record AccountRiskLimits(
        int account,
        boolean ofFirm,
        int maxOpenOrders,
        int maxOrdersPerSecond,
        long maxOrderQuantity,
        long maxOrderValue,
        long maxPosition,
        long maxDayVolume) {}
