package dev.bourse.crashtest.truth;

import java.math.BigDecimal;

/**
 * What the account has at stake in one instrument. Everything counts from the start of the run.
 *
 * @param currency the asset in which the instrument is paid
 * @param position bought less sold, less the fees that were paid in this asset
 * @param loss paid less received, with fees, less the value of the position at the last price
 */
public record Exposure(String symbol, String currency, BigDecimal position, int openOrders, BigDecimal loss) {}
