package dev.bourse.gateway.backoffice.store;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Stores the files of KYC documents. Used on the gateway's context, on which its futures complete. */
public interface DocumentStore {
    /**
     * Stores a file of a user, until an application of that user no longer names it.
     *
     * @param sha256 hash of the file in hexadecimal digits
     * @return false if the user's newest application does not name the file
     */
    Future<Boolean> save(String user, String sha256, byte[] file);

    /**
     * The total size of some users' files in bytes, excluding the file that {@code user} is about to store or replace.
     */
    Future<Long> bytes(List<String> users, String user, String sha256);

    /** A file of a user, empty if it was not sent. */
    Future<Optional<byte[]>> file(String user, String sha256);
}
