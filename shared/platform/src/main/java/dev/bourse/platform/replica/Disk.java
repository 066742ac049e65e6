package dev.bourse.platform.replica;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A member's {@code log.folder}. Members that share a directory have the same disk.
 *
 * @param id random and stored in the directory, so an emptied directory is a new disk
 * @param member the name of a member that uses it, for messages
 * @param domain its failure domain
 * @param host its host or Kubernetes node
 */
public record Disk(String id, String member, String domain, String host) {
    /** The ids of these disks. */
    public static Set<String> ids(Collection<Disk> disks) {
        return disks.stream().map(Disk::id).collect(Collectors.toSet());
    }

    /** The sorted names of these disks' members. */
    public static List<String> members(Collection<Disk> disks) {
        return disks.stream().map(Disk::member).distinct().sorted().toList();
    }

    /** Names these disks for an operator. */
    public static String describe(Collection<Disk> disks) {
        return disks.stream()
                .map(disk -> disk.member + " on " + disk.host)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
