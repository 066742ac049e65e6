package dev.bourse.reporting.live;

/**
 * An asset of the exchange.
 *
 * @param id its id at the exchange
 * @param symbol its symbol
 * @param decimals number of decimals of an amount. The smallest unit is 10^-{@code decimals}.
 */
public record ReplicaAsset(int id, String symbol, int decimals) {}
