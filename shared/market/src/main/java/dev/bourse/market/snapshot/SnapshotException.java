package dev.bourse.market.snapshot;

/** Thrown if a snapshot is truncated or damaged, or has another origin. The message describes the error. */
public final class SnapshotException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public SnapshotException(String message) {
        super(message);
    }

    public SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
