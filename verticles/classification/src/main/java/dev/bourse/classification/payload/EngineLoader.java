package dev.bourse.classification.payload;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.engine.EngineFactory;
import dev.bourse.platform.config.Plugins;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Creates engines from their payloads and checks the checksums of the payloads. Blocks while it reads. */
public final class EngineLoader {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Map<String, EngineFactory> factories = new TreeMap<>();

    private EngineLoader(Iterable<EngineFactory> found) {
        for (EngineFactory factory : found) {
            EngineFactory other = factories.putIfAbsent(factory.id(), factory);
            if (other != null) {
                throw new IllegalArgumentException("engine '" + factory.id() + "' has two factories, "
                        + other.getClass().getName() + " and "
                        + factory.getClass().getName());
            }
        }
    }

    /** A loader for the built-in engines and those in the plugin directory. */
    public static EngineLoader fromClassPath() {
        return new EngineLoader(Plugins.installed().load(EngineFactory.class));
    }

    /** A loader for the engines of these factories. */
    public static EngineLoader of(List<EngineFactory> factories) {
        return new EngineLoader(factories);
    }

    /**
     * An engine with the checksum of its payload.
     *
     * @param engine the engine
     * @param checksum sha-256 of its payload, in hexadecimal digits
     */
    public record Loaded(Engine engine, String checksum) {}

    /**
     * Loads engines in the order of the ids.
     *
     * @throws IllegalArgumentException if an engine is unknown, or if its payload is missing, unreadable, invalid or
     *     has a wrong checksum
     */
    public List<Loaded> load(List<String> ids, PayloadSource source) {
        List<Loaded> loaded = new ArrayList<>(ids.size());
        for (String id : ids) {
            loaded.add(load(id, source));
        }
        return loaded;
    }

    /** Whether there is a factory for engines with this id. */
    public boolean knows(String id) {
        return factories.containsKey(id);
    }

    /**
     * Creates an engine from a payload that is mapped into memory.
     *
     * @throws IllegalArgumentException if the engine is unknown or the payload is invalid
     */
    public Engine create(String id, MemorySegment payload) throws IOException {
        return factory(id).create(payload);
    }

    private EngineFactory factory(String id) {
        EngineFactory factory = factories.get(id);
        if (factory == null) {
            throw new IllegalArgumentException("an engine must be one of " + String.join(", ", factories.keySet())
                    + ", but is '" + id + "'. Java engines are loaded at startup from "
                    + Plugins.installed().directory());
        }
        return factory;
    }

    private Loaded load(String id, PayloadSource source) {
        EngineFactory factory = factory(id);
        PayloadSource.Payload payload = source.find(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "engine '" + id + "' has no payload, set classification." + id + "-payload to its file"));
        MessageDigest digest = sha256();
        Engine engine;
        try (InputStream in =
                new DigestInputStream(new BufferedInputStream(payload.content().open(), BUFFER_BYTES), digest)) {
            engine = factory.create(in);
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "engine '" + id + "': " + payload.origin() + " cannot be read: " + unreadable, unreadable);
        } catch (IllegalArgumentException faulty) {
            throw new IllegalArgumentException(
                    "engine '" + id + "': " + payload.origin() + ": " + faulty.getMessage(), faulty);
        }
        String checksum = HexFormat.of().formatHex(digest.digest());
        if (payload.sha256().isPresent()
                && !checksum.equals(payload.sha256().get().toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("engine '" + id + "': " + payload.origin() + " has SHA-256 " + checksum
                    + ", expected " + payload.sha256().get());
        }
        return new Loaded(engine, checksum);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM has SHA-256", impossible);
        }
    }

    /** @throws IllegalArgumentException if the id belongs to a Java engine */
    public void requireUnused(String id) {
        if (knows(id)) {
            throw new IllegalArgumentException("the ID '" + id + "' belongs to a Java engine, choose another one");
        }
    }
}
