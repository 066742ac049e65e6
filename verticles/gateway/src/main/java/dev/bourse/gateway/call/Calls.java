package dev.bourse.gateway.call;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Scope;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Hop;
import io.vertx.core.Future;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The handlers of all calls, for REST and WebSocket. Before a handler is called, the caller's permission and the
 * contract are checked.
 */
public final class Calls {
    private final Map<Call, Handler> handlers = new EnumMap<>(Call.class);
    private final Set<Call> independent = EnumSet.noneOf(Call.class);
    private final ExchangeService exchange;
    private final Contract contract;
    private final Audit audit;
    private final Hop trading;

    /**
     * @param exchange knows whether the read model is up to date
     * @param audit records calls in the audit log
     * @param trading records the time in which a trading call is checked and becomes a command
     */
    public Calls(ExchangeService exchange, Contract contract, Audit audit, Hop trading) {
        this.trading = trading;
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

    /** Executes a call, if its caller may make it. */
    public Future<Reply> answer(Call call, Request request) {
        return audit.record(call, request, () -> handle(call, request));
    }

    private Future<Reply> handle(Call call, Request request) {
        long began = System.nanoTime();
        try {
            call.check(request.principal());
            contract.check(
                    call.operation(),
                    request.parameters().all(),
                    request.body() == Fields.ABSENT ? null : request.body().all());
            Handler handler = handlers.get(call);
            if (handler == null) {
                throw new IllegalStateException(call + " has no handler");
            }
            if (!independent.contains(call)) {
                exchange.requireCurrent();
            }
            Future<Reply> reply = handler.answer(request);
            if (call.scope() == Scope.TRADE) {
                trading.record(System.nanoTime() - began);
            }
            return reply;
        } catch (RuntimeException refused) {
            return Future.failedFuture(refused);
        }
    }
}
