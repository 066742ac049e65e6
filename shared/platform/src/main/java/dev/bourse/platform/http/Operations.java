package dev.bourse.platform.http;

import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.Map;

/**
 * The handlers of a contract's operations. Each request is checked against the contract before its handler is called.
 */
public final class Operations implements ContractRouter.Service {
    private final Contract contract;
    private final Map<String, Handler> handlers = new HashMap<>();

    public Operations(Contract contract) {
        this.contract = contract;
    }

    /** Executes one operation. */
    @FunctionalInterface
    public interface Handler {
        /** Returns the reply. An error is a failed future or a thrown {@link Problem}. */
        Future<Reply> answer(ApiRequest request);
    }

    /** Sets the handler of an operation. */
    public Operations put(String operation, Handler handler) {
        if (!contract.ids().contains(operation) || handlers.put(operation, handler) != null) {
            throw new IllegalStateException(operation + " is not in the contract, or has two handlers");
        }
        return this;
    }

    @Override
    public Future<Reply> answer(String operation, RoutingContext context) {
        ApiRequest request = ApiRequest.of(context);
        contract.check(operation, request.parameters(), request.body());
        Handler handler = handlers.get(operation);
        if (handler == null) {
            throw new IllegalStateException(operation + " has no handler");
        }
        return handler.answer(request);
    }
}
