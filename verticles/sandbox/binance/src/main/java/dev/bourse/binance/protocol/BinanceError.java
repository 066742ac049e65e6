package dev.bourse.binance.protocol;

import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.JsonObject;
import java.util.Set;

/** An error as Binance sends it. Clients choose their exception by the code and often by the exact message. */
public final class BinanceError extends RuntimeException {
    /** The field that names what Bourse lacks: a call, a stream, a parameter or its value. */
    public static final String LACKING = "unsupported";

    /** The status for an address that is banned. */
    public static final int BANNED = 418;

    private static final long serialVersionUID = 1L;

    private final int status;
    private final long retryAfterSeconds;
    private final transient JsonObject body;

    private BinanceError(int status, long retryAfterSeconds, JsonObject body) {
        super(body.getString("msg"), null, false, false);
        this.status = status;
        this.retryAfterSeconds = retryAfterSeconds;
        this.body = body;
    }

    /** An error with status 400. */
    public static BinanceError of(int code, String message) {
        return new BinanceError(400, 0, JsonObject.of("code", code, "msg", message));
    }

    /** Translates any failure. The message of a problem of the gateway becomes the detail. */
    public static BinanceError from(Throwable failure) {
        if (failure instanceof BinanceError error) {
            return error;
        }
        Problem problem = Responses.problem(failure, 0);
        return translate(problem).because(problem.detail()).retryAfter(problem.retryAfterSeconds());
    }

    public static BinanceError unsupported(String detail) {
        return of(-1020, "This operation is not supported.").because(detail);
    }

    /** The message names the call, because most clients show nothing else of an error. */
    static BinanceError unknownCall(String call) {
        return of(-1020, "This operation is not supported: " + call).lacking(call);
    }

    /** A program that needs this call fails at Binance too. */
    public static BinanceError removed(String call) {
        return unknownCall(call).status(410);
    }

    public static BinanceError missing(String name) {
        return of(-1102, "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.");
    }

    public static BinanceError missingBoth(String one, String other) {
        return of(-1102, "Param '" + one + "' or '" + other + "' must be sent, but both were empty/null!");
    }

    public static BinanceError invalid(String name) {
        return of(-1130, "Data sent for parameter '" + name + "' is not valid.");
    }

    public static BinanceError illegalCharacters() {
        return of(-1100, "Illegal characters found in a parameter.");
    }

    public static BinanceError badCombination(String detail) {
        return of(-1128, "Combination of optional parameters invalid.").because(detail);
    }

    public static BinanceError filter(String name) {
        return of(-1013, "Filter failure: " + name);
    }

    public static BinanceError rejected(String message) {
        return of(-2010, message);
    }

    public static BinanceError badSignature() {
        return of(-1022, "Signature for this request is not valid.");
    }

    public static BinanceError rejectedKey() {
        return of(-2015, "Invalid API-key, IP, or permissions for action.").status(401);
    }

    public BinanceError status(int other) {
        return new BinanceError(other, retryAfterSeconds, body);
    }

    public int status() {
        return status;
    }

    public BinanceError retryAfter(long seconds) {
        return new BinanceError(status, seconds, body);
    }

    /** 0 if waiting does not help. */
    public long retryAfterSeconds() {
        return retryAfterSeconds;
    }

    /** Adds a detail to the fixed message, in a field that Binance does not have. */
    public BinanceError because(String detail) {
        return with("detail", detail);
    }

    /** Says that the request fails for something that Bourse lacks, so that the sandbox lists it. */
    public BinanceError lacking(String what) {
        return with(LACKING, what);
    }

    public BinanceError with(String field, Object value) {
        return new BinanceError(status, retryAfterSeconds, body().put(field, value));
    }

    /** Whether the request may have been executed all the same. */
    public boolean leavesOutcomeOpen() {
        return Set.of(-1000, -1006, -1007).contains(body.getInteger("code"));
    }

    public JsonObject body() {
        return body.copy();
    }

