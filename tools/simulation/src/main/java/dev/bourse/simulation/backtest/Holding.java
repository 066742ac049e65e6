package dev.bourse.simulation.backtest;

import dev.bourse.simulation.backtest.BacktestListener.Fill;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The position in one instrument and the money that it has cost or brought. */
final class Holding {
    private final Consumer<BigDecimal> roundTrips;
    private BigDecimal position;
    private BigDecimal price = BigDecimal.ZERO;
    private BigDecimal firstPrice = BigDecimal.ZERO;
    private BigDecimal cash = BigDecimal.ZERO;
    private BigDecimal cashWhenFlat = BigDecimal.ZERO;
    private BigDecimal fees = BigDecimal.ZERO;
    private BigDecimal turnover = BigDecimal.ZERO;
    private long fills;

    /** @param roundTrips receives the profit after fees each time that the position is closed or reversed */
    Holding(int sizeDecimals, Consumer<BigDecimal> roundTrips) {
        this.roundTrips = roundTrips;
        this.position = BigDecimal.valueOf(0, sizeDecimals);
    }

    BigDecimal position() {
        return position;
    }

    BigDecimal price() {
        return price;
    }

    BigDecimal cash() {
        return cash;
    }

    BigDecimal value() {
        return position.multiply(price);
    }

    void mark(BigDecimal last) {
        price = last;
        if (firstPrice.signum() == 0) {
            firstPrice = last;
        }
    }

    void add(Fill fill) {
        BigDecimal after = position.add(fill.quantity());
        if (position.signum() != 0 && after.signum() != position.signum()) {
            BigDecimal closingFee =
                    fill.fee().multiply(position.abs()).divide(fill.quantity().abs(), MathContext.DECIMAL128);
            close(cash.add(position.multiply(fill.price())).subtract(closingFee));
        }
        BigDecimal cost = fill.quantity().multiply(fill.price());
        position = after;
        cash = cash.subtract(cost).subtract(fill.fee());
        fees = fees.add(fill.fee());
        turnover = turnover.add(cost.abs());
        fills++;
    }

    private void close(BigDecimal cashNow) {
        roundTrips.accept(cashNow.subtract(cashWhenFlat));
        cashWhenFlat = cashNow;
    }

    /** Fractions of a lot are paid in cash, so a split does not change the equity. */
    void split(BigDecimal newShares, BigDecimal oldShares, UnaryOperator<BigDecimal> wholeLots) {
        BigDecimal before = value();
        position = wholeLots.apply(position.multiply(newShares).divide(oldShares, MathContext.DECIMAL128));
        price = price.multiply(oldShares).divide(newShares, MathContext.DECIMAL64);
        firstPrice = firstPrice.multiply(oldShares).divide(newShares, MathContext.DECIMAL64);
        cash = cash.add(before).subtract(value());
        if (position.signum() == 0 && before.signum() != 0) {
            close(cash);
        }
    }

    BacktestResult.Contribution contribution(String symbol, long orders, BacktestTerms terms) {
        return new BacktestResult.Contribution(
                symbol,
                terms.money(cash.add(value())),
                terms.money(fees),
                terms.money(turnover),
                orders,
                fills,
                position,
                Performance.ratio(price.subtract(firstPrice), firstPrice));
    }
}
