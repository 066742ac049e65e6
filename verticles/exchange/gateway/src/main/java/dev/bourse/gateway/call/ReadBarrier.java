package dev.bourse.gateway.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a trader read over REST what another process has confirmed over FIX or the binary protocol. The query waits
 * until the model has reached the sequencer's current position. Concurrent queries share one round trip, so at most one
 * such command is in flight. Runs on the gateway's context.
 */
public final class ReadBarrier {
    private static final Set<Call> QUERIES =
            EnumSet.of(Call.ORDER, Call.ORDERS, Call.EXECUTIONS, Call.EVENTS, Call.ACCOUNT, Call.POSITIONS);
    /** Queries keep working while the exchange has no leader, which also means that nothing new is confirmed. */
    private static final long MAX_WAIT_MILLIS = 1_000;

    private final FeatureContext gateway;

    private boolean inFlight;
    private @Nullable Promise<Void> next;

    public ReadBarrier(FeatureContext gateway) {
        this.gateway = gateway;
    }

    /** Guards the queries of orders and balances. */
    public void addTo(Calls calls) {
        QUERIES.forEach(query -> calls.guard(
                query,
                (request, handler) -> applies(request.principal())
                        ? pass().compose(_ -> handler.answer(request))
                        : handler.answer(request)));
    }

    /** Order entry needs an API key. An unverified user must not cause commands, because anybody can register. */
    private boolean applies(Principal caller) {
        return caller.role() == Role.TRADER
                && gateway.users()
                        .user(caller.user())
                        .filter(user -> !user.credentials().keys().isEmpty()
                                && user.affiliation().isPresent())
                        .isPresent()
                && !gateway.accounts().isOfApplicant(gateway.accounts().home(caller));
    }

    /** A command that is already in flight may precede the caller's order, so the caller waits for the next one. */
    private Future<Void> pass() {
        Promise<Void> shared = next == null ? Promise.promise() : next;
        next = shared;
        sendIfDue();
        return shared.future().compose(_ -> gateway.exchange().caughtUp());
    }

    private void sendIfDue() {
        Promise<Void> waiting = next;
        if (inFlight || waiting == null) {
            return;
        }
        next = null;
        inFlight = true;
        long timer = gateway.vertx().setTimer(MAX_WAIT_MILLIS, _ -> waiting.tryComplete());
        gateway.exchange().submit(gateway.exchange().commands().tick()).onComplete(result -> {
            if (result.cause() instanceof Problem problem && problem.code() == ErrorCode.OVERLOADED) {
                waiting.tryFail(problem);
            } else {
                waiting.tryComplete();
            }
        });
        waiting.future().onComplete(_ -> {
            gateway.vertx().cancelTimer(timer);
            inFlight = false;
            sendIfDue();
        });
    }
}
