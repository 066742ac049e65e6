package dev.bourse.cli.strategy;

import dev.bourse.backtest.BacktestListener;
import dev.bourse.market.message.Signal;
import dev.bourse.simulator.Headline;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The trader of a backtest, in any kind of market. The market passes its events, and gives the trader a {@link #turn}
 * after each moment. Times are microseconds since 1970. A trader of signals needs only three of the methods.
 */
public interface BacktestTrader extends BacktestListener {
    /** Called at the first moment of the market. */
    default void begin(long time) {}

    /** Called at the start of the period, when trading begins. */
    default void start() {}

    /** An engine has sent a signal. */
    void signal(Signal signal);

    /** Whether the trader wants the trades, bars and books of an instrument. */
    default boolean follows(String symbol) {
        return false;
    }

    /** The levels of a book that the trader wants, or 0. */
    default int depth() {
        return 0;
    }

    /** @param aggressor null if it is not known */
    default void trade(String symbol, long time, BigDecimal price, BigDecimal quantity, @Nullable String aggressor) {}

    /** A bar of a file has ended. */
    default void bar(String symbol, long start, long end, BarPrices prices) {}

    /** Each side has a price and a quantity for each level, the best first. */
    default void book(String symbol, long time, List<BigDecimal> bids, List<BigDecimal> asks) {}

    /** News has come. */
    default void news(Headline news) {}

    /** Whether there are events for the trader's next turn. */
    default boolean hasEvents() {
        return false;
    }

    /** The last microsecond that may pass before the next turn, even if nothing happens. */
    default long due() {
        return Long.MAX_VALUE;
    }

    /** Called when all events up to and including this time have been delivered. */
    default void turn(long time) {}

    /** Whether the trader wants more of the market. */
    default boolean isRunning() {
        return true;
    }

    /** Called when the market has ended. Returns false if the results are not wanted. */
    default boolean end(long time) {
        return true;
    }

    /** Warnings about the trader, to be shown with the results. */
    List<String> warnings();

    @Override
    default void filled(Fill fill, BigDecimal position) {}

    @Override
    default void valued(Valuation valuation) {}
}
