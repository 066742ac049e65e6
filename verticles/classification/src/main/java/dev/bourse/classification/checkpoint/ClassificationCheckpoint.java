package dev.bourse.classification.checkpoint;

import dev.bourse.classification.partition.ClassificationPartition;
import dev.bourse.classification.partition.RegistryClasses;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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

    /** The version that this code writes, and the only one that it reads. */
    public static final int VERSION = 1;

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

    /**
     * The checkpoint as bytes: magic number, version, watermark, engines, each instrument with its classes, the last
     * batch of signals, and the engines of the registry. Older processes neither write nor read the last two fields.
     */
    public byte[] bytes() {
        byte[] section = RegistrySection.write(registry);
        int size = 2 * Integer.BYTES + Long.BYTES + 2 * Integer.BYTES;
        for (EngineIdentity engine : engines) {
            size += 3 * Integer.BYTES
                    + utf8(engine.id()).length
                    + utf8(engine.version()).length
                    + utf8(engine.checksum()).length;
        }
        size += classes.size() * (1 + engines.size()) * Integer.BYTES + Long.BYTES + section.length;
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putInt(MAGIC).putInt(VERSION).putLong(watermark).putInt(engines.size());
        for (EngineIdentity engine : engines) {
            putText(out, engine.id());
            putText(out, engine.version());
            putText(out, engine.checksum());
        }
        out.putInt(classes.size());
        classes.forEach((id, own) -> {
            out.putInt(id);
            for (int signalClass : own) {
                out.putInt(signalClass);
            }
        });
        out.putLong(signals).put(section);
        return out.array();
    }

    /**
     * Reads a checkpoint that {@link #bytes} wrote.
     *
     * @throws IllegalArgumentException if the bytes are damaged or have another version
     */
    public static ClassificationCheckpoint of(byte[] written) {
        ByteBuffer in = ByteBuffer.wrap(written);
        try {
            if (in.getInt() != MAGIC) {
                throw new IllegalArgumentException("the bytes are no checkpoint of classes");
            }
            int version = in.getInt();
            if (version != VERSION) {
                throw new IllegalArgumentException(
                        "checkpoint version " + version + " is not known, known is " + VERSION);
            }
            long watermark = in.getLong();
            EngineIdentity[] engines = new EngineIdentity[in.getInt()];
            for (int i = 0; i < engines.length; i++) {
                engines[i] = new EngineIdentity(getText(in), getText(in), getText(in));
            }
            Map<Integer, int[]> classes = new TreeMap<>();
            int count = in.getInt();
            for (int i = 0; i < count; i++) {
                int id = in.getInt();
                int[] own = new int[engines.length];
                for (int engine = 0; engine < own.length; engine++) {
                    own[engine] = in.getInt();
                }
                classes.put(id, own);
            }
            long signals = in.hasRemaining() ? in.getLong() : 0;
            return new ClassificationCheckpoint(
                    watermark, List.of(engines), classes, signals, RegistrySection.read(in));
        } catch (BufferUnderflowException | NegativeArraySizeException truncated) {
            throw new IllegalArgumentException("a checkpoint of " + written.length + " bytes is truncated", truncated);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void putText(ByteBuffer out, String text) {
        byte[] bytes = utf8(text);
        out.putInt(bytes.length).put(bytes);
    }

    private static String getText(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
