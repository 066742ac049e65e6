package dev.bourse.admin.call;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.PublishedEngines;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.AccessPolicy.Mode;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/**
 * Hides unpublished formulas in the gateway's responses and webhooks.
 *
 * @param configured the mode of this process. A proxied request can have a stricter one
 */
public record FormulaAccess(Mode configured, PublishedEngines published) {
    /** The payload of a webhook, as a user with this role may see it. */
    public Future<JsonObject> webhook(Role role, JsonObject payload) {
        return seesFormulas(role, configured) ? Future.succeededFuture(payload) : published.redact(payload);
    }

    Future<Reply> answer(Call call, Role role, Mode mode, Supplier<Future<Reply>> answer) {
        // The contract's signals are examples.
        if (seesFormulas(role, mode) || call == Call.CONTRACT) {
            return answer.get();
        }
        if (call == Call.SET_WEBHOOK && role != Role.PUBLIC && configured == Mode.LOCAL) {
            return Future.failedFuture(Problem.of(
                    ErrorCode.NOT_ALLOWED,
                    "Remote users cannot set a webhook while the gateway is set up for local use. Set "
                            + AccessPolicy.SETTING + " to private or public for all processes"));
        }
        return answer.get().compose(published::redact);
    }

    private static boolean seesFormulas(Role role, Mode mode) {
        return mode == Mode.LOCAL || role == Role.OPERATOR;
    }
}
