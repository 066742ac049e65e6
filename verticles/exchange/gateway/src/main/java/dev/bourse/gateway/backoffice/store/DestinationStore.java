package dev.bourse.gateway.backoffice.store;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stores where withdrawals go. Used on the gateway's context, on which its futures complete. */
public interface DestinationStore {
    /** Maximum number of destinations of an account, and also of those that it adds within a day. */
    int MAX_DESTINATIONS = 20;

    /**
     * A bank account or a depot. It never changes, so a withdrawal needs only its number.
     *
     * @param id random, so that no number is given twice after the database was restored
     * @param type {@code iban} or {@code other}
     * @param address the IBAN, or whatever identifies the destination for the bank
     * @param institution such as a BIC, or empty
     */
    record Destination(
            long id, int account, String label, String type, String address, String institution, long createdMicros) {}

    /** Adds a destination. Returns false if the account has reached its limit. */
    Future<Boolean> add(Destination destination);

    /** Takes a destination from the account's list. Returns false if the account never had it. */
    Future<Boolean> remove(int account, long id);

    /** The destinations to which an account can withdraw, oldest first. */
    Future<List<Destination>> ofAccount(int account);

    /** Destinations by their numbers, including removed ones. */
    Future<Map<Long, Destination>> find(Set<Long> ids);
}
