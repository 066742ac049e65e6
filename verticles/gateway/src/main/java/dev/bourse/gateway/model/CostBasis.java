package dev.bourse.gateway.model;

import java.math.BigInteger;

/**
 * The cost of a position under version 2, by the average cost method. Amounts are smallest units of the quote asset.
 * The whole profit is cash flow plus value, so it is exact. Only its division into realised and unrealised is rounded.
 *
 * <p>A basis catches up with its instrument when it is used, so the end of a day does not visit all accounts.
 *
 * @param lots held quantity, negative if the account sold what it had bought in another instrument
 * @param cost what these lots have cost, with their sign
 * @param cashFlow all proceeds minus all costs and fees
 * @param day the {@link MarkPrices#day} of the last change, or {@link #UNPRICED}
 * @param earlierProfit the whole profit at the start of that day
 */
record CostBasis(long lots, BigInteger cost, BigInteger cashFlow, long day, BigInteger earlierProfit) {
    /** Marks lots that arrived before the instrument's first trade. Their cost is the price of that trade. */
    private static final long UNPRICED = -1;

    static final CostBasis EMPTY = unpriced(0);

    /** Adds lots at the last price, or removes them if the number is negative. */
    CostBasis change(long added, long fee, MarkPrices prices) {
        return change(added, value(added, prices.last), fee, prices);
    }

    /** Adds or removes lots for a value with the same sign. */
    CostBasis change(long added, BigInteger value, long fee, MarkPrices prices) {
        if (prices.last == 0) {
            return unpriced(lots + added);
        }
        CostBasis now = current(prices);
        BigInteger paid = value.add(BigInteger.valueOf(fee));
        return new CostBasis(
                lots + added, now.costAfter(added, value), now.cashFlow.subtract(paid), now.day, now.earlierProfit);
    }

    Valuation valuation(MarkPrices prices) {
        CostBasis now = current(prices);
        BigInteger value = value(lots, prices.last);
        return new Valuation(
                now.cost,
                value,
                now.cashFlow.add(now.cost),
                now.cashFlow.add(value).subtract(now.earlierProfit));
    }

    private BigInteger costAfter(long added, BigInteger value) {
        long after = lots + added;
        if (lots == 0 || Long.signum(after) != Long.signum(lots)) {
            return lots == 0 ? value : value.multiply(BigInteger.valueOf(after)).divide(BigInteger.valueOf(added));
        }
        return Long.signum(added) == Long.signum(lots)
                ? cost.add(value)
                : cost.multiply(BigInteger.valueOf(after)).divide(BigInteger.valueOf(lots));
    }

    private CostBasis current(MarkPrices prices) {
        if (day == prices.day) {
            return this;
        }
        BigInteger known = day == UNPRICED ? value(lots, prices.first) : cost;
        BigInteger flow = day == UNPRICED ? known.negate() : cashFlow;
        return new CostBasis(lots, known, flow, prices.day, flow.add(value(lots, prices.previousClose)));
    }

    private static CostBasis unpriced(long lots) {
        return new CostBasis(lots, BigInteger.ZERO, BigInteger.ZERO, UNPRICED, BigInteger.ZERO);
    }

    private static BigInteger value(long lots, long price) {
        return BigInteger.valueOf(lots).multiply(BigInteger.valueOf(price));
    }
}
