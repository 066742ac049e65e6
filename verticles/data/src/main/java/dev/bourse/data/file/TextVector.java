package dev.bourse.data.file;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import org.duckdb.DuckDBReadableVector;

/**
 * Copies texts from DuckDB's memory. The driver's {@code getString} calls native code for each value. With it,
 * {@code analyse} needed 11 % more processor time for 10 million rows of Parquet, as the mean of four runs. The layout
 * is {@code duckdb_string_t} of DuckDB's C API. Valid until the next chunk.
 */
final class TextVector {
    private static final int ENTRY_BYTES = 16;
    private static final int LONGEST_INLINED = 12;
    private static final VarHandle ENTRIES = entries();

    @SuppressWarnings("restricted") // only addresses from DuckDB's entries are read
    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private final ByteBuffer entries;

    /** @param vector of the type VARCHAR */
    TextVector(DuckDBReadableVector vector) {
        this.entries = (ByteBuffer) ENTRIES.get(vector);
    }

    /** The UTF-8 of a value that is not null. */
    byte[] bytes(int row) {
        int entry = row * ENTRY_BYTES;
        byte[] text = new byte[entries.getInt(entry)];
        if (text.length <= LONGEST_INLINED) {
            entries.get(entry + Integer.BYTES, text);
        } else {
            MemorySegment.copy(
                    MEMORY, ValueLayout.JAVA_BYTE, entries.getLong(entry + Long.BYTES), text, 0, text.length);
        }
        return text;
    }

    private static VarHandle entries() {
        try {
            return MethodHandles.privateLookupIn(DuckDBReadableVector.class, MethodHandles.lookup())
                    .findVarHandle(DuckDBReadableVector.class, "data", ByteBuffer.class);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of DuckDB's driver has other vectors", changed);
        }
    }
}
