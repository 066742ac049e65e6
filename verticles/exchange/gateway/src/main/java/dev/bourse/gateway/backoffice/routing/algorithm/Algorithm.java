package dev.bourse.gateway.backoffice.routing.algorithm;

/** The rule by which a parent order is split. */
public enum Algorithm {
    /** One slice with the whole quantity. */
    SWEEP,
    /** Equal quantities in equal times. */
    TWAP,
    /** Quantities in proportion to the expected volume. */
    VWAP,
    /** A percentage of the volume that is traded meanwhile. */
    POV,
    /** A resting slice in each interval. */
    ICEBERG
}
