package dev.bourse.platform.cluster.member;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies a process in the cluster.
 *
 * @param name the name in logs and in the status of the cluster
 * @param node an id that is unique to this run of the process
 * @param groups the groups of the process
 * @param version the version of Bourse
 */
public record ProcessIdentity(String name, String node, List<String> groups, String version) {
    /** The group of {@code ./bourse backup}, which always joins as a lite member. */
    public static final String BACKUP = "backup";

    /** The identity of this process. */
    public static ProcessIdentity ofThisProcess(Optional<String> name, List<String> groups) {
        String version = Optional.ofNullable(ProcessIdentity.class.getPackage().getImplementationVersion())
                .orElse("development");
        String kind = groups.size() == 1 ? groups.getFirst() : "standalone";
        return new ProcessIdentity(
                name.orElse(kind + "-" + ProcessHandle.current().pid()),
                UUID.randomUUID().toString(),
                List.copyOf(groups),
                version);
    }
}
