package dev.bourse.admin.call;

import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Hop;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The handlers of all calls, for REST and WebSocket. Before a handler is called, the caller's permission, the contract
 * and the second factor are checked.
 */
public final class Calls {
    private final Map<Call, Handler> handlers = new EnumMap<>(Call.class);
    private final Map<Call, Guard> guards = new EnumMap<>(Call.class);
    private final Set<Call> independent = EnumSet.noneOf(Call.class);
    private final ExchangeView exchange;
    private final Contract contract;
    private final Audit audit;
    private final SecondFactorCheck secondFactors;
    private final boolean isPrivate;
    private final FormulaAccess formulas;
    private final Hop trading;
    private final CallsInProgress inProgress;

    /**
     * @param exchange knows whether the read model is up to date
     * @param audit records calls in the audit log
     * @param trading records the time in which a trading call is checked and becomes a command
     */
    public Calls(
            ExchangeView exchange,
            Contract contract,
            Audit audit,
            SecondFactorCheck secondFactors,
            Hop trading,
            CallsInProgress inProgress,
            FormulaAccess formulas) {
        this.formulas = formulas;
        this.isPrivate = formulas.configured() == AccessPolicy.Mode.PRIVATE;
        this.secondFactors = secondFactors;
        this.trading = trading;
        this.inProgress = inProgress;
        this.exchange = exchange;
        this.contract = contract;
        this.audit = audit;
        putIndependent(Call.AUDIT, audit::read);
        putIndependent(Call.CHECK_AUDIT, audit::check);
    }

    public Contract contract() {
        return contract;
    }

    /** Executes a call. An error is a failed future or a thrown {@link Problem}. */
    @FunctionalInterface
    public interface Handler {
        /** Called on the gateway's context. */
        Future<Reply> answer(Request request);
    }

    /** Decides whether one operator may make a call alone. */
    @FunctionalInterface
    public interface Guard {
        /** Passes the request to the handler, or refuses it. */
        Future<Reply> answer(Request request, Handler handler);
    }

    /** Sets the guard of a call. */
    public void guard(Call call, Guard guard) {
        guards.put(call, guard);
    }

    /** Sets the handler of a call. */
    public Calls put(Call call, Handler handler) {
        if (handlers.put(call, handler) != null) {
            throw new IllegalStateException(call + " has two handlers");
        }
        return this;
    }

    /** Sets the handler of a call that does not need the exchange. It also works while the read model is behind. */
    public Calls putIndependent(Call call, Handler handler) {
        independent.add(call);
        return put(call, handler);
    }

    /** Returns true if the call has a handler. */
    public boolean has(Call call) {
        return handlers.containsKey(call);
    }

    /** Executes a call for a REST or WebSocket client, and hides the formulas that it may not see. */
    public Future<Reply> answer(Call call, Request request, AccessPolicy.Mode mode) {
        return formulas.answer(call, request.principal().role(), mode, () -> answer(call, request));
    }

    /** Executes a call, if its caller may make it. */
    public Future<Reply> answer(Call call, Request request) {
        return inProgress.execute(call, request, () -> audit.record(call, request, () -> handle(call, request, false)));
    }

    /** Executes a call that a second operator has approved, so that neither a code nor a guard is asked for. */
    public Future<Reply> answerApproved(Call call, Request request) {
        return audit.record(call, request, () -> handle(call, request, true));
    }

    /** Answers a query of the gateway itself, without checks or an audit entry. It sees the changes of all gateways. */
    public Future<Reply> read(Call query, Request request) {
        Handler handler = Objects.requireNonNull(handlers.get(query));
        Future<Void> current = independent.contains(query) ? Future.succeededFuture() : exchange.synchronise();
        return current.compose(reached -> handler.answer(request));
    }

    private Future<Reply> handle(Call call, Request request, boolean approved) {
        long began = System.nanoTime();
        try {
            if (isPrivate) {
                PrivateAccess.check(call, request.principal(), false);
            }
            request.principal().authorize(call);
            secondFactors.requireEnrolled(call, request.principal());
            contract.check(
                    call.operation(),
                    request.parameters().asMap(),
                    request.body().equals(Fields.ABSENT) ? null : request.body().asMap());
            Handler handler = handlers.get(call);
            if (handler == null) {
                throw new IllegalStateException(call + " has no handler");
            }
            if (!independent.contains(call)) {
                exchange.requireCurrent();
            }
            Future<Reply> reply = approved ? handler.answer(request) : withCode(call, request, handler);
            if (call.scope() == Scope.TRADE) {
                trading.record(System.nanoTime() - began);
            }
            return reply;
        } catch (RuntimeException refused) {
            return Future.failedFuture(refused);
        }
    }

    private Future<Reply> withCode(Call call, Request request, Handler handler) {
        if (contract.asksForCode(call.operation())) {
            return secondFactors.useCode(call, request).compose(used -> guarded(call, request, handler));
        }
        if (!request.code().isEmpty()) {
            throw Problem.of(ErrorCode.INVALID_PARAMETER, call.operation() + " does not accept a 2FA code")
                    .field(SecondFactorCodes.HEADER);
        }
        return guarded(call, request, handler);
    }

    private Future<Reply> guarded(Call call, Request request, Handler handler) {
        Guard guard = guards.get(call);
        return guard == null ? handler.answer(request) : guard.answer(request, handler);
    }
}
