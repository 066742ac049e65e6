package dev.bourse.platform.cluster.store;

import dev.bourse.platform.cluster.registry.DiskMap;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedInstruments;
import dev.bourse.platform.cluster.replay.DiskLog;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.replica.ReplicaName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code log.folder} of a process without a cluster. Backups of clusters have this layout too, and a new cluster
 * imports it, so any backup restores into either kind of deployment. Methods block.
 */
public record StandaloneFolder(Path path) {
    static final List<String> LOGS = List.of("ticks", "signals");
    static final List<String> KINDS = List.of("ticks", "signals", "state", "classification");

    /** The counter that carries a cluster's accepted losses through a backup, because log sequences depend on it. */
    static final String LOSSES = "losses";

    public boolean exists() {
        return Files.isDirectory(path.resolve("ticks"));
    }

    /** Whether a cluster member has used the directory, which leaves any standalone files outdated. */
    public boolean belongsToCluster() {
        return Files.isDirectory(path.resolve(LocalDisk.DIRECTORY));
    }

    public int partitions() throws IOException {
        return Math.toIntExact(counter(SharedInstruments.PARTITIONS));
    }

    /** Gives restored logs a new {@link LogLineage identity}, because they will reuse the lost sequence numbers. */
    public void markRestored(long nowMillis) throws IOException {
        long parent = counter(LogLineage.CREATED);
        Map<String, Long> counters =
                new TreeMap<>(Map.of(LogLineage.PARENT, parent, LogLineage.CREATED, Math.max(nowMillis, parent + 1)));
        for (Map.Entry<ReplicaName, Path> file : partitionFiles().entrySet()) {
            ReplicaName name = file.getKey();
            if (LOGS.contains(name.kind())) {
                counters.put(
                        LogLineage.forkKey(name.kind(), name.partition()),
                        DiskLog.load(file.getValue()).head().last());
            }
        }
        put(MapType.COUNTERS, counters);
        // Release 0.4.0 has the calendar in a file, which the other members of a cluster cannot see.
        Path calendar = path.resolve("calendar");
        if (Files.exists(calendar)) {
            put(MapType.SETTINGS, Map.of("calendar", Files.readString(calendar).strip()));
        }
    }

    /** Each file has epoch 1, so that a cluster's readers wait for its first owner. */
    Map<ReplicaName, Path> partitionFiles() throws IOException {
        Map<ReplicaName, Path> files = new LinkedHashMap<>();
        int partitions = partitions();
        for (String kind : KINDS) {
            for (int partition = 0; partition < partitions; partition++) {
                files.put(new ReplicaName(ReplicaName.file(kind, partition), 0, 1), file(kind, partition));
            }
        }
        files.values().removeIf(Files::notExists);
        return files;
    }

    Path file(String kind, int partition) throws IOException {
        return PrivateFiles.folder(path.resolve(kind))
                .resolve(partition + (LOGS.contains(kind) ? ".log" : ".checkpoints"));
    }

    Path file(MapType<?, ?> map) {
        return path.resolve(map.name() + ".map");
    }

    <K, V> void put(MapType<K, V> map, Map<K, V> entries) throws IOException {
        DiskMap.put(map, file(map), entries);
    }

    private long counter(String key) throws IOException {
        return DiskMap.read(MapType.COUNTERS, file(MapType.COUNTERS)).stream()
                .filter(entry -> entry.key().equals(key))
                .mapToLong(entry -> Long.parseLong(entry.value()))
                .findAny()
                .orElse(0);
    }
}
