package dev.bourse.reporting.rule;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the history of an account in one asset and one currency into round trips. Shares that are deposited or withdrawn
 * count as bought or sold at the market without a fee, so that only what happens to them in the account is profit. Not
 * thread-safe.
 */
public final class TradedPosition {
    private final int shareDecimals;
    private final BigDecimal noMoney;
    private final Consumer<RoundTrip> closed;

    private int instrument;
    private @Nullable RoundTrip trip;
    private BigDecimal shares = BigDecimal.ZERO;
    private BigDecimal received;
    private BigDecimal price = BigDecimal.ZERO;
    private long pricedAt;

    /**
     * The position at one moment.
     *
     * @param received its net cash flow so far
     * @param price the last price that the account has seen itself, at the time {@code pricedAt}
     */
    public record Valuation(int instrument, BigDecimal shares, BigDecimal received, BigDecimal price, long pricedAt) {
        /**
         * Takes the price of a trade, unless the current price is newer. The price after a split is newer than any
         * price in old shares.
         */
        public Valuation at(BigDecimal traded, long time) {
            return time >= pricedAt ? new Valuation(instrument, shares, received, traded, time) : this;
        }

        /** All realised and unrealised profit, after fees and with dividends. */
        public BigDecimal profit() {
            return received.add(shares.multiply(price).setScale(received.scale(), RoundingMode.HALF_EVEN));
        }
    }

    /** @param closed gets each round trip when it ends */
    public TradedPosition(int instrument, int shareDecimals, int moneyDecimals, Consumer<RoundTrip> closed) {
        this.instrument = instrument;
        this.shareDecimals = shareDecimals;
        this.closed = closed;
        noMoney = BigDecimal.ZERO.setScale(moneyDecimals);
        received = noMoney;
    }

    /** Names the instrument that values the position from now on, and in which its next round trip begins. */
    public void tradesIn(int other) {
        instrument = other;
    }

    /** The round trip that has not ended. */
    public Optional<RoundTrip> open() {
        return Optional.ofNullable(trip);
    }

    public Valuation valuation() {
        return new Valuation(instrument, shares, received, price, pricedAt);
    }

    /**
     * Books a trade. One that reverses the position ends a round trip and begins the next, which share its value and
     * its fee by their quantities.
     *
     * @param quantity below 0 for a sale
     */
    public void trade(long time, BigDecimal quantity, BigDecimal value, BigDecimal fee) {
        BigDecimal size = quantity.abs();
        BigDecimal closing = shares.signum() == -quantity.signum() ? size.min(shares.abs()) : BigDecimal.ZERO;
        BigDecimal closingValue = value.multiply(closing).divide(size, noMoney.scale(), RoundingMode.DOWN);
        BigDecimal closingFee = fee.multiply(closing).divide(size, noMoney.scale(), RoundingMode.DOWN);
        if (trip != null && closing.signum() > 0) {
            trip = trip.exited(closingValue, closingFee);
            closeIf(closing.compareTo(shares.abs()) == 0, time);
        }
        if (closing.compareTo(size) < 0) {
            RoundTrip before = trip == null ? RoundTrip.open(instrument, quantity.signum() > 0, time, noMoney) : trip;
            trip = before.entered(size.subtract(closing), value.subtract(closingValue), fee.subtract(closingFee));
        }
        shares = shares.add(quantity);
        received = received.add(quantity.signum() > 0 ? value.negate() : value).subtract(fee);
        price = value.divide(size, MathContext.DECIMAL128);
        pricedAt = time;
    }

    /** Books a deposit, or a withdrawal with a quantity below 0. Returns what it is worth, with the same sign. */
    public BigDecimal transfer(long time, BigDecimal quantity, BigDecimal marketPrice) {
        BigDecimal value = quantity.multiply(marketPrice).setScale(noMoney.scale(), RoundingMode.HALF_EVEN);
        trade(time, quantity, value.abs(), noMoney);
        return value;
    }

    /** Books a dividend, which is below 0 for a short position. */
    public void dividend(BigDecimal amount) {
        received = received.add(amount);
        trip = trip == null ? null : trip.paid(amount);
    }

    /**
     * Books a split. The money for a fraction of a share counts like a trade that closes it.
     *
     * @param others the old shares in other currencies that were split before, because only the sum is rounded
     */
    public void split(long time, BigDecimal newShares, BigDecimal oldShares, BigDecimal money, BigDecimal others) {
        BigDecimal all = shares.add(others).multiply(newShares).divide(oldShares, shareDecimals, RoundingMode.DOWN);
        shares = all.subtract(others.multiply(newShares).divide(oldShares, shareDecimals, RoundingMode.DOWN));
        received = received.add(money);
        price = price.multiply(oldShares).divide(newShares, MathContext.DECIMAL128);
        pricedAt = time;
        if (trip != null) {
            trip = trip.split(newShares, oldShares).exited(money.abs(), noMoney);
            closeIf(shares.signum() == 0, time);
        }
    }

    private void closeIf(boolean flat, long time) {
        if (flat && trip != null) {
            closed.accept(trip.closedAt(time));
            trip = null;
        }
    }
}
