package dev.bourse.files.table;

import com.google.flatbuffers.FlatBufferBuilder;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.arrow.flatbuf.Block;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FieldNode;
import org.apache.arrow.flatbuf.Footer;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flatbuf.MetadataVersion;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.TimeUnit;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;
import org.apache.arrow.flatbuf.Utf8;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBReadableVector;

/** Writes an Arrow IPC file: the schema, a record batch for each chunk of a query, and a footer that lists them. */
@SuppressWarnings("ByteBufferBackingArray") // All buffers are allocated here.
final class ArrowFile implements AutoCloseable {
    private static final byte[] MAGIC = "ARROW1".getBytes(StandardCharsets.US_ASCII);
    private static final int CONTINUATION = -1;
    private static final int DECIMAL_BYTES = 16;

    private final OutputStream out;
    private final List<Column> columns;
    private final List<Integer> decimals;
    private final List<BatchPlace> batches = new ArrayList<>();
    private long position;

    private record BatchPlace(long offset, int metadataLength, long bodyLength) {}

    ArrowFile(Path file, List<Column> columns, List<Integer> decimals) throws IOException {
        this.out = new BufferedOutputStream(Files.newOutputStream(file));
        this.columns = columns;
        this.decimals = decimals;
        writePadded(MAGIC);
        FlatBufferBuilder builder = new FlatBufferBuilder();
        writeMessage(builder, MessageHeader.Schema, schema(builder), 0);
    }

    void append(DuckDBDataChunkReader chunk) throws IOException {
        int rows = (int) chunk.rowCount();
        List<byte[]> buffers = new ArrayList<>();
        List<Integer> nulls = new ArrayList<>();
        for (int column = 0; column < columns.size(); column++) {
            DuckDBReadableVector vector = chunk.vector(column);
            BitSet present = new BitSet(rows);
            IntStream.range(0, rows).filter(row -> !vector.isNull(row)).forEach(present::set);
            nulls.add(rows - present.cardinality());
            buffers.add(Arrays.copyOf(present.toByteArray(), Math.ceilDiv(rows, Byte.SIZE)));
            buffers.addAll(
                    switch (columns.get(column).type()) {
                        case TEXT -> texts(vector, rows);
                        case INTEGER, TIME -> List.of(integers(vector, rows));
                        case DECIMAL -> List.of(wideIntegers(vector, rows));
                    });
        }
        long bodyLength = buffers.stream().mapToLong(ArrowFile::paddedLength).sum();
        // FlatBuffers are built from back to front.
        FlatBufferBuilder builder = new FlatBufferBuilder();
        RecordBatch.startNodesVector(builder, nulls.size());
        nulls.reversed().forEach(count -> FieldNode.createFieldNode(builder, rows, count));
        int nodes = builder.endVector();
        RecordBatch.startBuffersVector(builder, buffers.size());
        long offset = bodyLength;
        for (byte[] buffer : buffers.reversed()) {
            offset -= paddedLength(buffer);
            Buffer.createBuffer(builder, offset, buffer.length);
        }
        int batch = RecordBatch.createRecordBatch(builder, rows, nodes, builder.endVector(), 0, 0);
        long start = position;
        writeMessage(builder, MessageHeader.RecordBatch, batch, bodyLength);
        batches.add(new BatchPlace(start, (int) (position - start), bodyLength));
        for (byte[] buffer : buffers) {
            writePadded(buffer);
        }
    }

    private static List<byte[]> texts(DuckDBReadableVector vector, int rows) {
        ByteBuffer offsets = littleEndian((rows + 1) * Integer.BYTES).putInt(0);
        ByteArrayOutputStream characters = new ByteArrayOutputStream();
        for (int row = 0; row < rows; row++) {
            if (!vector.isNull(row)) {
                characters.writeBytes(vector.getString(row).getBytes(StandardCharsets.UTF_8));
            }
            offsets.putInt(characters.size());
        }
        return List.of(offsets.array(), characters.toByteArray());
    }

