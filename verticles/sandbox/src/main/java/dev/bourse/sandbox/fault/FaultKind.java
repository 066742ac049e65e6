package dev.bourse.sandbox.fault;

import static dev.bourse.sandbox.fault.FaultTrigger.BOOK;
import static dev.bourse.sandbox.fault.FaultTrigger.CANCEL;
import static dev.bourse.sandbox.fault.FaultTrigger.FILL;
import static dev.bourse.sandbox.fault.FaultTrigger.MARKET_QUERY;
import static dev.bourse.sandbox.fault.FaultTrigger.ORDER;
import static dev.bourse.sandbox.fault.FaultTrigger.QUERY;
import static dev.bourse.sandbox.fault.FaultTrigger.REPLACE;
import static dev.bourse.sandbox.fault.FaultTrigger.REPORT;
import static dev.bourse.sandbox.fault.FaultTrigger.REQUEST;
import static dev.bourse.sandbox.fault.FaultTrigger.START;
import static dev.bourse.sandbox.fault.FaultTrigger.UPDATE;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/** What can go wrong at a venue. {@code docs/guides/faults.md} says what a correct program does about each. */
public enum FaultKind {
    /** A request is executed, and times out. */
    LOST_ANSWER,
    /** A request times out in the same way, and is not executed. */
    LOST_REQUEST,
    /** A request is refused with an error that invites a retry. */
    REFUSAL,
    /** An order trades, and the report overtakes the answer. */
    FILL_BEFORE_ANSWER,
    /** An order trades while its cancel is on the way. */
    FILL_CROSSES_CANCEL,
    /** An order trades while its replace is on the way. */
    FILL_CROSSES_REPLACE,
    /** An order is filled in many small trades. */
    FILL_IN_PIECES,
    LATE_REPORT,
    DOUBLED_REPORT,
    MISSING_REPORT,
    /** A stream loses a message, and all that follow within the duration. */
    STREAM_GAP,
    /** A stream stays open and sends nothing, and then catches up. */
    STREAM_SILENCE,
    /** A connection breaks instead of delivering a message. */
    STREAM_CLOSE,
    /** A query gets its previous answer again, although the state has changed. */
    STALE_ANSWER,
    RATE_LIMIT,
    /** The venue's clock falls behind the client's. */
    WRONG_CLOCK,
    /** The venue closes all streams in order, and refuses requests for a while. */
    MAINTENANCE,
    HALT,
    PRICE_JUMP,
    /** A request is executed, all connections break before its answer, and the venue is unavailable for a while. */
    FAILOVER,
    /** For a while, the venue answers that an order which it has just accepted does not exist. */
    UNKNOWN_ORDER,
    /** An order times out, and is executed after the client has asked for it. */
    LATE_EXECUTION,
    /** The account has bought before the client's first request. */
    OLD_POSITION,
    /** The account has only a remainder of an asset, too small to be sold. */
    DUST,
    /** The account has open orders that the client has not placed. */
    FOREIGN_ORDERS,
    /** The account can pay only for a small quantity. */
    LITTLE_MONEY,
    /** A person sells what the account holds. */
    MANUAL_TRADE,
    /** A person cancels an order. */
    MANUAL_CANCEL,
    /** The venue cancels an order. */
    VENUE_CANCEL,
    /** The price moves through a stop order, which trades. */
    STOP_FIRES,
    DELISTING,
    SPLIT,
    /** A request is executed, and the program is killed before the answer. It is started again with its files. */
    KILL,
    /** The program is asked to stop, and is started again with its files. */
    RESTART,
    /** The venue cannot be reached for minutes, while its market goes on. */
    OUTAGE,
    MIDNIGHT,
    /** The market closes, and opens on the next day. */
    CLOSE,
    /** The market closes on a Friday, and opens on Monday. */
    WEEKEND,
    /** The market closes hours before its usual time, as its calendar says. */
    EARLY_CLOSE,
    /** The market closes, and opens at another price. */
    OPENING_GAP,
    /** A split takes effect while the market is closed. */
    OVERNIGHT_SPLIT,
    /** A dividend does, which a short position pays. */
    DIVIDEND;

    /** Whether it acts on the program's process or on its clock, which only the crash test controls. */
    public boolean needsCrashTest() {
        return this == KILL || this == RESTART || movesClock();
    }

    /** Whether it moves the market's clock ahead, which the program's clock must follow. */
    public boolean movesClock() {
        return this == OUTAGE || this == MIDNIGHT || closesMarket();
    }

