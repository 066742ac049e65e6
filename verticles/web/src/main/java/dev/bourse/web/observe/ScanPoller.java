package dev.bourse.web.observe;

import dev.bourse.web.scan.ScanInputs;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** Fetches the inputs of scans from their owners. Used on the clients' context. */
public record ScanPoller(ScanInputs inputs, OwnerQueries owners) {

    /** Call it once a second. */
    public void poll() {
        for (ScanInputs.Subscription each : inputs.startPolls()) {
            owners.indicator(each.indicator(), each.party())
                    .onComplete(each::received, failure -> each.failed(reason(failure)));
        }
        // ENGINES
    }

    private static String reason(Throwable failure) {
        return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
                ? String.valueOf(reply.getMessage())
                : "waiting for the state group";
    }
}
