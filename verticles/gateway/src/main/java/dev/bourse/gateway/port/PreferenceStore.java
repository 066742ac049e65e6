package dev.bourse.gateway.port;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Stores the named JSON documents of users. Used on the gateway's context, on which its futures complete. */
public interface PreferenceStore {
    /** Maximum number of documents of a user. */
    int MAX_DOCUMENTS = 64;

    /** Maximum size of all documents of a user. */
    int MAX_BYTES = 1024 * 1024;

    /** The same for a user who is not verified. Anybody can register thousands of those. */
    int MAX_UNVERIFIED_BYTES = 32 * 1024;

    /** Stores or replaces a document. The result is false if the user would exceed a limit. */
    Future<Boolean> save(String user, String name, String content, int maxBytes);

    /** A document, empty if the user has none with this name. */
    Future<Optional<String>> read(String user, String name);

    /** The names of a user's documents, sorted. */
    Future<List<String>> names(String user);

    /** Deletes a document if it exists. */
    Future<Void> delete(String user, String name);
}
