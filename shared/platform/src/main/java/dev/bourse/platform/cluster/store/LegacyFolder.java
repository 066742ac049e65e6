package dev.bourse.platform.cluster.store;

import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.cluster.registry.DiskMap;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.CheckpointFile;
import dev.bourse.platform.cluster.replay.DiskLog;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.file.RecordFile;
import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.MapChange;
import dev.bourse.platform.replica.Placement;
import dev.bourse.platform.replica.ReplicaName;
import dev.bourse.platform.replica.StoreUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts a cluster member's files from release 0.4.0, or a restored {@link StandaloneFolder}, and leaves them in
 * place for a rollback. Methods block.
 */
final class LegacyFolder {
    /** The metadata map whose key is the disk from which the cluster imported a {@link StandaloneFolder}. */
    static final String IMPORTED = "bourse.imported";

    private static final Pattern PARTITION_AND_EPOCH = Pattern.compile("(\\d{1,9})-(\\d{1,18})");

    private final Path folder;

    /** Has the highest epoch that was converted. */
    private final Path marker;

    /** @param replicas each has its writer's epoch as its attempt */
    record Converted(List<ReplicaName> replicas, List<MapFile> maps, boolean restored) {}

    record MapFile(String map, long modifiedMillis, List<MapChange> entries) {}

    LegacyFolder(Path folder, Path replicas) {
        this.folder = folder;
        this.marker = replicas.resolve("converted");
    }

    /** The first metadata of a cluster: each file from its highest epoch, and each map from its latest copy. */
    static List<MapChange> merge(Map<Disk, Converted> disks, int expectedDisks) {
        List<Disk> empty = disks.keySet().stream()
                .filter(disk -> Objects.requireNonNull(disks.get(disk)).maps().isEmpty())
                .toList();
        List<Disk> restored = disks.keySet().stream()
                .filter(disk -> Objects.requireNonNull(disks.get(disk)).restored())
                .toList();
        if (!restored.isEmpty() && disks.size() - empty.size() > 1) {
            throw new StoreUnavailableException("waiting for all directories but one to be empty, because a backup was"
                    + " restored into those of " + Disk.describe(restored));
        }
        if (restored.isEmpty() && empty.size() < disks.size() && disks.size() - empty.size() < expectedDisks) {
            throw new StoreUnavailableException("waiting for " + expectedDisks
                    + " directories of release 0.4.0 (log.folders), but these are empty: " + Disk.describe(empty));
        }
        Map<String, Placement> placements = new TreeMap<>();
        Map<String, MapFile> maps = new TreeMap<>();
        disks.forEach((disk, converted) -> {
            for (ReplicaName replica : converted.replicas()) {
                placements.merge(
                        replica.file(),
                        new Placement(replica.attempt(), 0, replica, List.of(disk), 0),
                        BinaryOperator.maxBy(Comparator.comparingLong(Placement::epoch)));
            }
            for (MapFile map : converted.maps()) {
                maps.merge(map.map(), map, BinaryOperator.maxBy(Comparator.comparingLong(MapFile::modifiedMillis)));
            }
        });
        List<MapChange> all = new ArrayList<>();
        restored.forEach(disk -> all.add(new MapChange(IMPORTED, disk.id(), MapChange.ABSENT, disk.member())));
        maps.values().forEach(map -> all.addAll(map.entries()));
        placements.forEach(
                (file, placement) -> all.add(new MapChange(Placement.MAP, file, MapChange.ABSENT, placement.encode())));
        return all;
    }

    /** Rejects a second upgrade that would silently drop what 0.4.0 has stored since a rollback. */
    void requireUnchanged() throws IOException {
        if (Files.exists(marker) && highestEpoch() > Long.parseLong(Files.readString(marker))) {
            throw new StartFailure("log.folder: release 0.4.0 has written to '" + folder + "' since it was upgraded."
                    + " To upgrade again, stop all members and delete '" + marker.getParent() + "' on each of them");
        }
    }

    boolean isRestored() throws IOException {
        return new StandaloneFolder(folder).exists()
                && list(MapType.COUNTERS.name()).isEmpty();
    }

    Converted convert(LocalDisk disk) throws IOException {
        StandaloneFolder standalone = new StandaloneFolder(folder);
        boolean restored = isRestored();
        Map<ReplicaName, Path> files = restored ? standalone.partitionFiles() : partitionFiles();
        for (Map.Entry<ReplicaName, Path> file : files.entrySet()) {
            byte[] snapshot = StandaloneFolder.LOGS.contains(file.getKey().kind())
                    ? DiskLog.load(file.getValue()).toBytes()
                    : ByteSnapshot.save("the checkpoints", CheckpointFile.read(file.getValue()));
            disk.handle(new DiskRequest.Write(file.getKey(), 0, true, snapshot));
        }
        List<MapFile> maps = new ArrayList<>();
        for (MapType<?, ?> type : MapType.ALL) {
            for (Path file : restored ? List.of(standalone.file(type)) : list(type.name())) {
                List<MapChange> entries = DiskMap.read(type, file);
                maps.add(
                        new MapFile(type.name(), Files.getLastModifiedTime(file).toMillis(), entries));
            }
        }
        if (!files.isEmpty()) {
            PrivateFiles.replace(marker, String.valueOf(highestEpoch()));
        }
        return new Converted(List.copyOf(files.keySet()), maps, restored);
    }

    private long highestEpoch() throws IOException {
        return partitionFiles().keySet().stream()
                .mapToLong(ReplicaName::attempt)
                .max()
                .orElse(0);
    }

    private Map<ReplicaName, Path> partitionFiles() throws IOException {
        Map<ReplicaName, Path> files = new LinkedHashMap<>();
        for (String kind : StandaloneFolder.KINDS) {
            for (Path path :
                    list((StandaloneFolder.LOGS.contains(kind) ? "bourse.log." : "bourse.checkpoints.") + kind)) {
                Matcher name = PARTITION_AND_EPOCH.matcher(path.getFileName().toString());
                if (name.matches()) {
                    String file = ReplicaName.file(kind, Integer.parseInt(name.group(1)));
                    files.put(new ReplicaName(file, 0, Long.parseLong(name.group(2))), path);
                }
            }
        }
        return files;
    }

    private List<Path> list(String directory) throws IOException {
        if (!Files.isDirectory(folder.resolve(directory))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder.resolve(directory))) {
            return files.filter(file -> !file.toString().endsWith(RecordFile.PART)
                            && file.toFile().length() > 0)
                    .toList();
        }
    }
}
