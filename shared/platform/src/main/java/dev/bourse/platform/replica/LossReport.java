package dev.bourse.platform.replica;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The cost of continuing without the unreachable disks.
 *
 * @param missing the names of their members
 * @param lost the files that have no intact replica elsewhere
 * @param uncertain whether those disks may have continued alone, so that any file may lack its latest writes
 * @param accepted whether the cluster has now given them up
 */
public record LossReport(List<String> missing, List<LostFile> lost, boolean uncertain, boolean accepted) {
    /** The report of a cluster that has all its disks. */
    public static final LossReport NONE = new LossReport(List.of(), List.of(), false, false);

    /** A file, and the symbols in its partition. */
    public record LostFile(ReplicaName replica, List<String> symbols) {}

    /** @param intact the replicas that the reachable disks can read */
    public static LossReport of(
            Election election, Metadata metadata, Set<ReplicaName> intact, IntFunction<List<String>> symbols) {
        List<Disk> missing = new ArrayList<>(election.view().missing(election.readable()));
        List<ReplicaName> lost = new ArrayList<>();
        metadata.entries(Placement.MAP).forEach((file, encoded) -> {
            Placement placement = Placement.decode(file, encoded);
            if (!placement.disks().isEmpty() && !intact.contains(placement.replica())) {
                lost.add(placement.replica());
                missing.addAll(placement.disks());
            }
        });
        lost.sort(Comparator.comparingInt(ReplicaName::partition).thenComparing(ReplicaName::kind));
        return new LossReport(
                Disk.members(missing),
                lost.stream()
                        .map(file -> new LostFile(file, symbols.apply(file.partition())))
                        .toList(),
                election.view().mayHaveContinuedWithout(election.readable()),
                false);
    }

    /** A checksum of the consequences, so that an operator confirms exactly what was reported. */
    public String id() {
        List<String> files = lost.stream().map(each -> each.replica().file()).toList();
        return HexFormat.of().toHexDigits((missing + " " + files + " " + uncertain).hashCode());
    }

    public boolean losesData() {
        return uncertain || !lost.isEmpty();
    }

    public LossReport accept() {
        return new LossReport(missing, lost, uncertain, true);
    }
}
