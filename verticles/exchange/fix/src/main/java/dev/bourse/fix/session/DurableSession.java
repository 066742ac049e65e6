package dev.bourse.fix.session;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.order.OrderClient;
import dev.bourse.fix.order.OrderReporter;
import dev.bourse.fix.order.OrderReports;
import dev.bourse.fix.order.RequestQueue;
import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.fix.store.SessionClaim;
import dev.bourse.fix.store.SessionEntry;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;

/**
 * The part of a session that outlives its process: it decides what is stored, and when a message may be sent.
 *
 * <p>A message normally waits until its journal entry is stored. A report on the session's own order need not wait, if
 * all other messages before it are stored. The process that takes the session over can {@link #recover} it, with the
 * same MsgSeqNum, from the last entry and the outputs. Runs on the gateway's context.
 */
public final class DurableSession implements SessionClaim.Member {
    /** The maximum number of messages that are resent after a sequence reset. */
    private static final int LATEST_MESSAGES = 40_000;

    /** Reports are sent ahead of the journal for at most this many outputs and messages, which bounds a recovery. */
    private static final int MAX_AHEAD = 10_000;
    /**
     * A restore loses messages that the client has received. FIX engines accept a gap in the sequence numbers, but not
     * a number that is too low.
     */
    private static final int NUMBERS_OF_LOST_TIMELINE = 1_000_000;

    private static final int MAX_UNSTORED_BYTES = 1 << 12;

    private final Host host;
    private final SessionClaim claim;
    private final Peer peer;
    private final OrderReporter orders;
    private final SessionJournal journal;
    private final boolean sendsAhead;
    private final ArrayDeque<Integer> savedRequests = new ArrayDeque<>();
    private final Promise<Void> recovered = Promise.promise();
    private final Promise<Void> released = Promise.promise();
    private SessionPosition stored;
    private Stage stage = Stage.CLAIMED;
    private long awaitedEntry;
    private boolean checkpointDue = true;
    private boolean derived;

    private enum Stage {
        CLAIMED,
        RECOVERING,
        CONNECTED,
        ENDED
    }

    /** What the sessions of a process share. */
    public record Host(ExchangeLink link, OutputFeed outputs, Duration requestLifetime, Clock clock) {}

    /** The session level and the connection. */
    public interface Peer {
        /** The name of the user. */
        String user();

        /** The text of a message that is stored without being sent. */
        String frame(FixBody message, int number);

        /** Gives a message the next number, queues it for its {@link #entryOfMessage}, and returns its text. */
        String transmit(FixBody message);

        /** Called when an entry is stored, so that the messages that wait for it may be sent. */
        void onStored(SessionPosition position);

        /** The session has all outputs so far, and can take requests. */
        void onCaughtUp();

        /** Whether the client keeps up with its messages. */
        boolean isWritable();

        /** Ends the connection with an orderly logout. */
        void logOut(String why);

        /** Ends the connection at once. */
        void onLost(String why);
    }

    public DurableSession(Host host, SessionClaim claim, Peer peer, OrderClient client, boolean dropCopy) {
        this.host = host;
        this.claim = claim;
        this.peer = peer;
        stored = claim.position();
        journal = new SessionJournal(stored);
        orders = new OrderReporter(
                client,
                RequestQueue.streamOf(
                        stored.session(), client.model().timelines().current()),
                dropCopy);
        // A drop copy cannot send ahead, because its reports depend on rights that can change.
        sendsAhead = !dropCopy;
    }

    /** Loads the session, and stores the reports that the previous process may have sent ahead of its journal. */
    public Future<Void> recover() {
        List<byte[]> saved = claim.orders();
        if (saved.isEmpty()) {
            orders.begin();
        } else {
            orders.resume(
                    saved.getFirst(), saved.subList(1, saved.size()), stored.reportedOutput(), stored.quietOutput());
        }
        if (orders.isOfOtherTimeline()) {
            stage = Stage.RECOVERING;
            skipNumbers(NUMBERS_OF_LOST_TIMELINE);
            orders.changeTimeline();
            endRecovery();
        } else if (stored.ahead()) {
            stage = Stage.RECOVERING;
            host.outputs().add(this);
        } else {
            recovered.complete();
        }
        return recovered.future();
    }

    private void skipNumbers(int count) {
        journal.setNextSenderMsgSeqNum(journal.getNextSenderMsgSeqNum() + count);
    }

    private void endRecovery() {
        stage = Stage.CLAIMED;
        host.outputs().remove(this);
        checkpoint();
    }

    /** Begins to report, once the answer to the Logon is queued. */
    public void connect() {
        if (stage != Stage.CLAIMED) {
            return;
        }
        stage = Stage.CONNECTED;
        if (orders.isOfOtherTimeline()) {
            orders.changeTimeline();
            checkpoint();
        }
        holdReports();
        host.outputs().add(this);
    }

    /** Stores the last entry, and then releases the claim. */
    public void end() {
        stage = Stage.ENDED;
        host.outputs().remove(this);
        checkpoint();
    }

    /** Releases the claim without storing anything more. */
    public void release() {
        stage = Stage.ENDED;
        host.outputs().remove(this);
        if (!released.future().isComplete()) {
            claim.release(this);
            released.tryComplete();
        }
    }

    /** Completes when the session stores nothing more. */
    public Future<Void> released() {
        return released.future();
    }

    /** The orders of the session. */
    public OrderReporter orders() {
        return orders;
    }

