package dev.bourse.gateway.model;

import java.math.BigInteger;

/**
 * The value and the profit of positions, in smallest units of their quote asset.
 *
 * @param cost what the held quantity has cost with its fees. For a short position, the negated proceeds
 * @param value the held quantity at the last price
 * @param realisedProfit gains of the quantity that is no longer held, and dividends
 * @param dayProfit change of realised and unrealised profit in the present trading day
 */
public record Valuation(BigInteger cost, BigInteger value, BigInteger realisedProfit, BigInteger dayProfit) {
    /** The valuation of no position. */
    public static final Valuation ZERO =
            new Valuation(BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO);

    /** The profit of the held quantity at the last price. */
    public BigInteger unrealisedProfit() {
        return value.subtract(cost);
    }

    /** The sum of two valuations in the same asset. */
    public Valuation plus(Valuation other) {
        return new Valuation(
                cost.add(other.cost),
                value.add(other.value),
                realisedProfit.add(other.realisedProfit),
                dayProfit.add(other.dayProfit));
    }
}
