package dev.bourse.platform.cluster.ownership;

/**
 * A failover of partitions to this process, after their owner died.
 *
 * @param from name of the process that died
 * @param partitions number of partitions
 * @param beganMillis time at which the death was detected, in milliseconds since 1970
 * @param endedMillis time at which the last partition was active again, in milliseconds since 1970
 */
public record Failover(String from, int partitions, long beganMillis, long endedMillis) {
    /** The duration in milliseconds. */
    public long millis() {
        return endedMillis - beganMillis;
    }
}
