package dev.bourse.files.layout;

import dev.bourse.files.record.RecordVerdict;

/** Why a row cannot be read. It has no stack trace, since a file can have millions of such rows. */
public final class InvalidRow extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RecordVerdict verdict;

    /** @param detail names the value and what is allowed */
    public InvalidRow(RecordVerdict verdict, String detail) {
        super(detail, null, false, false);
        this.verdict = verdict;
    }

    public RecordVerdict verdict() {
        return verdict;
    }

    /** The reason in words. */
    public String detail() {
        return String.valueOf(getMessage());
    }
}
