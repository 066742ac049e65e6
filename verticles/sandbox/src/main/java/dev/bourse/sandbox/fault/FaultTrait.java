package dev.bourse.sandbox.fault;

/** A consequence of a fault that the sandbox, the search or the referee must allow for. */
public enum FaultTrait {
    /** It ends the program, which the crash test then starts again. */
    ENDS_PROGRAM,
    /** The program gets SIGTERM and its grace period before it is killed. */
    GRACEFUL_STOP,
    /** It moves the market's clock ahead, which the program's clock must follow. A strategy may react to that. */
    ON_TIME,
    /** The market is closed for its duration, and then opens on another day. */
    CLOSES_MARKET,
    /** The program may be unable to do its work, and is then right to give up. */
    DEPRIVING,
    /** The same at a broker, which rejects orders that could match another of the account, or cross its position. */
    DEPRIVING_AT_BROKER,
    /** Quantities are in another unit afterwards. */
    SPLITS,
    /** The program may count as its position what it has not traded in this run. */
    ON_HOLDINGS,
    /** The account starts with another balance, from which a strategy may size its orders. */
    ON_BALANCE,
    /** It is an ordinary event, so the program's reaction to it is a baseline for other runs. */
    BASELINE,
    /** It lasts until the program notices that a stream is silent. */
    NEEDS_WATCHDOG,
    /** Orders come or go without a request from the program. */
    ON_ORDERS,
    /** The account has open orders that the program has not placed. */
    ADDS_ORDERS,
    /** The price moves, and a strategy may react to that. */
    ON_PRICE,
    /** The program can do nothing for its duration. */
    BLOCKING,
    /** The instrument never trades again, which the program cannot tell from a halt. */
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
