package dev.bourse.backtest;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;

/**
 * The built-in strategy. It is long in some classes and short in others. Any other class closes the position.
 *
 * @param longClasses classes in which it is long
 * @param shortClasses classes in which it is short
 * @param holdClasses classes that change nothing
 * @param quantity the size of a position. Without one, each instrument gets an equal share of what is invested
 * @param invested how many times the equity all positions together are worth
 */
public record FollowSignals(
        Set<String> longClasses,
        Set<String> shortClasses,
        Set<String> holdClasses,
        Optional<BigDecimal> quantity,
        BigDecimal invested) {}
