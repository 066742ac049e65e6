package dev.bourse.backtest;

import java.math.BigDecimal;

/** The largest fall of the equity from a previous high. */
final class Drawdown {
    private BigDecimal peak;
    private BigDecimal trough;
    private BigDecimal maxAmount = BigDecimal.ZERO;
    private BigDecimal maxRatio;

    Drawdown(BigDecimal equity) {
        peak = equity;
        trough = equity;
        maxRatio = Performance.ratio(maxAmount, peak).orElseThrow();
    }

    /** Takes the bounds of the current equity. Only highs and lows that are certain count. */
    void follow(BigDecimal atLeast, BigDecimal atMost) {
        if (atLeast.compareTo(peak) > 0) {
            peak = atLeast;
            trough = atLeast;
        } else if (atMost.compareTo(trough) < 0) {
            trough = atMost;
            maxAmount = maxAmount.max(peak.subtract(trough));
            maxRatio =
                    maxRatio.max(Performance.ratio(peak.subtract(trough), peak).orElseThrow());
        }
    }

    BigDecimal peak() {
        return peak;
    }

    BigDecimal maxAmount() {
        return maxAmount;
    }

    BigDecimal maxRatio() {
        return maxRatio;
    }
}
