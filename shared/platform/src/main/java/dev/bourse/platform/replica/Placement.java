package dev.bourse.platform.replica;

import dev.bourse.market.snapshot.ByteSnapshot;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * The metadata of a replicated file. Every listed disk has every acknowledged write, so any one of them is enough to
 * continue. If none is available, the file is missing, which is different from never having been written.
 *
 * @param epoch the writer's fencing token
 * @param writer a random id of the writer, or 0 if there is none
 * @param disks empty if the file has no content
 * @param loss the number of the accepted loss in which the content was given up, or 0
 */
public record Placement(long epoch, long writer, ReplicaName replica, List<Disk> disks, long loss) {
    /** The metadata map that has the placements, by file. */
    public static final String MAP = "bourse.placements";

    /** Decodes a value of {@link #MAP}, which may be {@link MapChange#ABSENT}. */
    public static Placement decode(String file, String encoded) {
        return encoded.isEmpty()
                ? new Placement(0, 0, new ReplicaName(file, 0, 0), List.of(), 0)
                : ByteSnapshot.load(
                        "the placement", Placement.class, Base64.getDecoder().decode(encoded));
    }

    public String encode() {
        return Base64.getEncoder().encodeToString(ByteSnapshot.save("the placement", this));
    }

    /** The same replicas, which only the new writer may replace. */
    public Placement claim(long newEpoch, long newWriter) {
        return new Placement(newEpoch, newWriter, replica, disks, loss);
    }

    /** The placement after an operator has given up the content. The higher epoch invalidates copies in memory. */
    public Placement lose(long number) {
        return new Placement(epoch + 1, 0, replica, List.of(), number);
    }

    /** Whether the file has content, but on none of these disks. */
    public boolean isMissingFrom(Set<String> ids) {
        return !disks.isEmpty() && disks.stream().noneMatch(disk -> ids.contains(disk.id()));
    }
}
