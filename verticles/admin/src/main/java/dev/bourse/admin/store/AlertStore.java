package dev.bourse.admin.store;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * One document for each user, with alerts, firings and webhook. It is deleted with its user. Used on the gateway's
 * context, on which its futures complete.
 */
public interface AlertStore {
    /** @param version grows with each change of any document, from 1 */
    record Stored(String user, long version, String content) {}

    /** The document of a user. */
    Future<Optional<Stored>> read(String user);

    /**
     * Replaces a document, and returns its new version. Returns 0 if it has another version, or if the user is gone.
     *
     * @param expected 0 for the first document
     */
    Future<Long> save(String user, long expected, String content);

    /** The documents with a higher version, lowest first. */
    Future<List<Stored>> changedAfter(long version, int limit);
}
