package dev.bourse.classification.engine;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;

/**
 * Creates engines of one kind from their payloads. Factories are found through {@link java.util.ServiceLoader}. To add
 * an engine, put a jar with its factory in the plugin directory.
 */
public interface EngineFactory {
    /** The id of the engines that this factory creates. */
    String id();

    /**
     * Reads a payload of any size to its end. The engine keeps only the values that it needs, never the payload itself.
     *
     * @throws IllegalArgumentException with the line, the value and what is allowed
     * @throws IOException if reading fails
     */
    Engine create(InputStream payload) throws IOException;

    /**
     * Reads a payload that is mapped into memory. The processes of a machine share this memory. An engine with a large
     * payload can override this method and keep the segment, so that it needs no memory of its own.
     *
     * @throws IllegalArgumentException with the line, the value and what is allowed
     * @throws IOException if reading fails
     */
    default Engine create(MemorySegment payload) throws IOException {
        return create(new PayloadStream(payload));
    }
}
