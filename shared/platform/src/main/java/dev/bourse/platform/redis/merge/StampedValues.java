package dev.bourse.platform.redis.merge;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Values with the time of each key's last change. A removal leaves a tombstone, so a key that is merely absent has been
 * lost. Two copies merge key by key, which keeps the changes of both even if their version numbers collide.
 *
 * @param version the number of changes, or 0 if they are not counted
 * @param restored when a backup last replaced all values, or 0
 * @param unstamped the last version written by release 0.4.0, which changes values without stamping them
 * @param stamps when each key last changed, in epoch milliseconds. Negative for a removal
 */
public record StampedValues(
        long version, long restored, long unstamped, Map<String, String> values, Map<String, Long> stamps) {
    public static final StampedValues EMPTY = new StampedValues(0, 0, 0, Map.of(), Map.of());

    private static final long UNKNOWN = -1;

    public StampedValues {
        values = Map.copyOf(values);
        stamps = Map.copyOf(stamps);
    }

    /** The latest change of each key. The other side wins ties, and wins entirely if it was restored later. */
    public StampedValues merge(StampedValues other) {
        if (other.restored > restored) {
            return other;
        }
        Map<String, String> mergedValues = new HashMap<>();
        Map<String, Long> mergedStamps = new HashMap<>();
        keys(other).forEach(key -> {
            StampedValues winner = winsOver(other, key) ? this : other;
            Optional.ofNullable(winner.values.get(key)).ifPresent(value -> mergedValues.put(key, value));
            Optional.ofNullable(winner.stamps.get(key)).ifPresent(stamp -> mergedStamps.put(key, stamp));
        });
        long lastUnstamped = other.restored < restored ? unstamped : Math.max(unstamped, other.unstamped);
        return new StampedValues(Math.max(version, other.version), restored, lastUnstamped, mergedValues, mergedStamps);
    }

    /** Merges copies into these values. The result gets a new version if its number already stands for other values. */
    public StampedValues refilledFrom(List<StampedValues> copies) {
        StampedValues merged = this;
        for (StampedValues copy : copies) {
            merged = copy.merge(merged);
        }
        boolean reused = merged.collidesWith(this) || copies.stream().anyMatch(merged::collidesWith);
        return reused && !merged.equals(this)
                ? new StampedValues(merged.version + 1, merged.restored, merged.unstamped, merged.values, merged.stamps)
                : merged;
    }

    private boolean collidesWith(StampedValues other) {
        return version > 0 && version == other.version && !values.equals(other.values);
    }

    /** Whether a copy has no change that is missing here. */
    public boolean covers(StampedValues copy) {
        return copy.merge(this).equals(this);
    }

    /** The keys whose values differ, in order. */
    public List<String> differences(StampedValues other) {
        return keys(other)
                .filter(key -> !Objects.equals(values.get(key), other.values.get(key)))
                .toList();
    }

    /** The time of the last change or restore. */
    public long lastChange() {
        return stamps.values().stream().mapToLong(Math::abs).reduce(restored, Math::max);
    }

    private boolean winsOver(StampedValues other, String key) {
        long ours = changeTime(key, other);
        long theirs = other.changeTime(key, this);
        boolean undoneByRestore = other.restored < restored && theirs <= restored;
        return undoneByRestore || ours > theirs || (ours == theirs && unstamped > other.unstamped);
    }

    /** An absent key counts as removed only if it has a tombstone, or if release 0.4.0 may have removed it. */
    private long changeTime(String key, StampedValues other) {
        long stamp = stamps.getOrDefault(key, 0L);
        return values.containsKey(key) || stamp < 0 || unstamped > other.unstamped ? Math.abs(stamp) : UNKNOWN;
    }

    private Stream<String> keys(StampedValues other) {
        return Stream.of(values.keySet(), stamps.keySet(), other.values.keySet(), other.stamps.keySet())
                .flatMap(Set::stream)
                .distinct()
                .sorted();
    }
}
