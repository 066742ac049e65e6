package dev.bourse.backtest;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The measures of a backtest. docs/guides/backtest.md defines them. */
public enum Measure {
    NET_PROFIT,
    TOTAL_RETURN,
    BUY_AND_HOLD_RETURN,
    BENCHMARK_RETURN,
    FINAL_EQUITY,
    MAX_DRAWDOWN,
    MAX_DRAWDOWN_AMOUNT,
    WORST_CASE_DRAWDOWN,
    MAX_EXPOSURE,
    DAYS,
    ANNUAL_RETURN,
    ANNUAL_VOLATILITY,
    SHARPE_RATIO,
    SORTINO_RATIO,
    CALMAR_RATIO,
    SIGNALS,
    ORDERS,
    TRADES,
    TURNOVER,
    FEES,
    DIVIDENDS,
    ROUND_TRIPS,
    WIN_RATE,
    PROFIT_FACTOR,
    AVERAGE_WIN,
    AVERAGE_LOSS;

    private static final Set<Measure> SHARES = EnumSet.of(
            TOTAL_RETURN,
            BUY_AND_HOLD_RETURN,
            BENCHMARK_RETURN,
            MAX_DRAWDOWN,
            WORST_CASE_DRAWDOWN,
            ANNUAL_RETURN,
            ANNUAL_VOLATILITY,
            WIN_RATE);

    /** The name in tables, such as {@code net_profit}. */
    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name for people, such as {@code Net profit}. */
    public String label() {
        return name().charAt(0) + column().substring(1).replace('_', ' ');
    }

    /** A value for people, such as {@code 1,200.50} or {@code 3.25 %}. */
    public String format(BigDecimal value) {
        if (SHARES.contains(this)) {
            return String.format(Locale.ROOT, "%,.2f %%", value.movePointRight(2));
        }
        boolean isRatio = this == PROFIT_FACTOR || name().endsWith("_RATIO");
        return String.format(Locale.ROOT, "%,." + (isRatio ? 2 : value.scale()) + "f", value);
    }
}
