package dev.bourse.exchange.archive;

import io.aeron.protocol.DataHeaderFlyweight;

/**
 * Says which stream, term and offset the header of each frame in a recording must have. No checksum covers these
 * fields, so they are compared with a node's catalog or an archive's index.
 *
 * @param termLength in bytes, a power of two
 * @param initialTerm id of the term at position 0
 */
public record StreamLayout(int stream, int termLength, int initialTerm) {
    /** Returns whether a header belongs to a position, and its frame ends within the term. */
    public boolean matches(DataHeaderFlyweight header, long position) {
        return header.streamId() == stream
                && header.termId() == termId(position)
                && header.termOffset() == position % termLength
                && header.frameLength() <= restOfTerm(position);
    }

    /** Returns the id of the term that has a position. */
    public int termId(long position) {
        return initialTerm + (int) (position / termLength);
    }

    /** Returns the number of bytes from a position to the end of its term. */
    public int restOfTerm(long position) {
        return termLength - (int) (position % termLength);
    }
}
