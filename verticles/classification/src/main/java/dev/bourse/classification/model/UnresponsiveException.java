package dev.bourse.classification.model;

/** An engine hangs or cannot run at all, so it must be suspended. */
public final class UnresponsiveException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason a one-line summary, optionally followed by a stack trace */
    public UnresponsiveException(String reason) {
        super(reason);
    }
}
