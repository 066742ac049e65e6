package dev.bourse.platform.cluster.member;

import java.util.List;

/** The names on which all members agree: their attributes, the map of leases and the split-brain protection. */
public final class ClusterNames {
    /** Member attribute: the groups of the process, with commas between them. */
    public static final String GROUPS = "bourse.groups";

    /** The groups that own partitions, in the order of a tick. */
    public static final List<String> STAGES = List.of("data", "state", "classification");
    /**
     * Member attribute: the unique id of the process, which identifies the owner of a lease. Vert.x uses the same
     * attribute.
     */
    public static final String NODE = "__vertx.nodeId";
    /** Member attribute: the name of the process. */
    public static final String NAME = "bourse.name";
    /** Member attribute: the version of Bourse. */
    public static final String VERSION = "bourse.version";
    /** Member attribute: the highest version of the formats that the member agrees to. */
    public static final String DATA_VERSION = "bourse.data-version";
    /** Member attribute: the version of the requests between members, which must be equal in a pipeline. */
    public static final String PROTOCOL = "bourse.protocol";

    /** Member attribute: the process id. */
    public static final String PROCESS = "bourse.process";
    /** Member attribute: the start time of the process, in milliseconds since 1970. */
    public static final String STARTED = "bourse.started";

    /** Member attribute: the id of its {@code log.folder}. Lite members have none. */
    public static final String DISK = "bourse.disk";

    /** Member attribute: {@code cluster.failure-domain}, if it is set. */
    public static final String FAILURE_DOMAIN = "bourse.failure-domain";

    /** The map of the partitions' leases. */
    public static final String LEASES = "bourse.leases";

    /** Name of the split-brain protection. */
    public static final String QUORUM = "bourse-minimum";

    private ClusterNames() {}
}
