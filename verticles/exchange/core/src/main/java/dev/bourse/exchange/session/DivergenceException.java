package dev.bourse.exchange.session;

/**
 * Thrown if replaying a journal gives a different output than when it was written. The journal is not damaged: the code
 * that applies it has changed. The exchange is then unusable.
 */
public final class DivergenceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param how says what differs */
    public DivergenceException(long command, long output, String how) {
        super("output " + output + " of command " + command + " differs from the recorded one: " + how
                + ". This build of Bourse applies different rules from the build that wrote the journal."
                + " Run that build instead");
    }
}
