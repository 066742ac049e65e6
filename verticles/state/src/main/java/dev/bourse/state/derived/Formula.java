package dev.bourse.state.derived;

import dev.bourse.market.instrument.SymbolPattern;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/** Calculates a value from the prices of instruments, in decimal arithmetic with 34 digits. */
sealed interface Formula {
    /** The value, or none if a price is missing or a divisor is 0. */
    Optional<BigDecimal> value(Prices prices);

    /** The prices at the end of an interval. */
    interface Prices {
        /** The newest close of an instrument. */
        Optional<Close> of(String symbol);

        /** The newest closes of the instruments that match a pattern and have a price in this session. */
        List<Close> inSession(List<SymbolPattern> members);

        default List<BigDecimal> returns(List<SymbolPattern> members) {
            return inSession(members).stream()
                    .flatMap(close -> close.sessionReturn().stream())
                    .toList();
        }
    }

    record Constant(BigDecimal number) implements Formula {
        @Override
        public Optional<BigDecimal> value(Prices prices) {
            return Optional.of(number);
        }
    }

    record LastPrice(String symbol) implements Formula {
        @Override
        public Optional<BigDecimal> value(Prices prices) {
            return prices.of(symbol).map(Close::price);
        }
    }

    /** @param operator one of {@code + - * /} */
    record Arithmetic(Formula left, String operator, Formula right) implements Formula {
        @Override
        public Optional<BigDecimal> value(Prices prices) {
            return left.value(prices).flatMap(first -> right.value(prices).flatMap(second -> apply(first, second)));
        }

        private Optional<BigDecimal> apply(BigDecimal first, BigDecimal second) {
            MathContext digits = MathContext.DECIMAL128;
            return switch (operator) {
                case "+" -> Optional.of(first.add(second, digits));
                case "-" -> Optional.of(first.subtract(second, digits));
                case "*" -> Optional.of(first.multiply(second, digits));
                default -> second.signum() == 0 ? Optional.empty() : Optional.of(first.divide(second, digits));
            };
        }
    }

    /** 1000 * (1 + the average return of the members since their previous close), with four decimals. */
    record EqualWeightIndex(List<SymbolPattern> members) implements Formula {
        @Override
        public Optional<BigDecimal> value(Prices prices) {
            List<BigDecimal> returns = prices.returns(members);
            BigDecimal count = BigDecimal.valueOf(returns.size());
            return returns.stream()
                    .reduce(BigDecimal::add)
                    .map(sum -> sum.add(count).movePointRight(3).divide(count, 4, RoundingMode.HALF_EVEN));
        }
    }

    /** The percentage of the peers whose return of the day is below that of an instrument. A tie counts half. */
    record Rating(String symbol, List<SymbolPattern> peers) implements Formula {
        @Override
        public Optional<BigDecimal> value(Prices prices) {
            List<BigDecimal> others = prices.inSession(peers).stream()
                    .filter(close -> !close.symbol().equals(symbol))
                    .flatMap(close -> close.sessionReturn().stream())
                    .toList();
            return prices.returns(List.of(new SymbolPattern(symbol))).stream()
                    .findFirst()
                    .filter(own -> !others.isEmpty())
                    .map(own -> others.stream()
                            .mapToLong(other -> 50L * (own.subtract(other).signum() + 1))
                            .sum())
                    .map(points -> BigDecimal.valueOf(points)
                            .divide(BigDecimal.valueOf(others.size()), 2, RoundingMode.HALF_EVEN));
        }
    }
}
