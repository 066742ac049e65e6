package dev.bourse.admin.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;

/** What {@link Calls} asks about the second factor of a caller. Used on the gateway's context. */
public interface SecondFactorCheck {
    /** Rejects the call if its caller may only enrol a second factor. */
    void requireEnrolled(Call call, Principal principal);

    /** Uses the code of a request that the contract marks with {@code x-second-factor}. Fails if it is refused. */
    Future<Void> useCode(Call call, Request request);
}
