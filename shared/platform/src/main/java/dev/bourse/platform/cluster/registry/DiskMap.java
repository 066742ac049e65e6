package dev.bourse.platform.cluster.registry;

import dev.bourse.platform.file.RecordFile;
import dev.bourse.platform.replica.MapChange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The file of one small map in standalone mode: a log of changes, which is compacted. Methods block. Not thread-safe.
 */
public final class DiskMap {
    private static final ObjectInputFilter VALUES =
            ObjectInputFilter.Config.createFilter("java.lang.*;java.util.*;dev.bourse.**;!*");

    /** The file is rewritten when it has more than twice as many records as the map, plus this number. */
    private static final int SPARE_RECORDS = 1_000;

    private final MapType<?, ?> type;
    private final Map<String, MapChange> entries = new LinkedHashMap<>();
    private final RecordFile file;
    private int records;

    DiskMap(MapType<?, ?> type, Path path) throws IOException {
        this.type = type;
        file = RecordFile.open(path, this::restore);
    }

    /** Reads the entries in a file. */
    public static List<MapChange> read(MapType<?, ?> type, Path path) throws IOException {
        DiskMap stored = new DiskMap(type, path);
        stored.file.close();
        return stored.entries();
    }

    /** Durably sets entries in a file that no process has open. */
    public static <K, V> void put(MapType<K, V> type, Path path, Map<K, V> entries) throws IOException {
        try (RecordFile stored = new DiskMap(type, path).file) {
            for (Map.Entry<K, V> entry : entries.entrySet()) {
                stored.append(serialize(entry.getKey(), entry.getValue()));
            }
            stored.force();
        }
    }

    List<MapChange> entries() {
        return List.copyOf(entries.values());
    }

    /** Writes and fsyncs those changes that belong to this map. */
    void write(List<MapChange> changes) throws IOException {
        List<MapChange> own = changes.stream()
                .filter(change -> change.writes() && change.map().equals(type.name()))
                .toList();
        if (own.isEmpty()) {
            return;
        }
        if (records > 2 * entries.size() + SPARE_RECORDS) {
            file.replace(entries.values().stream().map(this::encode).toList());
            records = entries.size();
        }
        file.append(own.stream().map(this::encode).toArray(byte[][]::new));
        file.force();
        own.forEach(this::add);
    }

    private byte[] encode(MapChange change) {
        return serialize(
                type.keys().parse().apply(change.key()),
                type.values().decode(change.value()).orElse(null));
    }

    private void restore(ByteBuffer record) {
        byte[] bytes = new byte[record.remaining()];
        record.get(bytes);
        List<@Nullable Object> entry = deserialize(bytes, 2);
        add(new MapChange(
                type.name(),
                type.keys().encode(entry.getFirst()),
                MapChange.ABSENT,
                type.values().encode(entry.getLast())));
    }

    private void add(MapChange change) {
        records++;
        entries.compute(change.key(), (key, old) -> change.value().isEmpty() ? null : change);
    }

    static byte[] serialize(@Nullable Object... objects) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            for (Object object : objects) {
                out.writeObject(object);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    static List<@Nullable Object> deserialize(byte[] bytes, int count) {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            in.setObjectInputFilter(VALUES);
            List<@Nullable Object> objects = new ArrayList<>();
            while (objects.size() < count) {
                objects.add(in.readObject());
            }
            return objects;
        } catch (IOException | ClassNotFoundException unreadable) {
            throw new IllegalArgumentException("cannot read a stored signal pipeline map", unreadable);
        }
    }
}
