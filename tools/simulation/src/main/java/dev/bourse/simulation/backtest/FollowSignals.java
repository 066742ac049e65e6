package dev.bourse.simulation.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The built-in strategy. It is long in some classes and short in others. Any other class closes the position.
 *
 * @param longClasses classes in which it is long
 * @param shortClasses classes in which it is short
 * @param holdClasses classes that change nothing
 * @param quantityAt the size of a position
 */
public record FollowSignals(
        Set<String> longClasses,
        Set<String> shortClasses,
        Set<String> holdClasses,
        Function<Situation, BigDecimal> quantityAt)
        implements TradingStrategy {
    /** Positions that are worth the present equity times a factor, divided among instruments. */
    public static Function<Situation, BigDecimal> shareOfEquity(BigDecimal factor, int instruments) {
        return now -> now.unitValue().signum() == 0
                ? BigDecimal.ZERO
                : now.equity()
                        .max(BigDecimal.ZERO)
                        .multiply(factor)
                        .divide(
                                now.unitValue().abs().multiply(BigDecimal.valueOf(instruments)),
                                MathContext.DECIMAL128);
    }

    @Override
    public List<Instruction> onSignal(Signal signal, Situation situation) {
        String name = signal.signalClass();
        if (longClasses.contains(name)) {
            return List.of(new Target(quantityAt.apply(situation)));
        }
        if (shortClasses.contains(name)) {
            return List.of(new Target(quantityAt.apply(situation).negate()));
        }
        return holdClasses.contains(name) ? List.of() : List.of(new Target(BigDecimal.ZERO));
    }
}
