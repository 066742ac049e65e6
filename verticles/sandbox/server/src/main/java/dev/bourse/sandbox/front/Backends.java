package dev.bourse.sandbox.front;

import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Future;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/** One generation of the groups behind the front. Its futures may complete on any thread. */
public interface Backends {
    /** The address on which all APIs listen. */
    String HOST = "127.0.0.1";

    /**
     * The port of an API, which may be started by this call. Called for each request. Fails with a problem if there is
     * none.
     */
    Future<Integer> port(Backend backend);

    /**
     * Prepares the market for a request of an API. Called for each request.
     *
     * @param account that of the request's key, if it has a known one
     */
    default Future<Void> welcome(Backend backend, OptionalInt account) {
        return Future.succeededFuture();
    }

    /** Delivers the requests of some accounts that are pending at a broker, and waits for the exchange. */
    default Future<Void> flushRouting(IntPredicate accounts) {
        return Future.succeededFuture();
    }

    /** Where the faults happen that need a trade or a halt. */
    SandboxMarket market();

    /** Whether its accounts come from a save, and so have their past already. */
    default boolean isRestored() {
        return false;
    }
}
