package dev.bourse.history.query;

/** A query that was rejected or did not end within its limits. The message is for the user. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The largest result for a user. */
    static final int MAX_RESULT_BYTES = 8 << 20;

    /** Why a query failed. */
    public enum Reason {
        /** The text is no query, or names something unknown. */
        INVALID,
        /** It took too long or needed too much memory. */
        TOO_EXPENSIVE,
        /** The system cannot confine queries, and the user is not trusted. */
        UNCONFINED
    }

    private final Reason reason;

    QueryException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static QueryException tooSlow(QueryLimits limits) {
        return new QueryException(
                Reason.TOO_EXPENSIVE,
                "the query took longer than " + limits.time().toSeconds() + " s, select fewer days or symbols");
    }

    static QueryException tooLarge(QueryLimits limits) {
        return new QueryException(
                Reason.TOO_EXPENSIVE,
                "the query needs more than " + limits.megabytes() + " MB, select fewer days or symbols");
    }

    static QueryException resultTooLarge() {
        return new QueryException(
                Reason.TOO_EXPENSIVE,
                "the result exceeds " + (MAX_RESULT_BYTES >> 20) + " MB, select fewer rows or columns");
    }

    /** Why the query failed. */
    public Reason reason() {
        return reason;
    }
}
