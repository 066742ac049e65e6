package dev.bourse.platform.log;

/** What a full log does with a new entry. */
public enum Overflow {
    /** It rejects the entry, and the writer waits until old entries are dropped. */
    REFUSE,
    /** It drops its oldest entries, even if readers still need them. */
    DROP_OLDEST
}
