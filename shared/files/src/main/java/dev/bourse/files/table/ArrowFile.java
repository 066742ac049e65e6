package dev.bourse.files.table;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowFileWriter;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBReadableVector;

/** Writes an Arrow IPC file, with a record batch for each chunk of a query. */
final class ArrowFile implements AutoCloseable {
    private static final int DECIMAL_BITS = 128;

    private final OutputStream out;
    private final BufferAllocator memory;
    private final VectorSchemaRoot batch;
    private final ArrowFileWriter writer;

    /** @param decimals decimals of each column */
    ArrowFile(Path file, List<Column> columns, List<Integer> decimals) throws IOException {
        List<Field> fields = IntStream.range(0, columns.size())
                .mapToObj(index -> field(columns.get(index), decimals.get(index)))
                .toList();
        this.out = new BufferedOutputStream(Files.newOutputStream(file));
        this.memory = new RootAllocator();
        this.batch = VectorSchemaRoot.create(new Schema(fields), memory);
        this.writer = new ArrowFileWriter(batch, null, Channels.newChannel(out));
    }

    private static Field field(Column column, int decimals) {
        ArrowType type = switch (column.type()) {
            case TEXT -> ArrowType.Utf8.INSTANCE;
            case INTEGER -> new ArrowType.Int(Long.SIZE, true);
            case TIME -> new ArrowType.Timestamp(TimeUnit.MILLISECOND, "UTC");
            case DECIMAL -> new ArrowType.Decimal(TypedRows.PRECISION, decimals, DECIMAL_BITS);
        };
        return Field.nullable(column.name(), type);
    }

    void append(DuckDBDataChunkReader chunk) throws IOException {
        int rows = (int) chunk.rowCount();
        batch.allocateNew();
        for (int column = 0; column < batch.getFieldVectors().size(); column++) {
            DuckDBReadableVector values = chunk.vector(column);
            for (int row = 0; row < rows; row++) {
                if (!values.isNull(row)) {
                    copy(values, row, batch.getVector(column));
                }
            }
        }
        batch.setRowCount(rows);
        writer.writeBatch();
    }

    private static void copy(DuckDBReadableVector values, int row, FieldVector to) {
        switch (to) {
            case VarCharVector texts -> texts.setSafe(row, values.getString(row).getBytes(StandardCharsets.UTF_8));
            case BigIntVector integers -> integers.setSafe(row, values.getLong(row));
            case TimeStampVector times -> times.setSafe(row, values.getLong(row));
            case DecimalVector numbers -> numbers.setSafe(row, values.getBigDecimal(row));
            default -> throw new IllegalStateException("no column is written as " + to.getField());
        }
    }

    @Override
    public void close() throws IOException {
        try (out;
                memory;
                batch) {
            writer.end();
        }
    }
}
