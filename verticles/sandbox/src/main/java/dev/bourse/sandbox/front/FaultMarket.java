package dev.bourse.sandbox.front;

import io.vertx.core.Future;

/** The market's side of faults. Each future completes once the doors show the effect. */
public interface FaultMarket {
    /**
     * An open order, by either of its ids. Without one, it is any open order of the account in the symbol, or in any
     * symbol if that is empty too.
     */
    record Target(long account, String symbol, String orderId, String clientOrderId) {}

    /** Trades a part of an order's open quantity, in so many trades at most. False if nothing could trade. */
    Future<Boolean> fill(Target order, int percent, int pieces);

    /** Halts an instrument. False unless it was trading. */
    Future<Boolean> halt(String symbol);

    /** Ends such a halt. */
    Future<?> resume(String symbol);

    /** Moves the price of an instrument. Fails if it cannot move. */
    Future<?> jump(String symbol, int percent);
}
