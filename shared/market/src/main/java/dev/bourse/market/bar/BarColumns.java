package dev.bourse.market.bar;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * {@link BarRecord}s as one primitive column per component. A constant column takes a single value, and the encoded
 * form stores the others as variable-length deltas, about 15 bytes per bar. Used by one thread at a time.
 */
public final class BarColumns extends AbstractList<BarRecord> implements RandomAccess {
    /** The number of columns. */
    public static final int WIDTH = 18;

    private static final BarRecord.Kind[] KINDS = BarRecord.Kind.values();
    private static final int MAX_VARINT_BYTES = 10;

    private final long[][] columns = new long[WIDTH][1];
    private int size;
    private int expectedSize = 256;

    /** A record's components in their order, with its length in place of its end. */
    public static long[] row(BarRecord bar) {
        return new long[] {
            bar.kind().ordinal(),
            bar.flags(),
            bar.start(),
            bar.end() - bar.start(),
            bar.priceDecimals(),
            bar.open(),
            bar.high(),
            bar.low(),
            bar.close(),
            bar.sizeDecimals(),
            bar.volume(),
            bar.buyVolume(),
            bar.sellVolume(),
            bar.turnoverDecimals(),
            bar.turnover(),
            bar.trades(),
            bar.minutes(),
            bar.adjustedUntil()
        };
    }

    /** Appends a {@link #row}. */
    public void addRow(long[] row) {
        for (int index = 0; index < WIDTH; index++) {
            long[] column = columns[index];
            if (size >= column.length) {
                if (column.length == 1 && column[0] == row[index]) {
                    continue;
                }
                columns[index] = Arrays.copyOf(column, Math.max(expectedSize, 2 * size));
                Arrays.fill(columns[index], column.length, size, column[0]);
            }
            columns[index][size] = row[index];
        }
        size++;
    }

    @Override
    public BarRecord get(int row) {
        return new BarRecord(
                KINDS[(int) at(0, row)],
                (int) at(1, row),
                at(2, row),
                at(2, row) + at(3, row),
                (int) at(4, row),
                at(5, row),
                at(6, row),
                at(7, row),
                at(8, row),
                (int) at(9, row),
                at(10, row),
                at(11, row),
                at(12, row),
                (int) at(13, row),
                at(14, row),
                at(15, row),
                (int) at(16, row),
                at(17, row));
    }

    @Override
    public int size() {
        return size;
    }

    private long at(int column, int row) {
        return columns[column][columns[column].length == 1 ? 0 : row];
    }

    /** The bytes for {@link #decode}. */
    public static byte[] encode(List<BarRecord> records) {
        BarColumns bars = new BarColumns();
        bars.expectedSize = records.size();
        records.forEach(record -> bars.addRow(row(record)));
        ByteBuffer out = ByteBuffer.allocate(MAX_VARINT_BYTES
                * (1
                        + WIDTH
                        + Arrays.stream(bars.columns)
                                .mapToInt(column -> column.length)
                                .sum()));
        putVarint(out, bars.size);
        for (long[] column : bars.columns) {
            int length = Math.min(column.length, bars.size);
            putVarint(out, length);
            for (int row = 0; row < length; row++) {
                putVarint(out, column[row] - (row == 0 ? 0 : column[row - 1]));
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Reads the result of {@link #encode} from the buffer's position.
     *
     * @throws IllegalArgumentException if a column has an impossible length
     */
    public static BarColumns decode(ByteBuffer in) {
        BarColumns bars = new BarColumns();
        bars.size = (int) varint(in);
        for (int index = 0; index < WIDTH; index++) {
            long length = varint(in);
            if (length < 0 || length > in.remaining() || (length != 1 && length != bars.size)) {
                throw new IllegalArgumentException("a column of " + bars.size + " bars has " + length + " values");
            }
            long[] column = new long[(int) Math.max(1, length)];
            for (int row = 0; row < length; row++) {
                column[row] = varint(in) + (row == 0 ? 0 : column[row - 1]);
            }
            bars.columns[index] = column;
        }
        return bars;
    }

    private static void putVarint(ByteBuffer out, long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        out.put((byte) rest);
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0, next = -1; next < 0; shift += 7) {
            next = in.get();
            value |= (next & 0x7fL) << shift;
        }
        return (value >>> 1) ^ -(value & 1);
    }
}
