package dev.bourse.files;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.duckdb.DuckDBReadableVector;

/**
 * Copies texts and numbers from DuckDB's memory. The driver's {@code getString} calls native code for each value. With
 * it, {@code analyse} needed 11 % more processor time for 10 million rows of Parquet, as the mean of four runs. The
 * layout is {@code duckdb_string_t} of DuckDB's C API. Valid until the next chunk.
 */
final class RawVector {
    private static final int ENTRY_BYTES = 16;
    private static final int LONGEST_INLINED = 12;
    private static final VarHandle ENTRIES = entries();

    @SuppressWarnings("restricted") // only addresses from DuckDB's entries are read
    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private final ByteBuffer entries;

    RawVector(DuckDBReadableVector vector) {
        this.entries = (ByteBuffer) ENTRIES.get(vector);
    }

    /** Copies the first values of a type with 64 bits. */
    void copyNumbers(long[] target, int rows) {
        entries.asLongBuffer().get(0, target, 0, rows);
    }

    /**
     * Copies the texts of the first rows. Each entry of {@code bounds} gets the start of a text in its upper 32 bits
     * and the end in its lower 32 bits. Returns the target, or a larger array if the target is too small.
     */
    byte[] copyTexts(byte[] target, long[] bounds, int rows) {
        int end = rows * ENTRY_BYTES;
        byte[] texts = target.length < end ? new byte[end] : target;
        entries.get(0, texts, 0, end);
        for (int row = 0; row < rows; row++) {
            int length = entries.getInt(row * ENTRY_BYTES);
            int from = row * ENTRY_BYTES + Integer.BYTES;
            if (length > LONGEST_INLINED) {
                from = end;
                end = Math.addExact(end, length);
                texts = texts.length < end ? Arrays.copyOf(texts, 2 * end) : texts;
                System.arraycopy(bytes(row), 0, texts, from, length);
            }
            bounds[row] = (long) from << Integer.SIZE | (from + length);
        }
        return texts;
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
