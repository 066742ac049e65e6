package dev.bourse.reporting.storage;

import dev.bourse.reporting.model.Rows;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** Encodes rows in parts. The source is the section "Binary Format" in PostgreSQL's manual of {@code COPY}. */
final class CopyEncoder {
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int TRAILER = -1;

    private final ByteBuf buffer = Unpooled.buffer();
    private final Rows rows;
    private int row;

    CopyEncoder(Rows rows) {
        this.rows = rows;
    }

    boolean hasNext() {
        return row < rows.size();
    }

    /** Encodes up to {@code count} further rows, and returns their length in {@link #bytes}. */
    int next(int count) {
        buffer.clear();
        if (row == 0) {
            buffer.writeBytes(HEADER);
        }
        for (int end = Math.min(rows.size(), row + count); row < end; row++) {
            buffer.writeShort(rows.width());
            for (int column = 0; column < rows.width(); column++) {
                put(column);
            }
        }
        if (!hasNext()) {
            buffer.writeShort(TRAILER);
        }
        return buffer.writerIndex();
    }

    byte[] bytes() {
        return buffer.array();
    }

    private void put(int column) {
        Class<?> type = rows.type(column);
        if (type == Long.class) {
            buffer.writeInt(Long.BYTES).writeLong(rows.number(row, column));
        } else if (type == Integer.class) {
            buffer.writeInt(Integer.BYTES).writeInt(Math.toIntExact(rows.number(row, column)));
        } else if (type == Boolean.class) {
            buffer.writeInt(1).writeBoolean(rows.number(row, column) != 0);
        } else {
            byte[] encoded = rows.get(row, column).toString().getBytes(StandardCharsets.UTF_8);
            buffer.writeInt(encoded.length).writeBytes(encoded);
        }
    }
}
