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
    private static final int USUAL_BYTES = 24;

    private final long[][] columns = new long[WIDTH][1];
    private int size;

    /** A record's component by its index, with the length in place of the end. */
    public static long value(BarRecord bar, int column) {
        return switch (column) {
            case 0 -> bar.kind().ordinal();
            case 1 -> bar.flags();
            case 2 -> bar.start();
            case 3 -> bar.end() - bar.start();
            case 4 -> bar.priceDecimals();
            case 5 -> bar.open();
            case 6 -> bar.high();
            case 7 -> bar.low();
            case 8 -> bar.close();
            case 9 -> bar.sizeDecimals();
            case 10 -> bar.volume();
            case 11 -> bar.buyVolume();
            case 12 -> bar.sellVolume();
            case 13 -> bar.turnoverDecimals();
            case 14 -> bar.turnover();
            case 15 -> bar.trades();
            case 16 -> bar.minutes();
            default -> bar.adjustedUntil();
        };
    }

    /** Appends the rows {@code [from, to)} of one array of {@link #value}s per column. */
    public void addRows(long[][] values, int from, int to) {
        int next = size + to - from;
        for (int index = 0; index < WIDTH; index++) {
            long[] column = columns[index];
            if (size == 0) {
                column[0] = values[index][from];
            }
            if (column.length == 1 && column[0] == values[index][from] && isConstant(values[index], from, to)) {
                continue;
            }
            if (next > column.length) {
                columns[index] = Arrays.copyOf(column, Math.max(next, 2 * size));
                Arrays.fill(columns[index], column.length, Math.max(size, column.length), column[0]);
            }
            System.arraycopy(values[index], from, columns[index], size, to - from);
        }
        size = next;
    }

    private static boolean isConstant(long[] values, int from, int to) {
        return to - from < 2 || Arrays.equals(values, from, to - 1, values, from + 1, to);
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
        BarRecord[] bars = records.toArray(BarRecord[]::new);
        long[] column = new long[bars.length];
        ByteBuffer out = ByteBuffer.allocate(USUAL_BYTES * bars.length + MAX_VARINT_BYTES);
        putVarint(out, bars.length);
        for (int index = 0; index < WIDTH; index++) {
            for (int row = 0; row < bars.length; row++) {
                column[row] = value(bars[row], index);
            }
            int length = isConstant(column, 0, bars.length) ? Math.min(1, bars.length) : bars.length;
            if (out.remaining() < MAX_VARINT_BYTES * (length + 1)) {
                out = ByteBuffer.allocate(2 * out.capacity() + MAX_VARINT_BYTES * (length + 1))
                        .put(out.flip());
            }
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
