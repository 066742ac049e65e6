package dev.bourse.files.record;

/** Receives each rejected record, on the thread that reads the feed. */
@FunctionalInterface
public interface RejectionListener {
    /** A record was rejected. */
    void rejected(Rejection rejection);

    /** Ignores all records. */
    RejectionListener NONE = rejection -> {};
}
