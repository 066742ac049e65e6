package dev.bourse.platform.log;

/** What a full log does with a new entry. */
public enum Overflow {
    /** It rejects the entry, and the writer waits until old entries are dropped. */
    REFUSE,
    /** It drops its oldest entries, even if readers still need them. */
    DROP_OLDEST,
    /**
     * Drops the oldest entries that all readers have read, and so usually fills only 1/{@link #RESERVE} of its
     * capacity. If the log is full of unread entries, it rejects the new one, unless their reader has been silent for a
     * minute.
     */
    DROP_READ;

    /** The factor by which a log with {@link #DROP_READ} can grow for a reader that is behind. */
    public static final int RESERVE = 4;
}
