package dev.bourse.platform.cluster;

import com.hazelcast.map.IMap;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.ownership.GroupOwnership;
import dev.bourse.platform.cluster.ownership.Lease;
import dev.bourse.platform.cluster.registry.DiskMap;
import dev.bourse.platform.cluster.replay.CheckpointFile;
import dev.bourse.platform.cluster.replay.DiskCopies;
import dev.bourse.platform.cluster.replay.DiskLog;
import dev.bourse.platform.cluster.replay.HazelcastCheckpointStore;
import dev.bourse.platform.cluster.replay.HazelcastReplayLog;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.log.Checkpoints;
import dev.bourse.platform.log.PartitionLog;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a new cluster continue from the files of the last one. Each member loads those files of its folder that are
 * newer than what others have loaded. No member works before {@code log.folders} members have done so. A member that
 * joins a working cluster loads nothing.
 */
final class ColdStart {
    private static final Logger LOG = LoggerFactory.getLogger(ColdStart.class);
    private static final long POLL_MILLIS = 200;

    /** Key of the time when the loading ended. Its lock lets one member load at a time. */
    private static final String ENDED = "ended";

    private static final String MEMBER = "member/";

    private final Node node;
    private final Path folder;
    private final int folders;
    private final boolean hasData;

    /** The members that have loaded their files, and the version of each loaded log, checkpoint and map. */
    private final IMap<String, Long> progress;

    private volatile long reported = -1;

    ColdStart(Node node, Path folder, int folders) {
        this.node = node;
        this.folder = folder;
        this.folders = folders;
        hasData = !node.hazelcast().getCluster().getLocalMember().isLiteMember();
        progress = node.hazelcast().getMap("bourse.cold-start");
    }

    /** Completes when the cluster has the newest files of all folders. Needs a quorum, and may be repeated. */
    Future<Void> load() {
        Callable<Boolean> ended = () -> ClusterRetry.blocking(again -> hasEnded() || (hasData && contribute()));
        return Retry.until(
                node.vertx(), Duration.ofMillis(POLL_MILLIS), () -> node.vertx().executeBlocking(ended, false));
    }

    /**
     * Starts to copy the small maps for the next cluster. Logs and checkpoints are copied by their writers.
     *
     * @param behind contains each file while a change of its map is not written yet
     */
    Future<Void> copyMaps(Set<Path> behind) {
        return hasData
                ? Future.all(DiskMap.NAMES.stream()
                                .map(name -> copyMap(name, behind))
                                .toList())
                        .mapEmpty()
                : Future.succeededFuture();
    }

    private Future<Void> copyMap(String name, Set<Path> behind) {
        Path own = folder.resolve(name).resolve(URLEncoder.encode(node.name(), StandardCharsets.UTF_8));
        return node.vertx()
                .executeBlocking(() -> DiskCopies.files(folder.resolve(name)), false)
                .compose(before -> CopiedMap.start(node, name, own, behind)
                        .compose(copied -> node.vertx().executeBlocking(() -> deleteOfFormerMembers(before), false)));
    }

    private Void deleteOfFormerMembers(List<Path> files) throws IOException {
        List<String> members = node.hazelcast().getCluster().getMembers().stream()
                .map(member -> member.getAttribute(ClusterNames.NAME))
                .toList();
        for (Path file : files) {
            if (!members.contains(URLDecoder.decode(file.getFileName().toString(), StandardCharsets.UTF_8))) {
                Files.deleteIfExists(file);
            }
        }
        return null;
    }

    /** Whether the loading has ended. Leases prove that too, if the entry was lost or the cluster had no folders. */
    private boolean hasEnded() {
        return progress.containsKey(ENDED)
                || !node.hazelcast().getMap(ClusterNames.LEASES).isEmpty();
    }

