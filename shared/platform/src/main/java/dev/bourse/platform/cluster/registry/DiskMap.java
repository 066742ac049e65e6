package dev.bourse.platform.cluster.registry;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.map.MapStore;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.RecordFile;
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
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores a small Hazelcast map in a file, which has each change. The file is rewritten when most changes are outdated.
 */
public final class DiskMap implements MapStore<Object, Object> {
    /** The maps with which the analysis continues: instruments, news, chat, and what the feeds know. */
    public static final List<String> NAMES = List.of(
            "bourse.instruments",
            "bourse.symbols",
            "bourse.counters",
            "bourse.companies",
            "bourse.news",
            "bourse.chat",
            "bourse.data.vendors",
            "bourse.data.claims",
            "bourse.exchange.assets",
            "bourse.exchange.instruments");

    private static final ObjectInputFilter VALUES =
            ObjectInputFilter.Config.createFilter("java.lang.*;java.util.*;dev.bourse.**;!*");

    /** The file is rewritten when it has more than twice as many records as the map, plus this number. */
    private static final int SPARE_RECORDS = 1_000;

    private final Map<Object, Object> entries = new LinkedHashMap<>();
    private final RecordFile file;
    private int records;
    private volatile boolean unforced;

    private DiskMap(Path path) throws IOException {
        file = RecordFile.open(path, this::restore);
    }

    /** Writes entries to a file, replacing its content. */
    public DiskMap(Path path, Map<Object, Object> first) throws IOException {
        entries.putAll(first);
        file = RecordFile.create(path, current(), /* durable= */ false);
        records = entries.size();
    }

    /** Reads the entries in a file. */
    public static Map<Object, Object> read(Path path) throws IOException {
        DiskMap stored = new DiskMap(path);
        stored.file.close();
        return stored.entries;
    }

    private List<byte[]> current() throws IOException {
        List<byte[]> current = new ArrayList<>();
        for (Map.Entry<Object, Object> entry : entries.entrySet()) {
            current.add(bytes(entry.getKey(), entry.getValue()));
        }
        return current;
    }

    /** Adds files for the maps to the configuration. */
    public static void configure(Config config, Path folder) {
        try {
            PrivateFiles.folder(folder);
            for (String name : NAMES) {
                MapStoreConfig store = new MapStoreConfig()
                        .setImplementation(new DiskMap(folder.resolve(name + ".map")))
                        .setInitialLoadMode(MapStoreConfig.InitialLoadMode.EAGER);
                config.addMapConfig(
                        new MapConfig(config.findMapConfig(name)).setName(name).setMapStoreConfig(store));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot open " + folder + ": " + failure.getMessage(), failure);
        }
    }

    /** The files that {@link #configure} has added for the maps that ticks refer to. */
    public static List<DiskMap> ofInstruments(Config config) {
        return NAMES.stream()
                .filter(name -> !name.equals("bourse.news") && !name.equals("bourse.chat"))
                .map(name ->
                        (DiskMap) config.getMapConfig(name).getMapStoreConfig().getImplementation())
                .toList();
    }

    /** Waits until all changes are on the disk. It costs nothing if there are none. */
    public void force() throws IOException {
        if (unforced) {
            synchronized (this) {
                file.force();
                unforced = false;
            }
        }
    }

    @Override
    public synchronized void store(Object key, Object value) {
        entries.put(key, value);
        append(key, value);
    }

    @Override
    public void storeAll(Map<Object, Object> all) {
        all.forEach(this::store);
    }

    @Override
    public synchronized void delete(Object key) {
        entries.remove(key);
        append(key, null);
    }

    @Override
    public void deleteAll(Collection<Object> keys) {
        keys.forEach(this::delete);
    }

    @Override
    public synchronized @Nullable Object load(Object key) {
        return entries.get(key);
    }

    @Override
    public synchronized Map<Object, Object> loadAll(Collection<Object> keys) {
        Map<Object, Object> found = new LinkedHashMap<>(entries);
        found.keySet().retainAll(keys);
        return found;
    }

    @Override
    public synchronized Iterable<Object> loadAllKeys() {
        return List.copyOf(entries.keySet());
    }

    /** Writes all entries again, including those whose last change could not be written. */
    public synchronized void rewrite() throws IOException {
        file.replace(current());
        records = entries.size();
    }

    private void append(Object key, @Nullable Object value) {
        try {
            file.append(bytes(key, value));
            unforced = true;
            if (++records > 2 * entries.size() + SPARE_RECORDS) {
                rewrite();
            }
        } catch (IOException failure) {
            // Forces a full rewrite at the next change, which then includes this one.
            records = Integer.MAX_VALUE / 2;
            throw new UncheckedIOException(failure);
        }
    }

    private static byte[] bytes(Object key, @Nullable Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(key);
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    private void restore(ByteBuffer change) {
        byte[] bytes = new byte[change.remaining()];
        change.get(bytes);
        records++;
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            in.setObjectInputFilter(VALUES);
            Object key = in.readObject();
            Object value = in.readObject();
            if (value == null) {
                entries.remove(key);
            } else {
                entries.put(key, value);
            }
        } catch (IOException | ClassNotFoundException unreadable) {
            throw new IllegalArgumentException("cannot read a stored signal pipeline map", unreadable);
        }
    }
}
