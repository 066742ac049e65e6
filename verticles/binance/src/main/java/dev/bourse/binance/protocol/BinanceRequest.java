package dev.bourse.binance.protocol;

import dev.bourse.gateway.access.Principal;
import dev.bourse.platform.http.limit.Address;
import io.vertx.core.Future;

/** A request whose caller is known, whether it came over REST or the WebSocket API. */
public record BinanceRequest(Principal principal, Address address, BinanceParameters parameters) {
    /** Reads the parameters of an operation. It changes nothing, so that the request can still be refused. */
    @FunctionalInterface
    public interface Reader {
        /** Returns what the request asks for, or throws its error. */
        Action read(BinanceOperation operation, BinanceRequest request);
    }

    /** What a valid request does. */
    @FunctionalInterface
    public interface Action {
        /** Returns the result as a JSON value. */
        Future<?> run();

        static Action answering(Object result) {
            return () -> Future.succeededFuture(result);
        }
    }
}
