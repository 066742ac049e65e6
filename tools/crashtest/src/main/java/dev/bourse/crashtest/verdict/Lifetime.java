package dev.bourse.crashtest.verdict;

/** How a program is meant to end. */
public enum Lifetime {
    /** It ends when its work is done, and hangs if it does not. */
    FINITE,
    /** It runs until it is told to stop, and fails if it ends before. */
    ENDLESS
}
