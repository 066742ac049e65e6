package dev.bourse.platform.partition;

/**
 * Assigns instruments to partitions: instrument {@code id} belongs to partition {@code id mod count}. The count never
 * changes while a cluster runs.
 *
 * @param count 1 to 4,096. The default is 64
 */
public record Partitions(int count) {
    /** The default number of partitions. */
    public static final Partitions DEFAULT = new Partitions(64);

    /** @throws IllegalArgumentException if the count is out of range */
    public Partitions {
        if (count < 1 || count > 4096) {
            throw new IllegalArgumentException("partitions must be from 1 to 4096, but is '" + count + "'");
        }
    }

    /** The partition of an instrument. */
    public int of(int instrument) {
        return instrument % count;
    }

    /** The index of an instrument within its partition. Dense ids give dense indexes. */
    public int slot(int instrument) {
        return instrument / count;
    }
}
