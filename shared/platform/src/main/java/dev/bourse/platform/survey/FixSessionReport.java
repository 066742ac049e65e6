package dev.bourse.platform.survey;

import java.util.List;

/**
 * A FIX session whose client is logged on. The names of its parties are those in the client's messages.
 *
 * @param id the number of the session in the exchange, which stays from one logon to the next
 * @param key the API key of the logon
 * @param state {@code catching-up}, {@code active} or {@code slow}
 * @param nextSent MsgSeqNum of the next message to the client
 * @param nextReceived MsgSeqNum of the next message from the client
 * @param unreadBytes bytes that the client has not read yet
 */
public record FixSessionReport(
        int id,
        String user,
        String key,
        String beginString,
        String senderCompId,
        String targetCompId,
        boolean dropCopy,
        String address,
        long logonTime,
        String state,
        int nextSent,
        int nextReceived,
        long unreadBytes) {
    /** The sessions of one process. */
    public record OfProcess(List<FixSessionReport> sessions) {}
}
