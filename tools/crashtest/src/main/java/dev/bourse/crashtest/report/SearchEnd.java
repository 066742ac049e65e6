package dev.bourse.crashtest.report;

/** Why a search has ended. */
public enum SearchEnd {
    /** It has run its seeds, or has found enough failures. */
    FINISHED,
    OUT_OF_TIME,
    /** Ctrl-C or another signal. */
    INTERRUPTED
}
