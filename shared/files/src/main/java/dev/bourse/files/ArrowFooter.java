package dev.bourse.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.Endianness;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Footer;
import org.apache.arrow.flatbuf.Schema;
import org.apache.arrow.flatbuf.Type;

/**
 * Checks the footer of an Arrow file before the library reads it. The library would take big-endian numbers for
 * little-endian ones, and follow a schema that contains itself until it runs out of memory.
 */
final class ArrowFooter {
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_COLUMNS = 20_000;
    private static final int MAX_DEPTH = 64;
    private static final int MAX_NAME_BYTES = 1_000;

    /** The library supports no smaller size, and its own error would look like a corrupt file. */
    private static final int MIN_DECIMAL_BITS = 128;

    private int columns;

    private ArrowFooter() {}

    static void check(FileChannel file) throws IOException {
        int tailBytes = Integer.BYTES + ArrowRows.MAGIC.length();
        long end = file.size() - tailBytes;
        ByteBuffer tail = read(file, end, tailBytes);
        int length = tail.getInt();
        if (!StandardCharsets.ISO_8859_1.encode(ArrowRows.MAGIC).equals(tail)) {
            throw new IOException("the file is truncated");
        }
        if (length > MAX_BYTES) {
            throw new IOException("the footer must have at most " + MAX_BYTES + " bytes, but has " + length);
        }
        Schema schema = Footer.getRootAsFooter(read(file, end - length, length)).schema();
        if (schema.endianness() != Endianness.Little) {
            throw new IOException("the file must be little-endian, but is big-endian");
        }
        ArrowFooter footer = new ArrowFooter();
        for (int index = 0; index < schema.fieldsLength(); index++) {
            footer.count(schema.fields(index), 1);
        }
    }

    private void count(Field field, int depth) throws IOException {
        if (++columns > MAX_COLUMNS || depth > MAX_DEPTH) {
            throw new IOException("the file must have at most " + MAX_COLUMNS + " columns in " + MAX_DEPTH + " levels");
        }
        ByteBuffer name = field.nameAsByteBuffer();
        if (name != null && name.remaining() > MAX_NAME_BYTES) {
            throw new IOException("the name of column " + columns + " has more than " + MAX_NAME_BYTES + " bytes");
        }
        if (field.typeType() == Type.Decimal && ((Decimal) field.type(new Decimal())).bitWidth() < MIN_DECIMAL_BITS) {
            throw new IOException("the decimals of the column " + field.name() + " must have 128 or 256 bits");
        }
        for (int index = 0; index < field.childrenLength(); index++) {
            count(field.children(index), depth + 1);
        }
    }

    private static ByteBuffer read(FileChannel file, long from, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        if (from < ArrowRows.MAGIC.length() || file.read(bytes, from) < length) {
            throw new IOException("the file is truncated");
        }
        return bytes.flip();
    }
}