    /** Whether the market is closed for its duration, and then opens on another day. */
    public boolean closesMarket() {
        return compareTo(CLOSE) >= 0;
    }

    /** Whether a person or the venue acts on the account, after the request that sets the fault off. */
    public boolean isActOfOthers() {
        return EnumSet.range(MANUAL_TRADE, SPLIT).contains(this);
    }

    /** The name in a script. */
    public String wireName() {
        return ScriptItem.wireName(this);
    }

    /** The events that can set the fault off. The first is the default. */
    public List<FaultTrigger> triggers() {
        return switch (this) {
            case LOST_ANSWER, FAILOVER -> List.of(ORDER, CANCEL, REPLACE);
            case LOST_REQUEST, REFUSAL, RATE_LIMIT, WRONG_CLOCK, MAINTENANCE ->
                List.of(ORDER, CANCEL, REPLACE, QUERY, MARKET_QUERY, REQUEST);
            case FILL_BEFORE_ANSWER, FILL_IN_PIECES, UNKNOWN_ORDER, LATE_EXECUTION -> List.of(ORDER);
            case FILL_CROSSES_CANCEL -> List.of(CANCEL);
            case FILL_CROSSES_REPLACE -> List.of(REPLACE);
            case LATE_REPORT, DOUBLED_REPORT, MISSING_REPORT -> List.of(FILL, REPORT);
            case STREAM_GAP -> List.of(BOOK, UPDATE, FILL, REPORT);
            case STREAM_SILENCE, STREAM_CLOSE -> List.of(REPORT, FILL, UPDATE, BOOK);
            case STALE_ANSWER -> List.of(QUERY, MARKET_QUERY);
            case HALT, PRICE_JUMP -> List.of(ORDER, CANCEL, REPLACE, MARKET_QUERY);
            case OLD_POSITION, DUST, FOREIGN_ORDERS, LITTLE_MONEY -> List.of(START);
            case MANUAL_TRADE, MANUAL_CANCEL, VENUE_CANCEL, STOP_FIRES, DELISTING, SPLIT ->
                List.of(ORDER, CANCEL, REPLACE, QUERY, MARKET_QUERY);
            case KILL, RESTART, OUTAGE, MIDNIGHT, CLOSE, WEEKEND, EARLY_CLOSE, OPENING_GAP, OVERNIGHT_SPLIT, DIVIDEND ->
                List.of(ORDER, CANCEL, REPLACE, QUERY, MARKET_QUERY);
        };
    }

    /** The further fields that the fault takes in a script, with their defaults. */
    Map<String, Object> defaults() {
        return switch (this) {
            case LOST_ANSWER, LOST_REQUEST -> Map.of("duration", "200ms", "ending", "error");
            case FILL_BEFORE_ANSWER -> Map.of("duration", "100ms", "percent", 100);
            case FILL_CROSSES_CANCEL, FILL_CROSSES_REPLACE -> Map.of("percent", 100);
            case FILL_IN_PIECES -> Map.of("percent", 50, "pieces", 10);
            case STREAM_GAP -> Map.of("duration", "0ms");
            case LATE_REPORT, STREAM_SILENCE, RATE_LIMIT -> Map.of("duration", "500ms");
            case WRONG_CLOCK, MAINTENANCE, HALT, FAILOVER -> Map.of("duration", "300ms");
            case PRICE_JUMP -> Map.of("percent", -2);
            case REFUSAL, DOUBLED_REPORT, MISSING_REPORT, STREAM_CLOSE, STALE_ANSWER -> Map.of();
            case UNKNOWN_ORDER, LATE_EXECUTION -> Map.of("duration", "2s");

            case OLD_POSITION, FOREIGN_ORDERS, LITTLE_MONEY -> Map.of("symbol", "ETHUSDT", "quantity", "1");
            case DUST -> Map.of("symbol", "ETHUSDT");
            case MANUAL_TRADE, MANUAL_CANCEL, VENUE_CANCEL, STOP_FIRES, DELISTING, SPLIT -> Map.of();

            case KILL, RESTART -> Map.of("percent", 100);

            case OUTAGE -> Map.of("duration", "2s", "percent", -1);
            case CLOSE, WEEKEND, EARLY_CLOSE, OVERNIGHT_SPLIT -> Map.of("duration", "2s");
            case OPENING_GAP -> Map.of("duration", "2s", "percent", -10);
            case DIVIDEND -> Map.of("duration", "2s", "percent", 2);
            case MIDNIGHT -> Map.of();
        };
    }
}
