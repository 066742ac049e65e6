package dev.bourse.fix.store;

/**
 * The position of a session after an entry of its journal.
 *
 * @param entry number of the entry
 * @param nextSent MsgSeqNum of the next message to the client
 * @param nextReceived MsgSeqNum of the next message from the client
 * @param unconfirmed the client has all messages before this MsgSeqNum
 * @param resetEntry the first entry with the current sequence numbers
 * @param checkpointEntry the last entry with the whole state of the orders, or 0
 * @param reportedOutput the last output of the exchange that has a report
 * @param quietOutput the orders were still those of the checkpoint at this output, or 0
 * @param ahead whether the client may have received reports that are not stored yet
 */
public record SessionPosition(
        int session,
        long entry,
        int nextSent,
        int nextReceived,
        int unconfirmed,
        long resetEntry,
        long checkpointEntry,
        long reportedOutput,
        long quietOutput,
        boolean ahead) {
    /** The position of a new session. */
    static SessionPosition first(int session) {
        return new SessionPosition(session, 0, 1, 1, 1, 1, 0, 0, 0, false);
    }
}
