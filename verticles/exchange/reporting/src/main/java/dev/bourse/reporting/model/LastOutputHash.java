package dev.bourse.reporting.model;

import dev.bourse.exchange.snapshot.StateHash;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** The hash of the last output, computed only when it is needed. Not thread-safe. */
final class LastOutputHash {
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer(256);
    private int length;

    void take(DirectBuffer buffer, int offset, int outputLength) {
        bytes.putBytes(0, buffer, offset, outputLength);
        length = outputLength;
    }

    /** The hash of the last output, 0 before the first. */
    long value() {
        return length == 0 ? 0 : of(bytes, 0, length);
    }

    /** The hash of an output. */
    static long of(DirectBuffer buffer, int offset, int length) {
        StateHash hash = new StateHash();
        for (int place = 0; place < length; place++) {
            hash.number("byte", buffer.getByte(offset + place));
        }
        return hash.value();
    }
}
