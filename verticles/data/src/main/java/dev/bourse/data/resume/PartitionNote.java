package dev.bourse.data.resume;

import dev.bourse.market.snapshot.DataVersion;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The positions of the feeds after the last tick of a batch. Written to the log with each batch.
 *
 * @param watermark watermark of the batch in milliseconds since 1970
 * @param positions positions by the names of the feeds
 */
public record PartitionNote(long watermark, Map<String, FeedPosition> positions) {
    /** The note before the first batch. */
    public static final PartitionNote START = new PartitionNote(0, Map.of());

    /** Copies the positions. */
    public PartitionNote {
        positions = Map.copyOf(positions);
    }

    /** The binary form: version, watermark, then the feeds with their marks. */
    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(maxBytes());
        out.put((byte) DataVersion.ofCluster()).putLong(watermark).putShort((short) positions.size());
        positions.forEach((feed, position) -> {
            text(out, feed);
            out.putInt(position.marks().size());
            position.marks().forEach((name, value) -> {
                text(out, name);
                out.putLong(value);
            });
        });
        return Arrays.copyOf(out.array(), out.position());
    }

    private int maxBytes() {
        int max = 1 + Long.BYTES + Short.BYTES;
        for (Map.Entry<String, FeedPosition> feed : positions.entrySet()) {
            max += maxBytes(feed.getKey()) + Integer.BYTES;
            for (String name : feed.getValue().marks().keySet()) {
                max += maxBytes(name) + Long.BYTES;
            }
        }
        return max;
    }

    private static int maxBytes(String text) {
        return Short.BYTES + 3 * text.length();
    }

    /**
     * Reads the result of {@link #toBytes}. Empty bytes are {@link #START}.
     *
     * @throws IllegalArgumentException if the bytes have another version or are damaged
     */
    public static PartitionNote of(byte[] written) {
        if (written.length == 0) {
            return START;
        }
        ByteBuffer in = ByteBuffer.wrap(written);
        DataVersion.requireDecodable("the note", in.get());
        try {
            long watermark = in.getLong();
            Map<String, FeedPosition> positions = new LinkedHashMap<>();
            for (int feeds = Short.toUnsignedInt(in.getShort()); feeds > 0; feeds--) {
                String name = text(in);
                Map<String, Long> marks = new LinkedHashMap<>();
                for (int left = in.getInt(); left > 0; left--) {
                    marks.put(text(in), in.getLong());
                }
                positions.put(name, new FeedPosition(marks));
            }
            return new PartitionNote(watermark, positions);
        } catch (BufferUnderflowException cut) {
            throw new IllegalArgumentException("a note of " + written.length + " bytes is truncated", cut);
        }
    }

    private static void text(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0xffff) {
            throw new IllegalArgumentException("a name must have at most 65535 bytes, but has " + bytes.length);
        }
        out.putShort((short) bytes.length).put(bytes);
    }

    private static String text(ByteBuffer in) {
        byte[] text = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }
}
