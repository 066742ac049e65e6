package dev.bourse.platform.replica;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The disks in use. Each of them stores all metadata, and replicas are placed only on them. */
public record DiskSet(List<Disk> disks) {

    public boolean contains(String id) {
        return disks.stream().anyMatch(disk -> disk.id().equals(id));
    }

    /** Half is not enough, so that neither of two equal zones can acknowledge data that the other lacks. */
    boolean hasMajority(Set<String> ids) {
        return 2 * without(ids).size() < disks.size();
    }

    List<Disk> without(Set<String> ids) {
        return disks.stream().filter(disk -> !ids.contains(disk.id())).toList();
    }

    /**
     * Chooses the disks for a file's replicas, in as many failure domains as possible, and then on as many hosts.
     *
     * @param preferred the writer's own disk
     * @param replicas the number of replicas, if there are that many disks
     */
    public List<Disk> place(String file, String preferred, int replicas) {
        List<Disk> candidates = new ArrayList<>(disks);
        Collections.rotate(candidates, file.hashCode());
        List<Disk> chosen = new ArrayList<>();
        Comparator<Disk> best = Comparator.<Disk, Boolean>comparing(disk -> shares(chosen, disk, Disk::domain))
                .thenComparing(disk -> shares(chosen, disk, DiskSet::host))
                .thenComparing(disk -> !disk.id().equals(preferred));
        while (chosen.size() < replicas && !candidates.isEmpty()) {
            chosen.add(Collections.min(candidates, best));
            candidates.remove(chosen.getLast());
        }
        return chosen;
    }

    /** Whether all these disks are in use, and no other choice would have more replicas, domains or hosts. */
    public boolean isWellPlaced(List<Disk> placed, int replicas) {
        Set<String> ids = Disk.ids(placed);
        List<Disk> inUse =
                disks.stream().filter(disk -> ids.contains(disk.id())).toList();
        if (inUse.isEmpty() || inUse.size() < placed.size()) {
            return false;
        }
        return Stream.<Function<Disk, String>>of(Disk::id, Disk::domain, DiskSet::host)
                .allMatch(level -> distinct(inUse, level) >= Math.min(replicas, distinct(disks, level)));
    }

    private static String host(Disk disk) {
        return disk.domain() + '/' + disk.host();
    }

    private static boolean shares(List<Disk> chosen, Disk disk, Function<Disk, String> level) {
        return chosen.stream().map(level).anyMatch(level.apply(disk)::equals);
    }

    private static long distinct(List<Disk> disks, Function<Disk, String> level) {
        return disks.stream().map(level).distinct().count();
    }
}
