package dev.bourse.simulation.backtest;

import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;

/**
 * The position in one instrument and its net cash flow. The cash flow stays in the instrument's currency, and each
 * amount is converted when it is read.
 */
final class Holding {
    private final FlowInstrument instrument;
    private final ContractTerms contract;
    private final BigDecimal marginShare;
    private final Consumer<BigDecimal> roundTrips;
    private BigDecimal rate;
    private BigDecimal position;
    private BigDecimal averagePrice = BigDecimal.ZERO;
    private BigDecimal price = BigDecimal.ZERO;
    private BigDecimal firstPrice = BigDecimal.ZERO;
    /** The first price in the account's currency, lowered so that dividends count as reinvested. */
    private double firstWorth;

    private BigDecimal cash = BigDecimal.ZERO;
    private BigDecimal cashWhenFlat = BigDecimal.ZERO;
    private BigDecimal fees = BigDecimal.ZERO;
    private BigDecimal turnover = BigDecimal.ZERO;
    private BigDecimal dividends = BigDecimal.ZERO;
    private boolean priced;
    private long orders;
    private long fills;

    /** @param roundTrips receives the profit after fees each time that the position is closed or reversed */
    Holding(FlowInstrument instrument, ContractTerms contract, Consumer<BigDecimal> roundTrips) {
        this.instrument = instrument;
        this.contract = contract;
        this.marginShare = BigDecimal.ONE.divide(contract.leverage(), MathContext.DECIMAL64);
        this.roundTrips = roundTrips;
        this.position = instrument.quantity(0);
        this.rate = contract.rate() instanceof ContractTerms.FixedRate(BigDecimal fixed) ? fixed : BigDecimal.ZERO;
    }

    FlowInstrument instrument() {
        return instrument;
    }

    ContractTerms contract() {
        return contract;
    }

    BigDecimal position() {
        return position;
    }

    /** A quantity in whole lots, rounded toward zero. */
    long lots(BigDecimal quantity) {
        return quantity.divide(instrument.lot(), 0, RoundingMode.DOWN).longValueExact();
    }

    boolean isPriced() {
        return priced;
    }

    BigDecimal price() {
        return price;
    }

    BigDecimal averagePrice() {
        return averagePrice;
    }

    /** An amount of the instrument's currency in that of the account. It is 0 until the rate is known. */
    BigDecimal converted(BigDecimal amount) {
        return amount.multiply(rate);
    }

    BigDecimal cash() {
        return converted(cash);
    }

    BigDecimal value() {
        return worth(position, price);
    }

    /** What a quantity is worth at a price, in the account's currency. */
    BigDecimal worth(BigDecimal quantity, BigDecimal at) {
        return converted(quantity.multiply(at).multiply(contract.multiplier()));
    }

    /** The equity that a position of this value needs. */
    BigDecimal margin(BigDecimal value) {
        return value.abs().multiply(marginShare);
    }

    /** @param counts false before the backtest begins. Until then, each new price also replaces the first price */
    void mark(BigDecimal last, boolean counts) {
        price = last;
        priced = true;
        if (firstPrice.signum() == 0 || !counts) {
            firstPrice = last;
        }
        begin(counts);
    }

    void convertAt(BigDecimal newRate, boolean counts) {
        rate = newRate;
        begin(counts);
    }

    private void begin(boolean counts) {
        if (firstWorth == 0 || !counts) {
            firstWorth = converted(price).doubleValue();
        }
    }

    /** The current value of 1 invested at the first price. */
    OptionalDouble growth() {
        return firstWorth > 0 ? OptionalDouble.of(converted(price).doubleValue() / firstWorth) : OptionalDouble.empty();
    }

    void countOrder() {
        orders++;
    }

    void add(BacktestListener.Fill fill) {
        BigDecimal after = position.add(fill.quantity());
        BigDecimal unit = fill.price().multiply(contract.multiplier());
        if (position.signum() != 0 && after.signum() != position.signum()) {
            BigDecimal closingFee =
                    fill.fee().multiply(position.abs()).divide(fill.quantity().abs(), MathContext.DECIMAL128);
            close(cash.add(position.multiply(unit)).subtract(closingFee));
        }
        if (after.signum() != position.signum()) {
            averagePrice = after.signum() == 0 ? BigDecimal.ZERO : fill.price();
        } else if (fill.quantity().signum() == after.signum()) {
            averagePrice = averagePrice
                    .multiply(position)
                    .add(fill.price().multiply(fill.quantity()))
                    .divide(after, MathContext.DECIMAL64);
        }
        BigDecimal cost = fill.quantity().multiply(unit);
        position = after;
        cash = cash.subtract(cost).subtract(fill.fee());
        fees = fees.add(fill.fee());
        turnover = turnover.add(cost.abs());
        fills++;
    }

    private void close(BigDecimal cashNow) {
        roundTrips.accept(converted(cashNow.subtract(cashWhenFlat)));
        cashWhenFlat = cashNow;
    }

    /** Fractions of a lot are paid in cash, so a split does not change the equity. */
    void split(BigDecimal newShares, BigDecimal oldShares) {
        BigDecimal before = position.multiply(price);
        position = instrument.quantity(lots(position.multiply(newShares).divide(oldShares, MathContext.DECIMAL128)));
        price = price.multiply(oldShares).divide(newShares, MathContext.DECIMAL64);
        averagePrice = averagePrice.multiply(oldShares).divide(newShares, MathContext.DECIMAL64);
        firstPrice = firstPrice.multiply(oldShares).divide(newShares, MathContext.DECIMAL64);
        firstWorth *= oldShares.doubleValue() / newShares.doubleValue();
        cash = cash.add(before.subtract(position.multiply(price)).multiply(contract.multiplier()));
        if (position.signum() == 0 && before.signum() != 0) {
            close(cash);
        }
    }

    /** The price falls by the dividend until the next price is known, so a dividend does not change the equity. */
    void dividend(BigDecimal perUnit) {
        BigDecimal amount = position.multiply(perUnit).multiply(contract.multiplier());
        cash = cash.add(amount);
        dividends = dividends.add(amount);
        if (price.compareTo(perUnit) > 0) {
            firstWorth *= 1 - perUnit.doubleValue() / price.doubleValue();
            price = price.subtract(perUnit);
        }
    }

    BacktestResult.Contribution contribution(BacktestTerms terms) {
        Optional<BigDecimal> priceReturn = Performance.ratio(price.subtract(firstPrice), firstPrice);
        return new BacktestResult.Contribution(
                instrument.symbol(),
                terms.money(cash().add(value())),
                terms.money(converted(fees)),
                terms.money(converted(turnover)),
                orders,
                fills,
                position,
                priceReturn,
                terms.money(converted(dividends)));
    }
}