    private static BinanceError translate(Problem problem) {
        return switch (problem.code()) {
            case UNKNOWN_OUTCOME ->
                of(
                                -1007,
                                "Timeout waiting for response from backend server. Send status unknown;"
                                        + " execution status unknown.")
                        .status(504);
            // The model can also fall behind after the command was committed.
            case MODEL_BEHIND ->
                of(-1006, "An unexpected response was received from the message bus. Execution status unknown.")
                        .status(503);
            case OVERLOADED, CAPACITY ->
                of(-1008, "Server is currently overloaded with other requests. Please try again in a few minutes.")
                        .status(503);
            case ORDER_RATE, FIRM_ORDER_RATE, CLIENT_ID_RATE ->
                of(-1015, "Too many new orders.").status(429);
            case UNKNOWN_INSTRUMENT, NO_DECIMAL_PRICES -> of(-1121, "Invalid symbol.");
            case UNKNOWN_ORDER, ORDER_ENDED -> of(-2011, "Unknown order sent.");
            case INVALID_SIGNATURE -> badSignature();
            case INVALID_TIME_IN_FORCE -> of(-1115, "Invalid timeInForce.");
            case MALFORMED_BODY -> of(-1135, "Invalid JSON Request");
            case MALFORMED_REQUEST -> illegalCharacters();
            case BODY_TOO_LARGE ->
                of(-1101, "Too many parameters sent for this endpoint.").status(413);
            case KEY_RESTRICTED -> rejected("This symbol is not permitted for this account.");
            default ->
                switch (problem.code().status()) {
                    case 401, 403 -> rejectedKey();
                    case 404, 405, 421, 426 ->
                        unsupported(problem.detail()).status(problem.code().status());
                    case 429 -> of(-1003, "Too many requests queued.").status(429);
                    case 500 ->
                        of(-1000, "An unknown error occurred while processing the request.")
                                .status(500);
                    case 503 ->
                        of(-1001, "Internal error; unable to process your request. Please try again.")
                                .status(503);
                    default -> rejection(problem);
                };
        };
    }

    private static BinanceError rejection(Problem problem) {
        return switch (problem.code()) {
            case INVALID_PRICE, INVALID_STOP_PRICE, OFF_TICK, TICKS_CHANGED -> filter("PRICE_FILTER");
            case PRICE_COLLAR, KEY_PRICE_COLLAR, INVALID_STOP_LIMIT_PRICE -> filter("PERCENT_PRICE_BY_SIDE");
            case INVALID_QUANTITY, MAX_ORDER_QUANTITY, FIRM_MAX_ORDER_QUANTITY -> filter("LOT_SIZE");
            case MIN_ORDER_VALUE, MAX_ORDER_VALUE, FIRM_MAX_ORDER_VALUE, KEY_MAX_ORDER_VALUE, VALUE_OVERFLOW ->
                filter("NOTIONAL");
            case MIN_DISPLAY_QUANTITY -> filter("ICEBERG_PARTS");
            case MAX_POSITION, FIRM_MAX_POSITION -> filter("MAX_POSITION");
            case MAX_OPEN_ORDERS, FIRM_MAX_OPEN_ORDERS, SHARE_USED -> filter("EXCHANGE_MAX_NUM_ORDERS");
            case MAX_INSTRUMENT_ORDERS -> filter("MAX_NUM_ORDERS");
            case MAX_STOP_ORDERS, MAX_TRAILING_STOPS -> filter("MAX_NUM_ALGO_ORDERS");
            case MAX_OCO_ORDERS -> filter("MAX_NUM_ORDER_LISTS");
            case MAX_ICEBERG_ORDERS -> filter("MAX_NUM_ICEBERG_ORDERS");
            case INSUFFICIENT_FUNDS, INSUFFICIENT_SHARES, INSUFFICIENT_MARGIN ->
                rejected("Account has insufficient balance for requested action.");
            case DUPLICATE_CLIENT_ORDER_ID -> rejected("Duplicate order sent.");
            case PHASE_REFUSES_ORDERS, MARKET_HALTED, INSTRUMENT_DELISTED -> rejected("Market is closed.");
            case WOULD_TRADE -> rejected("Order would immediately match and take.");
            case STOP_WOULD_TRIGGER -> rejected("Order would trigger immediately.");
            case INVALID_OCO -> rejected("The relationship of the prices for the orders is not correct.");
            case INVALID_ORDER_AMOUNT -> rejected("Order book liquidity is less than symbol minimum quantity.");
            case INVALID_DISPLAY_QUANTITY, PHASE_REFUSES_ORDER_TYPE -> rejected("Unsupported order combination");
            case NO_ACCOUNT, ACCOUNT_CLOSED, ACCOUNT_NOT_VERIFIED, ACCOUNT_KILLED, FIRM_KILLED ->
                rejected("This action is disabled on this account.");
            default -> rejected(problem.detail());
        };
    }
}