    private static byte[] integers(DuckDBReadableVector vector, int rows) {
        ByteBuffer values = littleEndian(rows * Long.BYTES);
        for (int row = 0; row < rows; row++) {
            values.putLong(vector.getLong(row, 0));
        }
        return values.array();
    }

    private static byte[] wideIntegers(DuckDBReadableVector vector, int rows) {
        ByteBuffer values = littleEndian(rows * DECIMAL_BYTES);
        for (int row = 0; row < rows; row++) {
            BigInteger units = vector.isNull(row)
                    ? BigInteger.ZERO
                    : vector.getBigDecimal(row).unscaledValue();
            values.putLong(units.longValue())
                    .putLong(units.shiftRight(Long.SIZE).longValue());
        }
        return values.array();
    }

    private int schema(FlatBufferBuilder builder) {
        int[] fields = IntStream.range(0, columns.size())
                .map(column -> field(builder, column))
                .toArray();
        int vector = Schema.createFieldsVector(builder, fields);
        Schema.startSchema(builder);
        Schema.addFields(builder, vector);
        return Schema.endSchema(builder);
    }

    private int field(FlatBufferBuilder builder, int column) {
        String name = columns.get(column).name();
        return switch (columns.get(column).type()) {
            case TEXT -> {
                Utf8.startUtf8(builder);
                yield field(builder, name, Type.Utf8, Utf8.endUtf8(builder));
            }
            case INTEGER -> field(builder, name, Type.Int, Int.createInt(builder, Long.SIZE, true));
            case TIME ->
                field(
                        builder,
                        name,
                        Type.Timestamp,
                        Timestamp.createTimestamp(builder, TimeUnit.MILLISECOND, builder.createString("UTC")));
            case DECIMAL ->
                field(
                        builder,
                        name,
                        Type.Decimal,
                        Decimal.createDecimal(
                                builder, TypedRows.PRECISION, decimals.get(column), DECIMAL_BYTES * Byte.SIZE));
        };
    }

    private static int field(FlatBufferBuilder builder, String name, byte kind, int type) {
        int children = Field.createChildrenVector(builder, new int[0]);
        return Field.createField(builder, builder.createString(name), true, kind, type, 0, children, 0);
    }

    private void writeMessage(FlatBufferBuilder builder, byte kind, int header, long bodyLength) throws IOException {
        builder.finish(Message.createMessage(builder, MetadataVersion.V5, kind, header, bodyLength, 0));
        writeMetadata(builder.sizedByteArray());
    }

    private void writeMetadata(byte[] metadata) throws IOException {
        writePadded(littleEndian(Long.BYTES)
                .putInt(CONTINUATION)
                .putInt(paddedLength(metadata))
                .array());
        writePadded(metadata);
    }

    private void writePadded(byte[] bytes) throws IOException {
        out.write(Arrays.copyOf(bytes, paddedLength(bytes)));
        position += paddedLength(bytes);
    }

    private static int paddedLength(byte[] bytes) {
        return Math.ceilDiv(bytes.length, Long.BYTES) * Long.BYTES;
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        try (out) {
            // An empty message ends the stream.
            writeMetadata(new byte[0]);
            FlatBufferBuilder builder = new FlatBufferBuilder();
            int schema = schema(builder);
            Footer.startRecordBatchesVector(builder, batches.size());
            for (BatchPlace batch : batches.reversed()) {
                Block.createBlock(builder, batch.offset(), batch.metadataLength(), batch.bodyLength());
            }
            builder.finish(Footer.createFooter(builder, MetadataVersion.V5, schema, 0, builder.endVector(), 0));
            byte[] footer = builder.sizedByteArray();
            out.write(footer);
            out.write(littleEndian(Integer.BYTES).putInt(footer.length).array());
            out.write(MAGIC);
        }
    }
}