    /** The sequence numbers. Call {@link #store} after a change. */
    public SessionJournal journal() {
        return journal;
    }

    /** The position of the last entry that is durable. */
    public SessionPosition stored() {
        return stored;
    }

    /** See {@link OrderClient#nextExecId}. */
    public String nextExecId() {
        return journal.nextId(requests().stream());
    }

    /** See {@link OrderClient#send}. */
    public void send(FixBody message) {
        if (stage == Stage.RECOVERING) {
            String text = peer.frame(message, journal.getNextSenderMsgSeqNum());
            journal.incrNextSenderMsgSeqNum();
            journal.keep(text);
        } else {
            journal.keep(peer.transmit(message));
        }
    }

    /** See {@link OrderClient#sendDerived}. */
    public void sendDerived(FixBody report, long output) {
        derived = sendsAhead && mayGoAhead(output);
        try {
            send(report);
        } finally {
            derived = false;
        }
        if (journal.unstoredBytes() > MAX_UNSTORED_BYTES) {
            store();
        }
    }

    /** Messages are limited too, since a session that catches up reports outputs from before its last entry. */
    private boolean mayGoAhead(long output) {
        return output <= claim.entryOutput() + MAX_AHEAD
                && journal.getNextSenderMsgSeqNum() - stored.nextSent() < MAX_AHEAD;
    }

    /** See {@link OrderClient#holdReports}. */
    public void holdReports() {
        awaitedEntry = journal.nextEntryNumber();
        store();
    }

    /** Returns the entry that must be stored before the message that is being queued may be sent. */
    public long entryOfMessage() {
        if (!derived) {
            holdReports();
        }
        return awaitedEntry;
    }

    /** See {@link SessionClaim#messages}. */
    public Future<Boolean> messages(int from, int next, Function<List<String>, Future<Void>> pages) {
        return claim.messages(stored, from, next, pages);
    }

    /** Reads the latest {@link #messages} that the client may not have. */
    public Future<Boolean> unconfirmedMessages(Function<List<String>, Future<Void>> pages) {
        // A recovery can skip many numbers, which must not push real messages out of the latest ones.
        int oldest = claim.position().nextSent() - LATEST_MESSAGES;
        return messages(Math.max(stored.unconfirmed(), oldest), stored.nextSent(), pages);
    }

    /** Stores the changes soon. A recovery is stored as a whole, at its end. */
    public void store() {
        if (stage != Stage.RECOVERING && !released.future().isComplete()) {
            claim.store(this);
        }
    }

    /** Stores the whole state soon, so that the next process has fewer outputs to replay. */
    public void checkpoint() {
        checkpointDue = true;
        store();
    }

    /** Stores the reports that were sent before their entry, and resends commands that may have been lost. */
    public void passTime() {
        if (journal.unstoredBytes() > 0) {
            store();
        }
        sendRequests();
    }

    private void sendRequests() {
        // On another timeline the logon has failed, so the results of its requests could not be reported.
        if (!orders.isOfOtherTimeline()) {
            requests()
                    .send(
                            host.clock().millis(),
                            host.requestLifetime().toMillis(),
                            host.link().commands()::offer);
        }
    }

    @Override
    public SessionEntry nextEntry() {
        boolean checkpoint = claim.needsCheckpoint()
                || (checkpointDue && !(claim.mayExtendCheckpoint() && journal.extendCheckpoint(orders)));
        checkpointDue = false;
        SessionEntry entry = journal.nextEntry(orders, checkpoint, sendsAhead && stage == Stage.CONNECTED);
        savedRequests.add(requests().saved());
        return entry;
    }

    @Override
    public RequestQueue requests() {
        return orders.requests();
    }

    @Override
    public long oldestMillis() {
        return host.clock().millis() - host.requestLifetime().toMillis();
    }

    @Override
    public void onStored(SessionPosition position) {
        stored = position;
        requests().onStored(savedRequests.remove());
        sendRequests();
        peer.onStored(position);
        if (stage == Stage.ENDED && !checkpointDue && savedRequests.isEmpty()) {
            release();
        } else if (!recovered.future().isComplete()) {
            // Deferred, because this can run in the middle of an output that the feed has not seen yet.
            host.link().context().runOnContext(later -> recovered.tryComplete());
        }
    }

    @Override
    public void onLost(String why) {
        release();
        recovered.tryFail(why);
        peer.onLost(why);
    }

    /** A gap fill alone would hide that reports are missing. */
    void reportDeletedMessages() {
        if (stage == Stage.CONNECTED) {
            send(OrderReports.news(
                    "Reports are lost",
                    "The exchange has deleted old outputs, so not all messages can be resent."
                            + " Request the status of your orders"));
        }
    }

    String user() {
        return peer.user();
    }

    boolean isWritable() {
        return stage == Stage.RECOVERING || peer.isWritable();
    }

    void onReplayed(long output) {
        if (stage == Stage.RECOVERING && !mayGoAhead(output)) {
            endRecovery();
        }
    }

    void onCaughtUp() {
        if (stage == Stage.RECOVERING) {
            endRecovery();
        } else {
            peer.onCaughtUp();
        }
    }

    void skipLostOutputs() {
        if (stage == Stage.RECOVERING) {
            skipNumbers(MAX_AHEAD);
        }
        orders.skipLostOutputs();
        checkpoint();
    }

    void logOut(String why) {
        if (stage == Stage.RECOVERING) {
            onLost(why);
        } else {
            peer.logOut(why);
        }
    }
}
