package dev.bourse.exchange.output;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.market.snapshot.DataVersion;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The last output that a reader has received. It shows whether outputs of another connection, or a snapshot, belong to
 * the same exchange. All nodes of an exchange have the same bytes under the same number. Not thread-safe.
 */
public final class LastOutput {
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(256);
    private long number;
    private int length;

    /** Sets the last output. */
    public void take(long outputNumber, DirectBuffer buffer, int offset, int outputLength) {
        bytes.putBytes(0, buffer, offset, outputLength);
        number = outputNumber;
        length = outputLength;
    }

    /** Returns its number, or 0 before the first. */
    public long number() {
        return number;
    }

    /** Returns the version that was in force when the exchange wrote it. */
    public int version() {
        return length < MessageHeaderDecoder.ENCODED_LENGTH
                ? DataVersion.OLDEST
                : new MessageHeaderDecoder().wrap(bytes, 0).version();
    }

    /** Returns a checksum of its bytes. */
    public long checksum() {
        return checksum(bytes, 0, length);
    }

    /**
     * Checks an output that is received again. An output with another number is not checked.
     *
     * @throws ExchangeReplacedException if the output has the same number but other bytes
     */
    void require(long outputNumber, DirectBuffer buffer, int offset, int outputLength) {
        if (outputNumber == number && checksum(buffer, offset, outputLength) != checksum()) {
            throw new ExchangeReplacedException("output " + number + " differs from the one that was read"
                    + " before. The exchange was restarted without its journal or with an older copy of it");
        }
    }

    /** Returns a checksum of an output. */
    public static long checksum(DirectBuffer buffer, int offset, int length) {
        byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        CRC32C crc = new CRC32C();
        crc.update(copy);
        return ((long) length << Integer.SIZE) | crc.getValue();
    }
}
