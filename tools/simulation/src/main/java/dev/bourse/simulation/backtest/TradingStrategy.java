package dev.bourse.simulation.backtest;

import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
import java.util.List;

/** Turns signals into orders. It gets the signals in the order of time, on one thread, and may keep values. */
@FunctionalInterface
public interface TradingStrategy {
    /** The instructions for the signal's instrument. They reach the market after the latency. */
    List<Instruction> onSignal(Signal signal, Situation situation);

    /**
     * What is known at the time of a signal.
     *
     * @param price the last price of the instrument
     * @param position the quantity that the account has of it, negative if it is short
     * @param equity the cash of the account plus the value of all positions
     * @param unitValue what one share or contract is worth in the account's currency
     */
    record Situation(BigDecimal price, BigDecimal position, BigDecimal equity, BigDecimal unitValue) {}

    /** An instruction to the broker. A negative quantity sells. Quantities are rounded toward zero to whole lots. */
    sealed interface Instruction {}

    /** Cancels the open orders, and trades at the market until the account has this position. */
    record Target(BigDecimal position) implements Instruction {}

    /** Trades at the market until the quantity is filled. */
    record MarketOrder(BigDecimal quantity) implements Instruction {}

    /** Trades at this price or better. The order stays in the book until it is filled or cancelled. */
    record LimitOrder(BigDecimal quantity, BigDecimal price) implements Instruction {}

    /** Cancels the open orders. */
    record CancelOrders() implements Instruction {}
}
