package dev.bourse.gateway.model;

/** The stored events of an account, or of all accounts of a firm. */
public interface EventHistory {

    /** The stored events, oldest first. */
    EventRing events();

    /** The sequence of the newest event that was deleted, 0 if all are stored. */
    long forgotten();
}
