package dev.bourse.gateway.call;

import dev.bourse.gateway.port.ExchangeFailure;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;

/** Limits the commands in flight, and turns their failures into errors for clients. Runs on the gateway's context. */
final class CommandLimit {
    private final int max;
    private final Counter unanswered;
    private final Counter overloaded;
    private int inFlight;

    CommandLimit(int max, Telemetry telemetry) {
        this.max = max;
        unanswered = telemetry.counter("gateway.commands.unanswered", "commands whose outcome is unknown");
        overloaded = telemetry.counter("gateway.commands.refused", "commands rejected because too many were in flight");
    }

    /** Cancels have a reserve of the same size, which no other command can use. */
    boolean hasRoom(boolean cancels) {
        return inFlight < (cancels ? 2 * max : max);
    }

    /** Counts commands that were sent, or with a negative number those that have ended. */
    void add(int commands) {
        inFlight += commands;
    }

    int inFlight() {
        return inFlight;
    }

    void countOverload() {
        overloaded.increment();
    }

    Problem overload() {
        countOverload();
        return Problem.of(
                        ErrorCode.OVERLOADED,
                        "Too many commands are in flight. Nothing was executed, retry the request")
                .retryAfter(1);
    }

    /** Counts the failure of a command, and returns the error for its client. */
    Throwable problem(Throwable cause) {
        if (!(cause instanceof ExchangeFailure failed)) {
            return cause;
        }
        if (failed.mayBeApplied()) {
            unanswered.increment();
            return ExchangeService.unknownOutcome();
        }
        return Problem.of(
                        ErrorCode.EXCHANGE_UNAVAILABLE,
                        failed.getMessage() + ". Nothing was executed, retry the request")
                .retryAfter(1);
    }
}
