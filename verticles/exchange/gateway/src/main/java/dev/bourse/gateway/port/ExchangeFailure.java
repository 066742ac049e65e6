package dev.bourse.gateway.port;

/** A command has no answer. */
public final class ExchangeFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean applied;

    private ExchangeFailure(String message, boolean applied) {
        super(message, null, false, false);
        this.applied = applied;
    }

    /** The command was not sent and will never be applied. */
    public static ExchangeFailure unavailable(String reason) {
        return new ExchangeFailure(reason, false);
    }

    /** The command was sent. It is not known whether it was applied, or will be. */
    public static ExchangeFailure unknownOutcome(String reason) {
        return new ExchangeFailure(reason, true);
    }

    /** Returns true if the command may have been applied. */
    public boolean mayBeApplied() {
        return applied;
    }
}
