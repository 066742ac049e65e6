package dev.bourse.platform.replica;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A copy of the pipeline's small maps, such as the instruments. Thread-safe: methods lock this object. */
public final class Metadata {
    private final Map<String, Map<String, String>> maps = new TreeMap<>();
    private final Map<String, List<Consumer<MapChange>>> listeners = new HashMap<>();

    /** Returns {@link MapChange#ABSENT} for an unknown key. */
    public synchronized String get(String map, String key) {
        return map(map).getOrDefault(key, MapChange.ABSENT);
    }

    /** A copy of one map. */
    public synchronized Map<String, String> entries(String map) {
        return new LinkedHashMap<>(map(map));
    }

    /** A change that applies only if the entry still has its current value. */
    public MapChange change(String map, String key, String value) {
        return new MapChange(map, key, get(map, key), value);
    }

    /** Whether all entries have their expected values. */
    public synchronized boolean allows(List<MapChange> changes) {
        return changes.stream()
                .allMatch(change -> get(change.map(), change.key()).equals(change.expected()));
    }

    /** Applies changes if all entries have their expected values, and returns whether they had. */
    public synchronized boolean applyIfAllowed(List<MapChange> changes) {
        boolean allowed = allows(changes);
        if (allowed) {
            apply(changes);
        }
        return allowed;
    }

    /** Evaluates several reads on the same state. */
    public synchronized <T> T atomically(Supplier<T> reads) {
        return reads.get();
    }

    /** Applies changes without checking their expected values. */
    public synchronized void apply(List<MapChange> changes) {
        for (MapChange each : changes) {
            MapChange change = change(each.map(), each.key(), each.value());
            if (change.writes()) {
                map(change.map())
                        .compute(change.key(), (key, old) -> change.value().isEmpty() ? null : change.value());
                listeners.getOrDefault(change.map(), List.of()).forEach(listener -> listener.accept(change));
            }
        }
    }

    /** The changes that turn empty maps into these. */
    public synchronized List<MapChange> snapshot() {
        return maps.keySet().stream().flatMap(this::additions).toList();
    }

    /** Replaces all maps with a {@link #snapshot}. Listeners see only the differences. */
    public synchronized void restore(List<MapChange> snapshot) {
        Metadata next = new Metadata();
        next.apply(snapshot);
        apply(snapshot().stream()
                .filter(old -> next.get(old.map(), old.key()).isEmpty())
                .map(old -> change(old.map(), old.key(), MapChange.ABSENT))
                .toList());
        apply(snapshot);
    }

    /** Reports a map's entries and then each change, with the previous value as the expected one, under the lock. */
    public synchronized void follow(String map, Consumer<MapChange> listener) {
        additions(map).toList().forEach(listener);
        listeners.computeIfAbsent(map, first -> new ArrayList<>()).add(listener);
    }

    private Stream<MapChange> additions(String map) {
        return map(map).entrySet().stream()
                .map(entry -> new MapChange(map, entry.getKey(), MapChange.ABSENT, entry.getValue()));
    }

    private Map<String, String> map(String name) {
        return maps.computeIfAbsent(name, first -> new LinkedHashMap<>());
    }
}
