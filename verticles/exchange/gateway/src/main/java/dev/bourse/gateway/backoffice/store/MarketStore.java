package dev.bourse.gateway.backoffice.store;

import dev.bourse.gateway.port.CheckedStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;

/** The state of the market that all gateways share. Used on the gateway's context. */
public interface MarketStore extends CheckedStore {
    /** The values of the market file that any gateway has applied last, none before the first file. */
    Future<JsonObject> applied();

    /** Replaces the values. */
    Future<Void> save(JsonObject applied);

    /**
     * After a restore, closes open proposals and parent orders, because their effects may be lost or repeated. Makes
     * open webhooks due, and advances the counters.
     *
     * @param highestAccount of the exchange
     */
    Future<?> leaveTimeline(State found, long nowMillis, int highestAccount, int skippedAccounts, long skippedIds);

    /** Removes the destinations and parent orders of accounts whose numbers now belong to other people. */
    Future<?> removeDataOf(Collection<Integer> accounts);
}
