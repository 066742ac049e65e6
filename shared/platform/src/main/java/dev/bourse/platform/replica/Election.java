package dev.bourse.platform.replica;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The votes from which a coordinator learns the latest metadata, as in the first phase of Paxos.
 *
 * @param votes by disk, the oldest member's first
 */
public record Election(Map<Disk, Vote> votes) {
    private static final int RANDOM_BITS = 20;
    private static final Comparator<Vote> LATER = Comparator.<Vote>comparingLong(
                    vote -> vote.view().timeline().id())
            .thenComparingLong(Vote::ballot)
            .thenComparingLong(Vote::sequence);

    /**
     * Ignores disks of other clusters and abandoned timelines, whose members exit when they hear from the coordinator.
     */
    public Election {
        long cluster = votes.values().stream()
                .mapToLong(vote -> vote.view().cluster())
                .filter(id -> id != 0)
                .findFirst()
                .orElse(0);
        votes = new LinkedHashMap<>(votes);
        votes.values()
                .removeIf(vote -> vote.view().cluster() != 0 && vote.view().cluster() != cluster);
        StoreView latest = votes.values().stream().max(LATER).map(Vote::view).orElse(StoreView.NONE);
        votes.values().removeIf(vote -> vote.hasDivergedFrom(latest.timeline()));
    }

    /** The disk with the latest metadata. Empty in a new cluster. */
    public Optional<Map.Entry<Disk, Vote>> latest() {
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue().ballot() > 0)
                .max(Map.Entry.comparingByValue(LATER));
    }

    public StoreView view() {
        return latest().map(vote -> vote.getValue().view()).orElse(StoreView.NONE);
    }

    /** A ballot above all promises. The random bits keep concurrent coordinators apart. */
    public long nextBallot(long random) {
        long highest = votes.values().stream().mapToLong(Vote::promised).max().orElse(0);
        return (((highest >> RANDOM_BITS) + 1) << RANDOM_BITS) | (random >>> (Long.SIZE - RANDOM_BITS));
    }

    public List<Disk> writable() {
        return disks(vote -> vote.state() != Vote.State.UNWRITABLE);
    }

    /** The ids of the disks whose metadata could be read. */
    public Set<String> readable() {
        return Disk.ids(disks(vote -> !vote.damaged()));
    }

    /**
     * The next disk set. Leaving disks stay in it if fewer than {@code minimum} would remain, as in a full shutdown.
     */
    public DiskSet diskSet(int minimum) {
        List<Disk> staying = disks(vote -> vote.state() == Vote.State.WRITABLE);
        return new DiskSet(staying.size() >= minimum ? staying : writable());
    }

    /**
     * What the cluster must wait for, or empty if it can continue.
     *
     * @param initialDisks the number of empty disks that prove that the cluster is new
     */
    public Optional<String> obstacle(int initialDisks) {
        Set<String> voters = new HashSet<>(readable());
        voters.retainAll(Disk.ids(writable()));
        List<Disk> damaged = disks(Vote::damaged);
        String faults = describe("; cannot write: ", disks(vote -> vote.state() == Vote.State.UNWRITABLE))
                + describe("; damaged metadata: ", damaged);
        if (latest().isEmpty()) {
            return voters.size() >= initialDisks && damaged.isEmpty()
                    ? Optional.empty()
                    : Optional.of("waiting for a directory with data, or for " + initialDisks
                            + " empty ones to start a new cluster (log.folders); found " + voters.size() + faults);
        }
        return view().hasQuorum(voters)
                ? Optional.empty()
                : Optional.of("waiting for a majority of the directories that were last in use"
                        + describe("; missing or emptied: ", view().missing(Disk.ids(votes.keySet()))) + faults);
    }

    private static String describe(String label, List<Disk> disks) {
        return disks.isEmpty() ? "" : label + Disk.describe(disks);
    }

    private List<Disk> disks(Predicate<Vote> filter) {
        return votes.entrySet().stream()
                .filter(vote -> filter.test(vote.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
