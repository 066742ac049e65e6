package dev.bourse.sandbox.fault;

import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.StreamMessage;
import java.util.List;
import java.util.Set;

/** The events of one client that a fault can count. Time is not among them, so that a failure is reproducible. */
public enum FaultTrigger {
    /** A request for a new order. */
    ORDER,
    /** A request to cancel one order or several. */
    CANCEL,
    /** A request to replace or amend an order. */
    REPLACE,
    /** A query about the client's orders, trades or balances. */
    QUERY,
    /** A query about books, trades, candles or tickers. */
    MARKET_QUERY,
    /** Any request, also a login or a subscription. */
    REQUEST,
    /** A message of a stream about one of the client's orders. */
    REPORT,
    /** A report of a trade. */
    FILL,
    /** A message of a market stream. */
    UPDATE,
    /** An update that changes an order book. */
    BOOK,
    /** The moment at which the script is set. */
    START;

    /** The requests that change orders. */
    public static final List<FaultTrigger> TRADING = List.of(ORDER, CANCEL, REPLACE);

    /** The requests of a trading loop. */
    public static final List<FaultTrigger> TRADING_AND_QUERIES = List.of(ORDER, CANCEL, REPLACE, QUERY, MARKET_QUERY);

    /** Every type of request. */
    public static final List<FaultTrigger> ALL_REQUESTS = List.of(ORDER, CANCEL, REPLACE, QUERY, MARKET_QUERY, REQUEST);

    /** The name in a script. */
    public String wireName() {
        return ScriptItem.wireName(this);
    }

    /** What a request counts as. */
    public static Set<FaultTrigger> of(ClientRequest request) {
        return switch (request.action()) {
            case ORDER -> Set.of(REQUEST, ORDER);
            case CANCEL -> Set.of(REQUEST, CANCEL);
            case REPLACE -> Set.of(REQUEST, REPLACE);
            case QUERY -> Set.of(REQUEST, QUERY);
            case MARKET_QUERY -> Set.of(REQUEST, MARKET_QUERY);
            case TIME, OTHER -> Set.of(REQUEST);
        };
    }

    /** What a message of a stream counts as. */
    public static Set<FaultTrigger> of(StreamMessage message) {
        return switch (message.subject()) {
            case ORDER -> message.isFill() ? Set.of(REPORT, FILL) : Set.of(REPORT);
            case BOOK -> Set.of(UPDATE, BOOK);
            case MARKET -> Set.of(UPDATE);
            case OTHER -> Set.of();
        };
    }
}
