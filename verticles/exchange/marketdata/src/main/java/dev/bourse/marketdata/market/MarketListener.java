package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade.Aggressor;

/**
 * Receives the public market events in order, while an output is being applied. Each output causes at most one event,
 * and the event carries the output's number. Prices are in ticks, quantities in lots, times in microseconds.
 *
 * <p>The public feed must carry every event, so a test checks that its encoder overrides every method.
 */
public interface MarketListener {
    /** An instrument was added. Its phase is CLOSED. */
    default void instrumentAdded(long number, long time, InstrumentDefinition definition) {}

    /** The ticks of an instrument became finer. All its prices are multiplied by the factor. */
    default void ticksRefined(long number, long time, int instrumentId, int tickDivisor, int factor) {}

    /** The trading phase of an instrument changed. */
    default void phaseChanged(long number, long time, int instrumentId, TradingPhase phase, boolean byPriceBand) {}

    /** An order was added at the end of its price level. */
    default void orderAdded(
            long number, long time, int instrumentId, long orderId, boolean buy, long price, long displayed) {}

    /** The visible quantity of an order changed to 1 or more lots. The order kept its priority. */
    default void orderChanged(long number, long time, int instrumentId, long orderId, long displayed) {}

    /** An order was removed from the book. */
    default void orderDeleted(long number, long time, int instrumentId, long orderId) {}

    /** A resting order traded with an incoming one. It is removed if no visible quantity remains. */
    default void orderExecuted(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            Aggressor aggressor) {}

    /**
     * A resting order traded in an auction. It is removed if no visible quantity remains. A match causes two events,
     * the buyer's and then the seller's. Only the second one {@code counts} as a trade.
     */
    default void orderAuctioned(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            boolean counts) {}

    /** An operator cancelled or corrected a trade. No book changes. */
    default void tradeAmended(int instrumentId, AmendedTrade amended) {}

    /** An auction ended. Its executions came before. */
    default void uncrossed(long number, long time, int instrumentId, long price, long quantity) {}

    /** A split or a dividend takes effect. The orders that it changes are deleted and added again next. */
    default void adjusted(long number, long time, int instrumentId, Adjustment adjustment) {}

    /** An instrument was renamed, and possibly its base asset too. */
    default void renamed(long number, long time, InstrumentDefinition definition) {}

    /** The trading day ended, and its statistics were reset. */
    default void dayEnded(long number, long time) {}
}
