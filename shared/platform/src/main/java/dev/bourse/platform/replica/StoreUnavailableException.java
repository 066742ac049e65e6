package dev.bourse.platform.replica;

/** The store cannot serve a request yet. A write may or may not have happened, and can be retried. */
public final class StoreUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason what the store is waiting for */
    public StoreUnavailableException(String reason) {
        super(reason, null, false, false);
    }
}
