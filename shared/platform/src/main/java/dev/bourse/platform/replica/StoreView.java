package dev.bourse.platform.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The state of the store's membership. A disk set changes by joint consensus, as in Raft: until the new disk set is
 * committed, a coordinator needs a majority of the old ones too.
 *
 * @param cluster a random id from the first start, or 0 if unknown
 * @param forced whether an operator has allowed the disk set to run without the configured quorum of members
 * @param diskSets the latest disk set, preceded by those that it is replacing
 */
public record StoreView(long cluster, Timeline timeline, boolean forced, List<DiskSet> diskSets) {
    /** The view of a member that has not heard from a coordinator. */
    public static final StoreView NONE = first(0, new DiskSet(List.of()), 0);

    /**
     * A history of the metadata. An operator who gives up disks starts a new one, which overrides whatever those disks
     * contain.
     *
     * @param id higher for a later timeline
     * @param parent the id of the previous timeline
     * @param forkedAfter the last update that both have in common
     * @param losses how often an operator has accepted a loss of data
     */
    public record Timeline(long id, long parent, long forkedAfter, long losses) {
        /** Whether this timeline includes a timeline's updates up to a sequence number. */
        public boolean includes(long timeline, long sequence) {
            return timeline == id || (timeline == parent && sequence <= forkedAfter);
        }
    }

    /** The view of a new cluster. It has accepted losses only if it was restored from a backup. */
    public static StoreView first(long cluster, DiskSet diskSet, long losses) {
        return new StoreView(cluster, new Timeline(0, 0, 0, losses), false, List.of(diskSet));
    }

    public DiskSet diskSet() {
        return diskSets.getLast();
    }

    /** Whether these disks are certain to include one that has seen any later view. */
    public boolean hasQuorum(Set<String> ids) {
        return diskSets.stream().allMatch(diskSet -> diskSet.hasMajority(ids));
    }

    /** The disks that are not among these. */
    public List<Disk> missing(Set<String> ids) {
        return diskSets.stream()
                .flatMap(diskSet -> diskSet.without(ids).stream())
                .toList();
    }

    /** Whether the other disks could have formed a quorum and acknowledged data. */
    public boolean mayHaveContinuedWithout(Set<String> ids) {
        Set<String> others = Disk.ids(missing(ids));
        return diskSets.stream().anyMatch(diskSet -> diskSet.hasMajority(others));
    }

    /** The joint view in which a disk set replaces the current ones. */
    public StoreView propose(DiskSet next, boolean stillForced) {
        List<DiskSet> joint = new ArrayList<>(diskSets);
        joint.remove(next);
        joint.add(next);
        return new StoreView(cluster, timeline, stillForced, joint);
    }

    /** The view once a quorum has stored the joint view. */
    public StoreView commit() {
        return new StoreView(cluster, timeline, forced, List.of(diskSet()));
    }

    /** The view in which an operator has given up all other disks, after the update {@code sequence}. */
    public StoreView force(DiskSet survivors, long sequence, boolean losesData, long nowMillis) {
        Timeline next = new Timeline(
                Math.max(timeline.id + 1, nowMillis), timeline.id, sequence, timeline.losses + (losesData ? 1 : 0));
        return new StoreView(cluster, next, true, List.of(survivors));
    }
}
