package dev.bourse.backtest;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.account.Money;
import dev.bourse.market.calendar.TradingCalendar;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The terms under which a backtest trades.
 *
 * @param cash the money at the start
 * @param latency the time from a signal until its orders reach the market
 * @param fees the fees of orders
 * @param slippageBps how much worse than the recorded price an order takes liquidity, in basis points
 * @param moneyDecimals the decimals of fees and of reported amounts
 * @param interval the time between two rows of the equity
 * @param calendar defines the days of daily returns
 * @param contracts by symbol. Other instruments are {@link ContractTerms#SHARE shares}
 * @param benchmark the symbol to compare with, in place of an equal share of each instrument
 * @param from before this time in milliseconds since 1970, nothing is traded or valued
 */
public record BacktestTerms(
        BigDecimal cash,
        Duration latency,
        Fees fees,
        BigDecimal slippageBps,
        int moneyDecimals,
        Duration interval,
        TradingCalendar calendar,
        Map<String, ContractTerms> contracts,
        Optional<String> benchmark,
        long from) {
    private static final int BASIS_POINT_DECIMALS = 4;

    /**
     * The fees that the core charges. Amounts are in the currency of each instrument.
     *
     * @param takerBps basis points of the value, for an order that takes liquidity
     * @param makerBps basis points of the value, for an order that rested in the book. A negative rate is a rebate
     * @param perUnit amount for each share or other unit
     * @param minimum the least that an order pays if it trades
     */
    public record Fees(BigDecimal takerBps, BigDecimal makerBps, BigDecimal perUnit, BigDecimal minimum) {
        private static final int PPM_DECIMALS = 6;

        int makerPpm() {
            return ppm(makerBps);
        }

        /** @param withMinimum false for the rest of an order that has paid it */
        FeeSchedule in(BacktestListing.Currency currency, boolean withMinimum) {
            long least = withMinimum ? currency.units(minimum) : 0;
            long perShare = currency.units(perUnit.movePointRight(PPM_DECIMALS));
            int assetId = least == 0 && perShare == 0 ? 0 : currency.assetId();
            return new FeeSchedule(makerPpm(), ppm(takerBps), least, perShare, assetId);
        }

        /** Whether the minimum is all that an order pays for a quantity at a price. */
        boolean minimumCovers(BigDecimal quantity, BigDecimal price) {
            return share(price, takerBps).add(perUnit).multiply(quantity).compareTo(minimum) <= 0;
        }

        private void check(List<String> faults) {
            checkRate(faults, "fee-bps", takerBps, 0);
            checkRate(faults, "maker-fee-bps", makerBps, FeeSchedule.LOWEST_PPM / FeeSchedule.PPM_PER_BPS);
            boolean fits = perUnit.signum() >= 0 && BacktestListing.scale(perUnit) <= PPM_DECIMALS;
            BacktestTerms.check(faults, fits, "fee-per-unit", perUnit, "0 or more, with up to 6 decimals");
            BacktestTerms.check(faults, minimum.signum() >= 0, "min-fee", minimum, "0 or more");
        }

        private static void checkRate(List<String> faults, String field, BigDecimal bps, int lowest) {
            boolean valid = BacktestListing.scale(bps) <= 2
                    && bps.doubleValue() >= lowest
                    && bps.doubleValue() <= Money.FULL_BPS;
            BacktestTerms.check(faults, valid, field, bps, "a multiple of 0.01 from " + lowest + " to 10000");
        }

        private static int ppm(BigDecimal bps) {
            return bps.multiply(BigDecimal.valueOf(FeeSchedule.PPM_PER_BPS)).intValueExact();
        }
    }

    /** @throws IllegalArgumentException with every invalid value and what is allowed */
    public BacktestTerms {
        List<String> faults = new ArrayList<>();
        check(faults, cash.signum() > 0, "cash", cash, "more than 0");
        check(faults, !latency.isNegative(), "latency", latency, "0 or more");
        check(faults, slippageBps.signum() >= 0, "slippage-bps", slippageBps, "0 or more");
        check(faults, moneyDecimals >= 0 && moneyDecimals <= 18, "money-decimals", moneyDecimals, "0 to 18");
        check(faults, interval.toMillis() > 0, "interval", interval.toMillis() + "ms", "1ms or more");
        fees.check(faults);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join(". ", faults));
        }
    }

    /** Terms for shares in one currency, from the first price on. */
    public BacktestTerms(
            BigDecimal cash,
            Duration latency,
            Fees fees,
            BigDecimal slippageBps,
            int moneyDecimals,
            Duration interval,
            TradingCalendar calendar) {
        this(cash, latency, fees, slippageBps, moneyDecimals, interval, calendar, Map.of(), Optional.empty(), 0);
    }

    /** These terms with other contracts, another benchmark and another start. */
    public BacktestTerms with(Map<String, ContractTerms> bySymbol, Optional<String> compared, long start) {
        return new BacktestTerms(
                cash,
                latency,
                fees,
                slippageBps,
                moneyDecimals,
                interval,
                calendar,
                Map.copyOf(bySymbol),
                compared,
                start);
    }

    ContractTerms contract(String symbol) {
        return contracts.getOrDefault(symbol, ContractTerms.SHARE);
    }

    private static void check(List<String> faults, boolean valid, String field, Object value, String allowed) {
        if (!valid) {
            faults.add(field + " must be " + allowed + ", but is '" + value + "'");
        }
    }

    /** An amount as it is reported. */
    BigDecimal money(BigDecimal exact) {
        return exact.setScale(moneyDecimals, RoundingMode.HALF_EVEN);
    }

    /** The slippage at a price in ticks, rounded up. */
    long slippage(long ticks) {
        return slippageBps.signum() == 0
                ? 0
                : share(BigDecimal.valueOf(ticks), slippageBps)
                        .setScale(0, RoundingMode.UP)
                        .longValueExact();
    }

    private static BigDecimal share(BigDecimal price, BigDecimal basisPoints) {
        return price.abs().multiply(basisPoints).movePointLeft(BASIS_POINT_DECIMALS);
    }
}
