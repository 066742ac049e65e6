package dev.bourse.classification.checkpoint;

import dev.bourse.classification.partition.ClassificationPartition;
import dev.bourse.classification.partition.RegistryClasses;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.market.snapshot.DataVersion;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The classes of a partition's instruments after a batch of states.
 *
 * @param watermark the watermark of that batch, milliseconds since 1970
 * @param engines the engines
 * @param classes for each instrument the class that each engine gave it, as an index into the engine's classes, or
 *     {@link ClassificationPartition#NOT_EVALUATED}
 * @param signals the last published batch of signals, 0 if there was none or if it is not known
 * @param registry the engines of the registry and their classes
 */
public record ClassificationCheckpoint(
        long watermark,
        List<EngineIdentity> engines,
        Map<Integer, int[]> classes,
        long signals,
        RegistryClasses.Checkpoint registry) {
    /** The checkpoint of a partition without classes. */
    public static final ClassificationCheckpoint NONE =
            new ClassificationCheckpoint(Long.MIN_VALUE, List.of(), Map.of(), 0);

    private static final int MAGIC = 0x424f434c;

    /** Copies the list. */
    public ClassificationCheckpoint {
        engines = List.copyOf(engines);
    }

    /** A checkpoint without engines of the registry. */
    public ClassificationCheckpoint(
            long watermark, List<EngineIdentity> engines, Map<Integer, int[]> classes, long signals) {
        this(watermark, engines, classes, signals, RegistryClasses.Checkpoint.NONE);
    }

    /** This checkpoint with other engines of the registry. */
    public ClassificationCheckpoint with(RegistryClasses.Checkpoint newRegistry) {
        return new ClassificationCheckpoint(watermark, engines, classes, signals, newRegistry);
    }

    /**
     * Identifies an engine. Engines with different identities may give different results.
     *
     * @param id its id
     * @param version the version in its payload
     * @param checksum sha-256 of its payload, in hexadecimal digits
     */
    public record EngineIdentity(String id, String version, String checksum) {}

    /**
     * The classes of these engines only, in their order. An engine that is not in the checkpoint has
     * {@link ClassificationPartition#NOT_EVALUATED}.
     */
    public Map<Integer, int[]> classesFor(List<EngineIdentity> wanted) {
        Map<Integer, int[]> found = new TreeMap<>();
        classes.forEach((id, known) -> {
            int[] own = new int[wanted.size()];
            for (int i = 0; i < own.length; i++) {
                int at = engines.indexOf(wanted.get(i));
                own[i] = at < 0 ? ClassificationPartition.NOT_EVALUATED : known[at];
            }
            found.put(id, own);
        });
        return found;
    }

    /** Joins the classes of two groups of engines. */
    public static Map<Integer, int[]> join(
            Map<Integer, int[]> first, int firstEngines, Map<Integer, int[]> second, int secondEngines) {
        Map<Integer, int[]> all = new TreeMap<>();
        first.forEach((id, classes) -> all.put(id, Arrays.copyOf(classes, firstEngines + secondEngines)));
        all.forEach((id, classes) -> {
            if (!second.containsKey(id)) {
                Arrays.fill(classes, firstEngines, classes.length, ClassificationPartition.NOT_EVALUATED);
            }
        });
        second.forEach((id, classes) -> {
            int[] joined = all.computeIfAbsent(id, absent -> {
                int[] joinedClasses = new int[firstEngines + secondEngines];
                Arrays.fill(joinedClasses, 0, firstEngines, ClassificationPartition.NOT_EVALUATED);
                return joinedClasses;
            });
            System.arraycopy(classes, 0, joined, firstEngines, secondEngines);
        });
        return all;
    }

    /** The checkpoint as bytes. */
    public byte[] bytes() {
        ByteSnapshot snapshot = ByteSnapshot.saving(ByteOrder.BIG_ENDIAN);
        transfer(snapshot);
        return snapshot.toByteArray();
    }

    /**
     * Reads a checkpoint that {@link #bytes} wrote.
     *
     * @throws IllegalArgumentException if the bytes are damaged or have another version
     */
    public static ClassificationCheckpoint of(byte[] written) {
        return NONE.transfer(ByteSnapshot.loading(written, ByteOrder.BIG_ENDIAN));
    }

    /** Older processes neither write nor read the last two fields. */
    private ClassificationCheckpoint transfer(ByteSnapshot snapshot) {
        snapshot.expect("the magic number of a checkpoint of classes", MAGIC);
        snapshot.version("the checkpoint", DataVersion.ofCluster());
        long until = snapshot.number("watermark", watermark);
        List<EngineIdentity> identities = new ArrayList<>(engines);
        snapshot.values("engines", engines, EngineIdentity.class, identities::add);
        Map<Integer, int[]> byInstrument = snapshot.isLoading() ? new TreeMap<>() : classes;
        snapshot.objects(
                "classes",
                byInstrument,
                int.class,
                id -> new int[identities.size()],
                own -> snapshot.integers("class", own, 0, own.length));
        return new ClassificationCheckpoint(
                until,
                identities,
                byInstrument,
                snapshot.hasMore(true) ? snapshot.number("signals", signals) : 0,
                snapshot.hasMore(!registry.engines().isEmpty()) ? snapshot.value("registry", registry) : registry);
    }
}
