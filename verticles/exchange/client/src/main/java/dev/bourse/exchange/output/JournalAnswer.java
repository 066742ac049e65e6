package dev.bourse.exchange.output;

import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** A node's answer to a {@link JournalQuery}, while it arrives. Not thread-safe. */
public interface JournalAnswer extends AutoCloseable {
    /** A part has one byte for its kind and at most this many for its content. */
    int MAX_CONTENT = 32 << 10;

    /** The kinds of parts. The order is part of the protocol. */
    enum Part {
        /** Further bytes of the snapshot. */
        SNAPSHOT,
        /** The snapshot is complete. If it has no bytes, the journal starts with an empty exchange. */
        START,
        /** The beginning or the middle of a long message of the journal. */
        PIECE,
        /** A message of the journal, or its last piece. */
        MESSAGE,
        /** The answer is complete. */
        END,
        /** The node does not have what was asked, or it is damaged. The content says why. */
        LACKING,
        /** The node may answer later. The content says why it does not now. */
        BUSY
    }

    /**
     * Returns the kind of the next part, or null if it has not arrived yet.
     *
     * @throws IllegalStateException if the node does not answer, or has stopped answering
     */
    @Nullable
    Part next();

    /** Returns the content of that part. It is valid until the next one. */
    DirectBuffer content();

    @Override
    void close();

    /** A node that can be asked. */
    interface Node {
        /** Returns the name for messages. */
        String name();

        /** Sends a query. */
        JournalAnswer ask(JournalQuery.Kind kind, long output);
    }
}
