package dev.bourse.exchange.state;

/** The state of the exchange after an output. Not thread-safe. */
public interface ExchangeState {
    /** Returns the number of the last output that this state includes, or 0 before the first. */
    long number();

    /** Returns the time of the log for this state in microseconds. */
    long time();

    /** Returns the id of the exchange, and the timelines that lead to this state. */
    default Timelines timelines() {
        return Timelines.NONE;
    }

    /**
     * Passes the complete state to a visitor: assets, markets, instruments, accounts, balances, transfers and orders,
     * in this order.
     */
    void visit(ExchangeStateVisitor visitor);
}
