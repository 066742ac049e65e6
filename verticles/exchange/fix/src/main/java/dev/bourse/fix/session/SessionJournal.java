package dev.bourse.fix.session;

import dev.bourse.fix.order.OrderReporter;
import dev.bourse.fix.store.SessionEntry;
import dev.bourse.fix.store.SessionPosition;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.Optional;
import quickfix.MessageStore;

/**
 * Collects the next entry of a session's journal. For QuickFIX/J, it is the store of sequence numbers. Not thread-safe.
 */
public final class SessionJournal implements MessageStore {
    private SessionPosition last;
    private Buffer messages = Buffer.buffer();
    private int nextSent;
    private int nextReceived;
    private int unconfirmed;
    private int lastKept;
    private int awaited;
    private long resetEntry;
    private long quietOutput;
    private boolean keptSinceCheckpoint;

    SessionJournal(SessionPosition claimed) {
        last = claimed;
        nextSent = claimed.nextSent();
        nextReceived = claimed.nextReceived();
        unconfirmed = claimed.unconfirmed();
        lastKept = nextSent - 1;
        resetEntry = claimed.resetEntry();
        quietOutput = claimed.quietOutput();
    }

    /** Keeps the message that was just sent, for a ResendRequest. */
    void keep(String message) {
        messages.appendBytes(message.getBytes(StandardCharsets.ISO_8859_1));
        keptSinceCheckpoint = true;
        lastKept = nextSent - 1;
    }

    /** An id for the next message, unique across all sessions and timelines. */
    String nextId(int stream) {
        return stream + "-" + last.entry() + "-" + nextSent;
    }

    /**
     * The id of a TestRequest whose answer proves that the client has all kept messages. Empty if they are already
     * confirmed.
     */
    Optional<String> askForConfirmation() {
        awaited = nextSent;
        return lastKept >= unconfirmed ? Optional.of(String.valueOf(awaited)) : Optional.empty();
    }

    void onTestAnswer(String id) {
        if (id.equals(String.valueOf(awaited))) {
            unconfirmed = Math.max(unconfirmed, awaited);
        }
    }

    /** Notes that the client has all messages before {@code next}. Ignored if the entry precedes the last reset. */
    void confirm(long entry, int next) {
        if (entry >= resetEntry) {
            unconfirmed = Math.max(unconfirmed, next);
        }
    }

    long nextEntryNumber() {
        return last.entry() + 1;
    }

    int unstoredBytes() {
        return messages.length();
    }

    /** Skips a checkpoint if it would equal the last one. Returns false if it would differ. */
    boolean extendCheckpoint(OrderReporter orders) {
        boolean quiet = !keptSinceCheckpoint && orders.equalsCheckpoint();
        quietOutput = quiet ? orders.applied() : quietOutput;
        return quiet;
    }

    SessionEntry nextEntry(OrderReporter orders, boolean checkpoint, boolean ahead) {
        long entry = nextEntryNumber();
        quietOutput = checkpoint ? 0 : quietOutput;
        keptSinceCheckpoint &= !checkpoint;
        last = new SessionPosition(
                last.session(),
                entry,
                nextSent,
                nextReceived,
                unconfirmed,
                resetEntry,
                checkpoint ? entry : last.checkpointEntry(),
                orders.reported(),
                quietOutput,
                ahead);
        SessionEntry next = new SessionEntry(
                last, Buffer.buffer(checkpoint ? orders.checkpoint() : orders.newRequests()), messages);
        messages = Buffer.buffer();
        return next;
    }

    @Override
    public void reset() {
        nextSent = 1;
        nextReceived = 1;
        unconfirmed = 1;
        lastKept = 0;
        awaited = 0;
        resetEntry = last.entry() + 1;
        messages = Buffer.buffer();
    }

    @Override
    public int getNextSenderMsgSeqNum() {
        return nextSent;
    }

    @Override
    public int getNextTargetMsgSeqNum() {
        return nextReceived;
    }

    @Override
    public void setNextSenderMsgSeqNum(int next) {
        nextSent = next;
    }

    @Override
    public void setNextTargetMsgSeqNum(int next) {
        nextReceived = next;
    }

    @Override
    public void incrNextSenderMsgSeqNum() {
        nextSent++;
    }

    @Override
    public void incrNextTargetMsgSeqNum() {
        nextReceived++;
    }

    /** Sessions have no schedule, so the time does not matter. */
    @Override
    public Date getCreationTime() {
        return Date.from(Instant.EPOCH);
    }

    @Override
    public boolean set(int number, String message) {
        throw new UnsupportedOperationException("PersistMessages is off");
    }

    @Override
    public void get(int first, int end, Collection<String> found) {
        throw new UnsupportedOperationException("PersistMessages is off");
    }

    @Override
    public void refresh() {}
}
