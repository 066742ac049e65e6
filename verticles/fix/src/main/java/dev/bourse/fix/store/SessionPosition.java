package dev.bourse.fix.store;

/**
 * Where a session stands after an entry of its journal.
 *
 * @param entry number of the entry
 * @param nextSent MsgSeqNum of the next message to the client
 * @param nextReceived MsgSeqNum of the next message from the client
 * @param unconfirmed the client has all messages before this MsgSeqNum
 * @param resetEntry the first entry with the current sequence numbers
 * @param checkpointEntry the last entry with the whole state of the orders, or 0
 * @param reportedOutput the last output of the exchange that has a report
 */
public record SessionPosition(
        int session,
        long entry,
        int nextSent,
        int nextReceived,
        int unconfirmed,
        long resetEntry,
        long checkpointEntry,
        long reportedOutput) {}
