package dev.bourse.files;

import dev.bourse.files.layout.Row;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.arrow.flatbuf.Block;
import org.apache.arrow.flatbuf.DictionaryBatch;
import org.apache.arrow.flatbuf.Endianness;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Footer;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.flatbuf.Schema;

/**
 * The rows of a Feather file, which is the IPC file of Arrow: batches of columns, and a footer with the schema and the
 * places of the batches. DuckDB would have to download an extension for it.
 */
final class ArrowRows implements RowSource {
    static final String MAGIC = "ARROW1";

    private static final int MAX_METADATA_BYTES = 32 << 20;
    private static final int MAX_DICTIONARY_BYTES = 128 << 20;
    private static final int MAX_ROW_BYTES = 4 << 20;
    private static final int MAX_COLUMNS = 20_000;

    /** The memory overhead of a text, beyond its characters. */
    private static final int TEXT_BYTES = 48;

    private final SourceFile file;
    private final Footer footer;
    private final List<Field> fields = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private long number;
    private long unpacked;

    /** A step of the reading. */
    @FunctionalInterface
    private interface Step<T> {
        T take() throws IOException;
    }

    ArrowRows(SourceFile file) throws IOException {
        this.file = file;
        try (FileChannel channel = FileChannel.open(file.unpacked())) {
            this.footer = checked(() -> readFooter(channel));
        }
    }

    /** The names of the columns that are read. */
    List<String> names() {
        return names;
    }

    private Footer readFooter(FileChannel channel) throws IOException {
        long tail = channel.size() - Integer.BYTES - MAGIC.length();
        if (tail < MAGIC.length()) {
            throw new IOException("the file is cut off");
        }
        LittleEndianInput end = ArrowBatch.region(channel, tail, channel.size() - tail);
        long length = end.unsigned(Integer.BYTES);
        if (!MAGIC.equals(new String(end.bytes(MAGIC.length()), StandardCharsets.ISO_8859_1))) {
            throw new IOException("the file is cut off");
        }
        Footer found = Footer.getRootAsFooter(metadata(channel, tail - length, length));
        Schema schema = found.schema();
        if (schema.endianness() != Endianness.Little || schema.fieldsLength() > MAX_COLUMNS) {
            throw new IOException("the file must be little-endian, with at most " + MAX_COLUMNS + " columns");
        }
        for (int column = 0; column < schema.fieldsLength(); column++) {
            Field field = schema.fields(column);
            fields.add(field);
            ByteBuffer name = field.nameAsByteBuffer();
            if (name != null && name.remaining() > 1_000) {
                throw new IOException("the name of column " + (column + 1) + " has more than 1000 bytes");
            }
            (ArrowCells.isReadable(field) ? names : leftOut).add(name == null ? "" : field.name());
        }
        if (names.isEmpty()) {
            throw new IOException("no column has numbers, times or texts");
        }
        return found;
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        number = 0;
        unpacked = 0;
        try (FileChannel channel = FileChannel.open(file.unpacked())) {
            Map<Long, List<String>> dictionaries = checked(() -> readDictionaries(channel));
            boolean wanted = true;
            for (int index = 0; wanted && index < checked(footer::recordBatchesLength); index++) {
                int place = index;
                try (ArrowBatch batch = checked(() -> batch(channel, footer.recordBatches(place)))) {
                    List<ArrowCells> columns = checked(() -> columns(batch, dictionaries));
                    for (long left = checked(batch::rows); wanted && left > 0; left--) {
                        wanted = rows.test(checked(() -> nextRow(columns)));
                    }
                }
            }
        }
    }

    private List<ArrowCells> columns(ArrowBatch batch, Map<Long, List<String>> dictionaries) throws IOException {
        List<ArrowCells> columns = new ArrayList<>();
        for (Field field : fields) {
            if (ArrowCells.isReadable(field)) {
                columns.add(ArrowCells.of(field, batch, dictionaries));
            } else {
                ArrowCells.skip(field, batch, 0);
            }
        }
        count(batch);
        return columns;
    }

    private Row nextRow(List<ArrowCells> columns) throws IOException {
        RowCells cells = new RowCells();
        long length = 0;
        for (ArrowCells column : columns) {
            String text = column.next();
            length += text.length();
            if (length > MAX_ROW_BYTES) {
                throw new IOException("a row has more than " + MAX_ROW_BYTES + " bytes");
            }
            cells.text(text);
        }
        return cells.row(++number, names);
    }

    /** pandas writes its categories this way, such as a column of symbols. */
    private Map<Long, List<String>> readDictionaries(FileChannel channel) throws IOException {
        Map<Long, List<String>> dictionaries = new HashMap<>();
        long bytes = 0;
        for (int index = 0; index < footer.dictionariesLength(); index++) {
            Block block = footer.dictionaries(index);
            DictionaryBatch part = (DictionaryBatch) message(channel, block).header(new DictionaryBatch());
            Field field = fields.stream()
                    .filter(coded ->
                            coded.dictionary() != null && coded.dictionary().id() == part.id())
                    .filter(ArrowCells::isReadable)
                    .findFirst()
                    .orElse(null);
            if (field == null) {
                continue;
            }
            try (ArrowBatch batch = new ArrowBatch(channel, part.data(), block.offset() + block.metaDataLength())) {
                ArrowCells cells = ArrowCells.ofValues(field, batch);
                count(batch);
                List<String> values = dictionaries.computeIfAbsent(part.id(), id -> new ArrayList<>());
                for (long left = batch.rows(); left > 0; left--) {
                    values.add(cells.next());
                    bytes += TEXT_BYTES + values.getLast().length();
                    if (bytes > MAX_DICTIONARY_BYTES) {
                        throw new IOException("the categories have more than " + MAX_DICTIONARY_BYTES + " bytes");
                    }
                }
            }
        }
        return dictionaries;
    }

    private void count(ArrowBatch batch) throws IOException {
        unpacked = Math.addExact(unpacked, batch.unpackedBytes());
        file.requireAllowed(unpacked);
    }

    private static ArrowBatch batch(FileChannel channel, Block block) throws IOException {
        RecordBatch header = (RecordBatch) message(channel, block).header(new RecordBatch());
        return new ArrowBatch(channel, header, block.offset() + block.metaDataLength());
    }

    /** A message starts with its length. Since 2019, the marker -1 precedes the length. */
    private static Message message(FileChannel channel, Block block) throws IOException {
        ByteBuffer bytes = metadata(channel, block.offset(), block.metaDataLength());
        return Message.getRootAsMessage(bytes.position(bytes.getInt(0) == -1 ? 8 : 4));
    }

    private static ByteBuffer metadata(FileChannel channel, long from, long length) throws IOException {
        if (length > MAX_METADATA_BYTES) {
            throw new IOException("the metadata must have at most " + MAX_METADATA_BYTES + " bytes, but has " + length);
        }
        return ByteBuffer.wrap(ArrowBatch.region(channel, from, length).bytes((int) length))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /** FlatBuffers checks nothing, so damaged metadata shows as a missing part or a wrong index. */
    private <T> T checked(Step<T> step) throws IOException {
        try {
            return step.take();
        } catch (IOException | DateTimeException unreadable) {
            throw new IOException(place() + unreadable.getMessage(), unreadable);
        } catch (RuntimeException damaged) {
            throw new IOException(place() + "the file is damaged", damaged);
        }
    }

    private String place() {
        return number == 0 ? "" : "after row " + number + ": ";
    }

    @Override
    public String toString() {
        return "Feather" + (leftOut.isEmpty() ? "" : ", without columns of other types: " + String.join(", ", leftOut));
    }
}
