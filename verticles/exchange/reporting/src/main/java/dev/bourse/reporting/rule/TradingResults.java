package dev.bourse.reporting.rule;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/** The figures of the round trips and of the profit curve in one currency. Not thread-safe. */
public final class TradingResults {
    private int roundTrips;
    private int wins;
    private int losses;
    private BigDecimal won;
    private BigDecimal lost;
    private BigDecimal peak;
    private BigDecimal maxDrawdown;

    public TradingResults(int moneyDecimals) {
        won = BigDecimal.ZERO.setScale(moneyDecimals);
        lost = won;
        peak = won;
        maxDrawdown = won;
    }

    /** Counts a round trip that has ended. One that breaks even is neither a win nor a loss. */
    public void add(RoundTrip trip) {
        BigDecimal profit = trip.profit();
        roundTrips++;
        if (profit.signum() > 0) {
            wins++;
            won = won.add(profit);
        } else if (profit.signum() < 0) {
            losses++;
            lost = lost.add(profit);
        }
    }

    /** Takes the next point of a curve that begins at 0. */
    public void reach(BigDecimal profit) {
        peak = peak.max(profit);
        maxDrawdown = maxDrawdown.max(peak.subtract(profit));
    }

    public int roundTrips() {
        return roundTrips;
    }

    public int wins() {
        return wins;
    }

    public int losses() {
        return losses;
    }

    public Optional<BigDecimal> averageWin() {
        return average(won, wins);
    }

    /** Below 0. */
    public Optional<BigDecimal> averageLoss() {
        return average(lost, losses);
    }

    /** The largest fall of the profit from an earlier high. */
    public BigDecimal maxDrawdown() {
        return maxDrawdown;
    }

    private static Optional<BigDecimal> average(BigDecimal sum, int count) {
        return count == 0
                ? Optional.empty()
                : Optional.of(sum.divide(BigDecimal.valueOf(count), RoundingMode.HALF_EVEN));
    }
}
