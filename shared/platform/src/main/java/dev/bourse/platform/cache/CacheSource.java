package dev.bourse.platform.cache;

/** The live values of one partition. Used on the partition's context. */
public interface CacheSource {
    /** A position before the first batch, from which {@link #write} writes all values. */
    long BEGINNING = -1;

    /** Whether the values are up to date. Until then, nothing is written. */
    boolean isUpToDate();

    /** The last batch whose changes the values include. */
    long batch();

    /** A number that grows when instruments are removed. Then all values are written again. */
    long removals();

    /** The number of values that changed after a batch. */
    int countChangedAfter(long batch);

    /** Adds the values that changed after a batch to the update. */
    void write(long batch, CacheUpdate update);

    /** An earlier owner has written its changes up to this batch. It is {@link #BEGINNING} if Redis has none. */
    default void continued(long batch) {}

    /**
     * Redis has all changes up to this batch.
     *
     * @return whether the next changes must be written at once instead of at the next interval
     */
    default boolean stored(long batch) {
        return false;
    }
}
