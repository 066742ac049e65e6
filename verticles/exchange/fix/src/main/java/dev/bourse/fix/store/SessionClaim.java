package dev.bourse.fix.store;

import dev.bourse.fix.order.RequestQueue;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** The journal of a session, as held by the process that claimed it last. Runs on the gateway's context. */
public interface SessionClaim {
    /** The session, which supplies the entries. */
    interface Member {
        /** Returns the changes since the last call. */
        SessionEntry nextEntry();

        /** Its requests, whose commands can travel with the entry that stores them. */
        RequestQueue requests();

        /** Requests from before this time must not take effect any more. */
        long oldestMillis();

        /** The next entry is durable. */
        void onStored(SessionPosition position);

        /** Entries may be missing. The session must not send or store anything more. */
        void onLost(String why);
    }

    /** The position of the session when it was claimed. */
    SessionPosition position();

    /**
     * The last checkpoint of the session's orders at the time of the claim, and the later requests. Empty for a new
     * session.
     */
    List<byte[]> orders();

    /** The output that has confirmed the last entry in the log, or 0. */
    long entryOutput();

    /** Whether the entries since the last checkpoint take too much memory. */
    boolean needsCheckpoint();

    /** Whether an entry may say that the last checkpoint still holds. Unlike a checkpoint, that frees no memory. */
    boolean mayExtendCheckpoint();

    /** Asks the session for its next entry soon. */
    void store(Member session);

    /** Stores and reports nothing more. */
    void release(Member session);

    /**
     * Reads the stored messages from MsgSeqNum {@code from} to {@code next}, exclusive, up to a position.
     *
     * @param pages takes some messages, and completes when it wants the next ones
     * @return false if some were in outputs that the exchange has deleted
     */
    Future<Boolean> messages(SessionPosition stored, int from, int next, Function<List<String>, Future<Void>> pages);
}