    /** Returns whether the loading has ended. */
    private boolean contribute() {
        progress.lock(ENDED);
        try {
            if (hasEnded()) {
                return true;
            }
            if (!progress.containsKey(MEMBER + node.name())) {
                loadFolder();
                progress.set(MEMBER + node.name(), node.clock().millis());
            }
            long loaded = progress.keySet().stream()
                    .filter(key -> key.startsWith(MEMBER))
                    .count();
            if (loaded != reported) {
                reported = loaded;
                LOG.info(
                        "the new cluster has loaded {} of the {} directories that it requires (log.folders)",
                        loaded,
                        folders);
            }
            if (loaded >= folders) {
                continueEpochs();
                progress.set(ENDED, node.clock().millis());
            }
            return loaded >= folders;
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new StartFailure(
                    "log.folder: cannot resume from '" + folder + "': " + unreadable
                            + ", repair the directory, or specify an empty one to start over",
                    unreadable);
        } finally {
            // A repeated attempt may hold the lock twice.
            progress.forceUnlock(ENDED);
        }
    }

    /**
     * Epochs begin at the time of day. If the last cluster's clock was ahead, its files would outrank all new ones, and
     * the next cluster would load them again.
     */
    private void continueEpochs() {
        long last = progress.entrySet().stream()
                .filter(loaded -> loaded.getKey().startsWith(HazelcastReplayLog.MAPS)
                        || loaded.getKey().startsWith(HazelcastCheckpointStore.MAPS))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
        if (last >= node.clock().millis()) {
            IMap<String, Lease> leases = node.hazelcast().getMap(ClusterNames.LEASES);
            for (String group : ClusterNames.STAGES) {
                for (int partition = 0; partition < node.partitions().count(); partition++) {
                    leases.putIfAbsent(GroupOwnership.key(group, partition), Lease.released(last));
                }
            }
        }
    }

    private void loadFolder() throws IOException {
        try (Stream<Path> maps = Files.list(PrivateFiles.folder(folder))) {
            for (Path files : maps.toList()) {
                String map = files.getFileName().toString();
                if (DiskMap.NAMES.contains(map)) {
                    loadMap(map, files);
                } else if (map.startsWith(HazelcastReplayLog.MAPS) || map.startsWith(HazelcastCheckpointStore.MAPS)) {
                    loadPartitions(map, new DiskCopies(files));
                }
            }
        }
    }

    private void loadPartitions(String map, DiskCopies copies) throws IOException {
        for (DiskCopies.Copy copy : copies.newestFirst()) {
            String key = map + "/" + copy.partition();
            if (copy.epoch() > progress.getOrDefault(key, 0L)) {
                node.hazelcast().getMap(map).set(copy.partition(), read(map, copy));
                progress.set(key, copy.epoch());
            }
        }
    }

    /**
     * Loads a file, and fences its content at the file's epoch. Otherwise an owner with a lower epoch could write a
     * file that would count as the older one at the next start.
     */
    private static Object read(String map, DiskCopies.Copy copy) throws IOException {
        if (!map.startsWith(HazelcastReplayLog.MAPS)) {
            return new Checkpoints(
                    copy.epoch(), CheckpointFile.read(copy.path()).newestFirst());
        }
        PartitionLog log = DiskLog.load(copy.path());
        log.open(copy.epoch());
        return log;
    }

    /** All members had the same entries, so the file with the last change is the newest. */
    private void loadMap(String name, Path files) throws IOException {
        Optional<Path> newest = DiskCopies.files(files).stream().max(Comparator.comparingLong(ColdStart::changed));
        long version = newest.map(ColdStart::changed).orElse(0L);
        if (version > progress.getOrDefault(name, 0L)) {
            Map<Object, Object> entries = DiskMap.read(newest.orElseThrow());
            IMap<Object, Object> map = node.hazelcast().getMap(name);
            map.keySet().stream().filter(key -> !entries.containsKey(key)).forEach(map::delete);
            map.putAll(entries);
            progress.set(name, version);
        }
    }

    private static long changed(Path file) {
        try {
            return Files.getLastModifiedTime(file).toMillis();
        } catch (IOException deletedMeanwhile) {
            return 0;
        }
    }
}
