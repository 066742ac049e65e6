package dev.bourse.market.message;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An indicator's latest values for the instruments of one partition, as scans read them.
 *
 * @param progress the share of the warm-up that is done, from 0 to 1. Below 1, there are no values
 * @param instruments the instrument ids
 * @param values for each instrument, the value of each line, or NaN
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record IndicatorValues(double progress, int[] instruments, double[] values) {

    /** An indicator that is still warming up. */
    public static IndicatorValues loading(double progress) {
        return new IndicatorValues(Math.min(progress, 0.99), new int[0], new double[0]);
    }

    /** The bytes for {@link #decode}. */
    public byte[] encode() {
        ByteBuffer out =
                ByteBuffer.allocate(Double.BYTES * (1 + values.length) + Integer.BYTES * (1 + instruments.length));
        out.putDouble(progress).putInt(instruments.length).asIntBuffer().put(instruments);
        out.position(out.position() + Integer.BYTES * instruments.length)
                .asDoubleBuffer()
                .put(values);
        return out.array();
    }

    /** Reads the result of {@link #encode}. */
    public static IndicatorValues decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        double progress = in.getDouble();
        int[] instruments = new int[in.getInt()];
        Arrays.setAll(instruments, index -> in.getInt());
        double[] values = new double[in.remaining() / Double.BYTES];
        in.asDoubleBuffer().get(values);
        return new IndicatorValues(progress, instruments, values);
    }
}
