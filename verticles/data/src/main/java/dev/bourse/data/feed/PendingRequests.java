package dev.bourse.data.feed;

import dev.bourse.data.vendor.Vendor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/** Requests that wait until their ticks are in the log or lost. Used on the context of the data verticle. */
final class PendingRequests {
    private final List<Waiting> waiting = new ArrayList<>();

    private record Waiting(Awaited awaited, Promise<Boolean> answer) {}

    /**
     * The sequences that a request waits for: that of its vendor, and that of the local vendor, which numbers ticks
     * without a sequence. If either count of losses changes in the meantime, the ticks count as lost.
     */
    record Awaited(
            Vendor vendor, long sequence, long losses, Vendor localVendor, long localSequence, long localLosses) {
        /** Waits for all ticks so far, given the counts of losses at the start of the request. */
        static Awaited of(Vendor vendor, long losses, Vendor localVendor, long localLosses) {
            return new Awaited(
                    vendor, vendor.lastSequence(), losses, localVendor, localVendor.lastSequence(), localLosses);
        }

        private boolean lost() {
            return vendor.losses() != losses || localVendor.losses() != localLosses;
        }

        private boolean logged() {
            return vendor.acknowledgeable() >= sequence && localVendor.acknowledgeable() >= localSequence;
        }
    }

    /** True when all ticks are in the log. False if some may be lost, or after the timeout. */
    Future<Boolean> await(FeedContext context, Awaited awaited, long timeoutMillis) {
        Promise<Boolean> answer = Promise.promise();
        waiting.add(new Waiting(awaited, answer));
        check();
        if (!answer.future().isComplete()) {
            RequestTimeout.watch(context, timeoutMillis, answer.future(), () -> false, () -> answer.tryComplete(false));
        }
        return answer.future();
    }

    /** Completes the requests whose ticks are in the log or lost by now. */
    void check() {
        waiting.removeIf(request -> {
            if (request.awaited().lost()) {
                request.answer().tryComplete(false);
            } else if (request.awaited().logged()) {
                request.answer().tryComplete(true);
            }
            return request.answer().future().isComplete();
        });
    }
}
