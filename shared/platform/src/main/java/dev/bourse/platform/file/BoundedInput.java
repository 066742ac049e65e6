package dev.bourse.platform.file;

import java.io.IOException;
import java.io.InputStream;

/**
 * A stream that fails once it has delivered too many bytes. A few kilobytes of zip, gzip or zstd can expand to
 * terabytes, so all code that unpacks a file reads through this stream. Used by one thread.
 */
public final class BoundedInput extends InputStream {
    /** Market data shrinks 5 to 30 times. Files that are made to do harm shrink 1,000 times and more. */
    public static final int DEFAULT_RATIO = 200;

    /** Any file may unpack to this size, since a small one can be very regular. */
    private static final long SMALL_BYTES = 16 << 20;

    private final InputStream content;
    private final long limit;
    private final boolean ofLines;
    private final String message;
    private long count;

    /** Thrown if the content is larger than allowed. This does not mean that the file is damaged. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;

        TooLargeException(String message) {
            super(message);
        }
    }

    private BoundedInput(InputStream content, long limit, boolean ofLines, String message) {
        this.content = content;
        this.limit = limit;
        this.ofLines = ofLines;
        this.message = message;
    }

    /** The most bytes to which a file of this size may unpack. */
    public static long unpackedLimit(long packedBytes, int ratio) {
        return Math.max(SMALL_BYTES, packedBytes > Long.MAX_VALUE / ratio ? Long.MAX_VALUE : packedBytes * ratio);
    }

    /** Delivers up to {@code limit} bytes, and fails with the message if there are more. */
    public static InputStream of(InputStream content, long limit, String message) {
        return new BoundedInput(content, limit, false, message);
    }

    /** Fails at a line of more than {@code limit} bytes, which a reader of lines would keep in memory. */
    public static InputStream ofLines(InputStream content, int limit) {
        return new BoundedInput(content, limit, true, "a line is longer than the limit of " + limit + " bytes");
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int read = content.read(bytes, from, length);
        if (ofLines) {
            for (int at = from; at < from + read && count <= limit; at++) {
                count = bytes[at] == '\n' || bytes[at] == '\r' ? 0 : count + 1;
            }
        } else {
            count += Math.max(read, 0);
        }
        if (count > limit) {
            throw new TooLargeException(message);
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
