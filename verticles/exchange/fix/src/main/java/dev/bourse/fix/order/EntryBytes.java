package dev.bourse.fix.order;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.market.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import org.agrona.BitUtil;

/** A snapshot for an entry of a session's store. Its numbers have variable length. Not thread-safe. */
final class EntryBytes extends Snapshot {
    private static final String WHAT = "the stored FIX session";

    private byte[] bytes;
    private int at;

    /** For writing, in the version of the exchange. FIX processes need not be members of the cluster. */
    EntryBytes(int version) {
        super(false);
        bytes = new byte[256];
        version(WHAT, version);
    }

    /** For reading. Release 0.3.0 imported sessions in version 2, which they keep until their next checkpoint. */
    EntryBytes(byte[] bytes) {
        super(true);
        this.bytes = bytes;
        useDecodableVersion(WHAT, integer("version", 0));
    }

    @Override
    public long number(String name, long value) {
        return isLoading() ? read() : write(value);
    }

    private long write(long value) {
        if (bytes.length - at < 10) {
            bytes = Arrays.copyOf(bytes, 2 * bytes.length);
        }
        // The sign becomes the lowest bit, so that the null value of SBE takes one byte.
        long rest = Long.rotateLeft(value, 1);
        for (; rest >>> 7 != 0; rest >>>= 7) {
            bytes[at++] = (byte) (rest | 0x80);
        }
        bytes[at++] = (byte) rest;
        return value;
    }

    private long read() {
        long value = 0;
        int shift = 0;
        do {
            value |= (bytes[at] & 0x7FL) << shift;
            shift += 7;
        } while (bytes[at++] < 0);
        return Long.rotateRight(value, 1);
    }

    /** Transfers an SBE message in words of eight bytes, most of which are small numbers. */
    @Override
    public byte[] bytes(String name, byte[] message, int from, int to) {
        int length = integer(name, to - from, 0, CommandWriter.LONGEST);
        ByteBuffer words = ByteBuffer.wrap(
                        Arrays.copyOf(Arrays.copyOfRange(message, from, to), BitUtil.align(length, Long.BYTES)))
                .order(ByteOrder.LITTLE_ENDIAN);
        for (int word = 0; word < length; word += Long.BYTES) {
            words.putLong(word, number(name, words.getLong(word)));
        }
        return isLoading() ? Arrays.copyOf(words.array(), length) : message;
    }

    /** Saves or loads the values at the end of an entry. They need no count, because the entry ends with them. */
    <T> void rest(String name, Collection<T> saved, Class<T> type, Consumer<T> add) {
        if (!isLoading()) {
            saved.forEach(value -> value(name, type, value));
        }
        while (isLoading() && at < bytes.length) {
            add.accept(value(name, type, null));
        }
    }

    byte[] written() {
        return Arrays.copyOf(bytes, at);
    }
}
