package dev.bourse.platform.log;

/**
 * The result of an append.
 *
 * @param outcome APPENDED, or the reason why the first rejected entry was not appended
 * @param last the newest entry of the log
 * @param bytes the size of the log's entries
 */
public record AppendResult(Outcome outcome, long last, long bytes) {
    /** The outcome of an append. */
    public enum Outcome {
        /** All entries are in the log. Existing ones were not changed. */
        APPENDED,
        /** A later owner writes the log. No entry was appended. */
        FENCED,
        /** The log has no room for the remaining entries. */
        FULL,
        /** Entries before the remaining ones are missing. */
        OUT_OF_ORDER
    }
}
