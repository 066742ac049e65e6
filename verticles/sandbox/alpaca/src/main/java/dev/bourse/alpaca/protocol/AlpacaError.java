package dev.bourse.alpaca.protocol;

import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.JsonObject;

/** An error as Alpaca sends it. The first three digits of a code are mostly the HTTP status. */
public final class AlpacaError extends RuntimeException {
    /** The field that names what Bourse lacks: a call, a field or its value. */
    public static final String LACKING = "unsupported";

    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient JsonObject body;

    private AlpacaError(int status, JsonObject body) {
        super(body.getString("message"), null, false, false);
        this.status = status;
        this.body = body;
    }

    /** An error with a code. */
    public static AlpacaError of(int status, int code, String message) {
        return new AlpacaError(status, JsonObject.of("code", code, "message", message));
    }

    /** An error whose code says no more than its status. */
    public static AlpacaError of(int status, String message) {
        return of(status, status * 100_000 + 10_000, message);
    }

    /** For a field whose value is never allowed. */
    public static AlpacaError invalid(String message) {
        return of(422, 40010001, message);
    }

    /** For a request that is well-formed, but breaks a rule. */
    public static AlpacaError unprocessable(String message) {
        return of(422, message);
    }

    /** For an order that the account may not place now. */
    public static AlpacaError forbidden(String message) {
        return of(403, message);
    }

    /** For a missing or wrong key. */
    public static AlpacaError unauthorized() {
        return of(401, "unauthorized.");
    }

    /** For a caller who has used up a rate limit. */
    public static AlpacaError tooManyRequests() {
        return of(429, "rate limit exceeded");
    }

    /** The message names the call, because most clients show nothing else of an error. */
    static AlpacaError unknownCall(String call) {
        return of(404, "endpoint not found: " + call).lacking(call);
    }

    /** Translates any failure. The message of a problem of the gateway becomes the detail. */
    public static AlpacaError from(Throwable failure) {
        if (failure instanceof AlpacaError error) {
            return error;
        }
        Problem problem = Responses.problem(failure, 0);
        return translate(problem).because(problem.detail());
    }

    private static AlpacaError translate(Problem problem) {
        return switch (problem.code()) {
            // The model can also fall behind after the command was committed.
            case UNKNOWN_OUTCOME, MODEL_BEHIND -> of(504, "request timed out");
            case DUPLICATE_CLIENT_ORDER_ID -> invalid("client_order_id must be unique");
            case INSUFFICIENT_FUNDS, INSUFFICIENT_MARGIN, CREDIT_LIMIT -> forbidden("insufficient buying power");
            case INSUFFICIENT_SHARES, EXCEEDS_POSITION, POSITION_IN_ORDERS ->
                forbidden("insufficient qty available for order");
            case SHORT_SALES_NOT_ALLOWED, PREFUNDED_MARKET -> forbidden("account is not allowed to short");
            case NO_ACCOUNT, ACCOUNT_CLOSED, ACCOUNT_NOT_VERIFIED, ACCOUNT_KILLED, FIRM_KILLED ->
                forbidden("account is not authorized to trade");
            case NOTHING_TO_REPLACE -> unprocessable("order parameters are not changed");
            default ->
                switch (problem.code().status()) {
                    case 401 -> unauthorized();
                    case 429 -> tooManyRequests();
                    case 400, 409 -> unprocessable(problem.detail());
                    default -> of(problem.code().status(), problem.detail());
                };
        };
    }

    /** Adds a detail to the message, in a field that Alpaca does not have. */
    public AlpacaError because(String detail) {
        return detail.equals(getMessage()) ? this : with("detail", detail);
    }

    /** Says that the request fails for something that Bourse lacks, so that the sandbox lists it. */
    public AlpacaError lacking(String what) {
        return with(LACKING, what);
    }

    /** A copy with one more field. */
    public AlpacaError with(String field, Object value) {
        return new AlpacaError(status, body().put(field, value));
    }

    public int status() {
        return status;
    }

    public JsonObject body() {
        return body.copy();
    }
}
