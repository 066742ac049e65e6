package dev.bourse.platform.cluster.registry;

/** The counters that tell a reader whether its stored log positions are still valid. */
public final class LogLineage {
    /** When the logs were created or restored, in milliseconds. It identifies them. */
    public static final String CREATED = "logs.created";

    /** The identity of the logs from whose backup these were restored. */
    public static final String PARENT = "logs.parent";

    private LogLineage() {}

    /** Whether a history group has ever followed these logs. It sets {@link #CREATED} at its first start. */
    public static boolean hasHistory(SharedMaps maps) {
        return maps.get(MapType.COUNTERS, CREATED).isPresent();
    }

    /** The counter with the last sequence that a log has in common with its parent. */
    public static String forkKey(String stage, int partition) {
        return "logs.fork." + stage + "-" + partition;
    }
}
