package dev.bourse.reporting.live;

import java.math.BigInteger;

/**
 * The risk of an account, in the smallest units of one quote asset.
 *
 * @param account the account
 * @param risk the loss if all open buy orders are filled, and then every instrument falls by its price range of the
 *     last hour. The fall is at least 1 %. The loss is rounded up for each instrument.
 * @param exposure the value at risk: holdings and open buy orders
 * @param holdings the holdings of assets that trade for the quote asset, at last prices
 * @param openBuys the open lots of buy orders, at last prices
 * @param cash the balance of the quote asset, including the part that is held for orders
 * @param openOrders number of open orders in all instruments
 */
public record RiskRow(
        int account,
        BigInteger risk,
        BigInteger exposure,
        BigInteger holdings,
        BigInteger openBuys,
        BigInteger cash,
        int openOrders) {}
