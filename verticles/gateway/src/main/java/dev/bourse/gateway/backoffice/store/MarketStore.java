package dev.bourse.gateway.backoffice.store;

import dev.bourse.gateway.port.CheckedStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;

/** What the gateways know about their market together. Used on the gateway's context. */
public interface MarketStore extends CheckedStore {
    /** The values of the market file that any gateway has applied last, none before the first file. */
    Future<JsonObject> applied();

    /** Replaces the values. */
    Future<Void> save(JsonObject applied);

    /**
     * Closes what a restore may have executed or lost: open proposals and parent orders. Makes open webhooks due, and
     * lets the counters jump.
     *
     * @param highestAccount of the exchange
     */
    Future<?> leaveTimeline(State found, long nowMillis, int highestAccount, int skippedAccounts, long skippedIds);

    /** Removes the destinations and parent orders of accounts whose numbers now mean other people. */
    Future<?> removeDataOf(Collection<Integer> accounts);
}
