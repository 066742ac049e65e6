package dev.bourse.files;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.flatbuf.BodyCompression;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.CompressionType;
import org.apache.arrow.flatbuf.FieldNode;
import org.apache.arrow.flatbuf.RecordBatch;

/**
 * The buffers of one batch of an Arrow file, which its columns take in their order. A buffer is unpacked while it is
 * read, since a single batch can have all rows of a large file.
 */
final class ArrowBatch implements Closeable {
    private static final int MAX_MEGABYTES = 256;

    /** About what a decoder holds of a large buffer. */
    private static final int STREAM_BYTES = 1 << 18;

    private static final int NOT_COMPRESSED = -1;

    private final FileChannel file;
    private final RecordBatch header;
    private final long body;
    private final List<Closeable> decoders = new ArrayList<>();
    private int nodes;
    private int buffers;
    private int views;
    private long unpacked;
    private long held;

    /** @param body the place of the first buffer in the file */
    ArrowBatch(FileChannel file, RecordBatch header, long body) {
        this.file = file;
        this.header = header;
        this.body = body;
    }

    /** The bytes of a file from a place on. */
    static LittleEndianInput region(FileChannel file, long from, long length) throws IOException {
        if (from < 0 || length < 0 || length > file.size() - from) {
            throw new IOException("a part lies outside the file");
        }
        return new LittleEndianInput(new Region(file, from, length), length);
    }

    long rows() {
        return header.length();
    }

    /** The bytes to which the buffers that were taken unpack. */
    long unpackedBytes() {
        return unpacked;
    }

    FieldNode nextNode() throws IOException {
        return header.nodes(within(nodes++, header.nodesLength()));
    }

    /** How many buffers of text the next column of views has. */
    int nextViewBuffers() throws IOException {
        return within(header.variadicBufferCounts(within(views++, header.variadicBufferCountsLength())), 1 << 20);
    }

    void skipBuffers(int count) {
        buffers += count;
    }

    LittleEndianInput nextBuffer() throws IOException {
        Buffer place = header.buffers(within(buffers++, header.buffersLength()));
        long from = body + place.offset();
        LittleEndianInput raw = region(file, from, place.length());
        BodyCompression compression = header.compression();
        long length = compression == null || place.length() == 0 ? NOT_COMPRESSED : raw.signed(Long.BYTES);
        hold(Math.min(STREAM_BYTES, Math.max(length, place.length())));
        if (compression == null || length == NOT_COMPRESSED) {
            return raw;
        }
        unpacked = Math.addExact(unpacked, Math.max(length, 0));
        InputStream decoder = compression.codec() == CompressionType.ZSTD
                ? new ZstdInputStream(new Region(file, from + Long.BYTES, raw.remaining()))
                : new Lz4Frame(raw);
        if (length > STREAM_BYTES) {
            decoders.add(decoder);
            return new LittleEndianInput(decoder, length);
        }
        // A table can have thousands of short columns, whose decoders would be larger than they.
        try (decoder) {
            return new LittleEndianInput(
                    new ByteArrayInputStream(decoder.readNBytes((int) Math.max(length, 0))), length);
        }
    }

    /** The next buffer as a whole. */
    byte[] nextBytes() throws IOException {
        LittleEndianInput buffer = nextBuffer();
        hold(buffer.remaining());
        return buffer.bytes((int) buffer.remaining());
    }

    private void hold(long bytes) throws IOException {
        if (bytes > (MAX_MEGABYTES << 20) - held) {
            throw new IOException("a batch needs more than " + MAX_MEGABYTES + " MB, write it with fewer rows in each");
        }
        held += bytes;
    }

    private static int within(long index, int count) throws IOException {
        if (index < 0 || index >= count) {
            throw new IOException("a batch does not have the columns of the schema");
        }
        return (int) index;
    }

    @Override
    public void close() throws IOException {
        for (Closeable decoder : decoders) {
            decoder.close();
        }
    }

    private static final class Region extends InputStream {
        private final FileChannel file;
        private final long end;
        private long position;

        Region(FileChannel file, long from, long length) {
            this.file = file;
            this.position = from;
            this.end = from + length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            if (position == end) {
                return length == 0 ? 0 : -1;
            }
            int read = file.read(ByteBuffer.wrap(bytes, from, (int) Math.min(length, end - position)), position);
            position += Math.max(read, 0);
            return read;
        }
    }
}
