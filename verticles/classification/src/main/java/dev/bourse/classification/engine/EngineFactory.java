package dev.bourse.classification.engine;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;

/**
 * Creates engines of one kind from their payloads. Factories are found through {@link java.util.ServiceLoader}. To add
 * an engine, put a jar with its factory in the plugin directory.
 */
public interface EngineFactory {
    /** The ID of the engines that this factory creates. */
    String id();

    /**
     * Creates an engine by reading the whole payload. Payloads can be any size, so keep only the values that the engine
     * needs.
     *
     * @throws IllegalArgumentException if the payload is invalid. Include the line, the value and what was expected
     * @throws IOException if reading fails
     */
    Engine create(InputStream payload) throws IOException;

    /**
     * Creates an engine from a memory-mapped payload, which all processes on the machine share. For a large payload,
     * override this method and keep the segment to avoid copying it to the heap.
     *
     * @throws IllegalArgumentException if the payload is invalid. Include the line, the value and what was expected
     * @throws IOException if reading fails
     */
    default Engine create(MemorySegment payload) throws IOException {
        return create(new PayloadStream(payload));
    }
}
