package dev.bourse.gateway.call;

import dev.bourse.gateway.port.ExchangeFailure;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;

/** The errors for clients if the exchange does not answer, or if the read model is behind. */
public final class ExchangeProblems {
    private ExchangeProblems() {}

    static Throwable of(Throwable cause) {
        if (!(cause instanceof ExchangeFailure failed)) {
            return cause;
        }
        return failed.mayBeApplied()
                ? unknownOutcome()
                : Problem.of(
                                ErrorCode.EXCHANGE_UNAVAILABLE,
                                failed.getMessage() + ". Nothing was executed, retry the request")
                        .retryAfter(1);
    }

    public static Problem unknownOutcome() {
        return Problem.of(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "The exchange did not answer in time, and may have executed the command. A retry with the"
                                + " same clientOrderId or reference is executed at most once")
                .retryAfter(1);
    }

    static Problem behind() {
        return Problem.of(ErrorCode.MODEL_BEHIND, "The gateway is behind the exchange. Retry the request")
                .retryAfter(1);
    }
}
