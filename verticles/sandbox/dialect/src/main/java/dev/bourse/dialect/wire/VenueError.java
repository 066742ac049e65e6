package dev.bourse.dialect.wire;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;

/** The errors that injected faults return to a client. Each protocol writes them in the format of its API. */
public enum VenueError {
    TIMEOUT,
    TRY_AGAIN,
    RATE_LIMIT,
    TIMESTAMP_AHEAD,
    UNAVAILABLE,
    UNKNOWN_ORDER;

    /** The error in the form of Bourse's own APIs. */
    public Problem problem() {
        return switch (this) {
            case TIMEOUT -> Problem.of(ErrorCode.UNKNOWN_OUTCOME);
            case TRY_AGAIN -> Problem.of(ErrorCode.OVERLOADED);
            case RATE_LIMIT -> Problem.of(ErrorCode.TOO_MANY_REQUESTS);
            case TIMESTAMP_AHEAD ->
                Problem.of(ErrorCode.INVALID_SIGNATURE, "Bourse-Timestamp is more than 1000 ms after the server's time")
                        .field("Bourse-Timestamp");
            case UNAVAILABLE -> Problem.of(ErrorCode.EXCHANGE_UNAVAILABLE);
            case UNKNOWN_ORDER -> Problem.of(ErrorCode.UNKNOWN_ORDER).field("id");
        };
    }
}
