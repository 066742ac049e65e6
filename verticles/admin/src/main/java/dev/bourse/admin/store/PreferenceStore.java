package dev.bourse.admin.store;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Stores the named JSON documents of users. Used on the gateway's context, on which its futures complete. */
public interface PreferenceStore {
    /** Maximum number of documents of a user. */
    int MAX_DOCUMENTS = 64;

    /** Maximum number of characters of a document. */
    int MAX_LENGTH = 64 * 1024;

    /** Maximum size of all documents of a user. */
    int MAX_BYTES = 1024 * 1024;

    /** The same for a user who is not verified. Anybody can register thousands of those. */
    int MAX_UNVERIFIED_BYTES = 32 * 1024;

    /**
     * A document.
     *
     * @param content JSON as text
     * @param merges ids of the newest merges, oldest first, so that a repeated one is not applied again
     */
    record Document(String content, List<String> merges) {
        /** A hash of the content. A counter would not work, because it would repeat its numbers after a restore. */
        public String version() {
            try {
                byte[] hash = MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
                return HexFormat.of().formatHex(hash, 0, 8);
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }

    /** The result of a write. */
    enum Outcome {
        SAVED,
        /** The user would exceed a limit. */
        FULL,
        /** Another write came first. */
        OUTDATED
    }

    /** Stores a document, if the present one is still the expected one. This is atomic for all gateways. */
    Future<Outcome> replace(String user, String name, Optional<Document> expected, Document next, int maxBytes);

    /** A document, empty if the user has none with this name. */
    Future<Optional<Document>> read(String user, String name);

    /** The versions of a user's documents by name. */
    Future<SortedMap<String, String>> versions(String user);

    /** Deletes a document if it exists. */
    Future<Void> delete(String user, String name);
}
