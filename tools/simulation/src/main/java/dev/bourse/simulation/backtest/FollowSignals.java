package dev.bourse.simulation.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The built-in strategy. It is long in some classes and short in others. Any other class closes the position.
 *
 * @param longClasses classes in which it is long
 * @param shortClasses classes in which it is short
 * @param holdClasses classes that change nothing
 * @param quantityAt the size of a position at a price
 */
public record FollowSignals(
        Set<String> longClasses,
        Set<String> shortClasses,
        Set<String> holdClasses,
        UnaryOperator<BigDecimal> quantityAt)
        implements TradingStrategy {
    /** Positions that are worth this amount at the price of their signal. */
    public static UnaryOperator<BigDecimal> worth(BigDecimal amount) {
        return price -> price.signum() == 0 ? BigDecimal.ZERO : amount.divide(price.abs(), MathContext.DECIMAL128);
    }

    @Override
    public List<Instruction> onSignal(Signal signal, Situation situation) {
        String name = signal.signalClass();
        if (longClasses.contains(name)) {
            return List.of(new Target(quantityAt.apply(situation.price())));
        }
        if (shortClasses.contains(name)) {
            return List.of(new Target(quantityAt.apply(situation.price()).negate()));
        }
        return holdClasses.contains(name) ? List.of() : List.of(new Target(BigDecimal.ZERO));
    }
}
