package dev.bourse.fix.market;

/** A request that is answered by a rejection. */
final class MarketRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final char reason;

    /** @param reason a value of MDReqRejReason */
    MarketRequestException(char reason, String text) {
        super(text, null, false, false);
        this.reason = reason;
    }

    char reason() {
        return reason;
    }
}
