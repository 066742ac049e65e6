package dev.bourse.sandbox.fault;

/** A consequence of a fault that the sandbox, the search or the referee must allow for. */
public enum FaultTrait {
    /** The fault stops the bot, and the crash test restarts it. */
    ENDS_PROGRAM,
    /** The bot gets SIGTERM and its grace period before it is killed. */
    GRACEFUL_STOP,
    /** It moves the market's clock ahead, which the bot's clock must follow. A strategy may react to that. */
    ON_TIME,
    /** The market is closed for its duration, and then opens on another day. */
    CLOSES_MARKET,
    /** The bot may be unable to trade, so it is allowed to exit or stay idle. */
    DEPRIVING,
    /** Like {@link #DEPRIVING}, but only at a broker, which rejects potential wash trades and position reversals. */
    DEPRIVING_AT_BROKER,
    /** A split changes the unit of all later quantities. */
    SPLITS,
    /** The bot's position may include holdings that it did not trade in this run. */
    ON_HOLDINGS,
    /** The starting balance changes, which may affect order sizes. */
    ON_BALANCE,
    /** It is an ordinary event, so the bot's reaction to it is a baseline for other runs. */
    BASELINE,
    /** It lasts until the bot notices that a stream is silent. */
    NEEDS_WATCHDOG,
    /** Orders come or go without a request from the bot. */
    ON_ORDERS,
    /** The account has open orders that the bot has not placed. */
    ADDS_ORDERS,
    /** The price moves, and a strategy may react to that. */
    ON_PRICE,
    /** The bot can do nothing for its duration. */
    BLOCKING,
    /** The instrument never trades again, which the bot cannot tell from a halt. */
    ENDS_TRADING,
    /** The response to the affected request looks valid, but is not true. */
    FALSIFIES_RESPONSE,
    /** The broker accepts the affected order, but the exchange never does. */
    REJECTS_LATE,
    /** Queries do not show the affected order for its duration. */
    HIDES_ORDER,
    /** It also causes the rejection of the request that follows the affected one. */
    REJECTS_NEXT_REQUEST
}
