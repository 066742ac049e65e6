package dev.bourse.exchange.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of the beginning of an archived file. The last file of a journal is replaced by longer versions, for
 * whose beginning an older checksum stays valid.
 *
 * @param length number of bytes that it covers
 */
public record Checksum(long length, int crc) {
    private static final int BLOCK = 1 << 20;

    /** Returns the checksum of some parts, one after the other. Blocks. */
    static Checksum of(List<NodeFiles.Segment> parts) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer block = ByteBuffer.allocate(BLOCK);
        long length = 0;
        for (NodeFiles.Segment part : parts) {
            try (FileChannel in = FileChannel.open(part.file(), StandardOpenOption.READ)) {
                for (long at = part.first(); at < part.end(); at += block.limit()) {
                    block.clear().limit((int) Math.min(BLOCK, part.end() - at));
                    if (in.read(block, at - part.base()) < 0) {
                        throw part.tooShort();
                    }
                    crc.update(block.flip());
                    length += block.limit();
                }
            }
        }
        return new Checksum(length, (int) crc.getValue());
    }
}
