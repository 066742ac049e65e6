package dev.bourse.files;

import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.compression.AbstractCompressionCodec;
import org.apache.arrow.vector.compression.CompressionCodec;
import org.apache.arrow.vector.compression.CompressionUtil;
import org.apache.arrow.vector.compression.CompressionUtil.CodecType;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/**
 * Unpacks the buffers of an Arrow file, and charges them to the file's bound. Arrow's own codec for LZ4 would unpack a
 * buffer on the heap, however large it turns out to be.
 */
final class ArrowCodec extends AbstractCompressionCodec {
    private static final int PART_BYTES = 1 << 16;

    private final CodecType type;
    private final Bound bound;

    /** Receives the size of each buffer before it is unpacked, and may refuse it. */
    @FunctionalInterface
    interface Bound {
        void charge(long bytes) throws IOException;
    }

    private ArrowCodec(CodecType type, Bound bound) {
        this.type = type;
        this.bound = bound;
    }

    static CompressionCodec.Factory factory(Bound bound) {
        return new CompressionCodec.Factory() {
            @Override
            public CompressionCodec createCodec(CodecType type) {
                return new ArrowCodec(type, bound);
            }

            @Override
            public CompressionCodec createCodec(CodecType type, int level) {
                return createCodec(type);
            }
        };
    }

    @Override
    protected ArrowBuf doDecompress(BufferAllocator memory, ArrowBuf packed) {
        long length = readUncompressedLength(packed);
        try (InputStream content = unpack(packed)) {
            bound.charge(length);
            ArrowBuf unpacked = memory.buffer(length);
            try {
                fill(unpacked, content, length);
                return unpacked;
            } catch (IOException | RuntimeException damaged) {
                unpacked.close();
                throw damaged;
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private InputStream unpack(ArrowBuf packed) throws IOException {
        long start = CompressionUtil.SIZE_OF_UNCOMPRESSED_LENGTH;
        InputStream frame =
                new ByteBufferBackedInputStream(packed.nioBuffer(start, Math.toIntExact(packed.writerIndex() - start)));
        return type == CodecType.ZSTD ? Compression.ZSTD.unpack(frame) : new FramedLZ4CompressorInputStream(frame);
    }

    private static void fill(ArrowBuf unpacked, InputStream content, long length) throws IOException {
        byte[] part = new byte[Math.clamp(length, 0, PART_BYTES)];
        while (unpacked.writerIndex() < length) {
            int read = content.readNBytes(part, 0, Math.clamp(length - unpacked.writerIndex(), 0, part.length));
            if (read == 0) {
                throw new IOException("a buffer is truncated");
            }
            unpacked.writeBytes(part, 0, read);
        }
    }

    @Override
    protected ArrowBuf doCompress(BufferAllocator memory, ArrowBuf unpacked) {
        throw new UnsupportedOperationException("Bourse writes Arrow files without compression");
    }

    @Override
    public CodecType getCodecType() {
        return type;
    }
}
