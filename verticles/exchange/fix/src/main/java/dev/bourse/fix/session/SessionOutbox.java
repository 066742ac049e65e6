package dev.bourse.fix.session;

import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queue of a session's outgoing messages. Messages wait until their journal entry is stored, and are then written
 * together. New messages wait while old ones are resent. Runs on the gateway's context.
 */
final class SessionOutbox {
    /** A waiting ResendRequest counts as this many bytes. */
    private static final int RESEND_BYTES = 1 << 16;

    private static final int WRITE_BYTES = 1 << 16;

    private final NetSocket socket;
    private final Context context;
    private final DurableSession session;
    private final FixFrames frames;
    private final Clock clock;
    private final ArrayDeque<Part> parts = new ArrayDeque<>();
    private @Nullable Written delivered;
    private long storedEntry;
    private boolean drainDue;
    private long bytes;
    private boolean resending;
    private int nextResent;

    private sealed interface Part {
        long entry();
    }

    private record Written(long entry, String text) implements Part {}

    private record Resend(long entry, int from, int next) implements Part {}

    private record End(long entry) implements Part {}

    SessionOutbox(NetSocket socket, Context context, DurableSession session, FixFrames frames, Clock clock) {
        this.socket = socket;
        this.context = context;
        this.session = session;
        this.frames = frames;
        this.clock = clock;
        socket.drainHandler(drained -> drain());
    }

    /** The number of queued bytes. */
    long bytes() {
        return bytes;
    }

    /** Notes that the client has all messages that the socket has taken, unless older ones are still to follow. */
    void confirmDelivered() {
        if (delivered != null && !resending && parts.stream().noneMatch(Resend.class::isInstance)) {
            session.journal().confirm(delivered.entry(), FixFrames.numberOf(delivered.text()) + 1);
        }
    }

    void add(String message) {
        parts.add(new Written(session.entryOfMessage(), message));
        bytes += message.length();
        drainSoon();
    }

    void addResend(int from, int next) {
        parts.add(new Resend(session.entryOfMessage(), from, next));
        bytes += RESEND_BYTES;
    }

    void addEnd() {
        parts.add(new End(session.entryOfMessage()));
    }

    void onStored(long entry) {
        storedEntry = entry;
        drain();
    }

    /** Sends the queued messages without waiting for the journal. */
    void sendAtOnce() {
        onStored(Long.MAX_VALUE);
    }

    /** Defers the write, so that the reports of one order are written together. */
    private void drainSoon() {
        if (!drainDue && isReady()) {
            drainDue = true;
            context.runOnContext(later -> {
                drainDue = false;
                drain();
            });
        }
    }

    private boolean isReady() {
        return !parts.isEmpty() && parts.element().entry() <= storedEntry;
    }

    private void drain() {
        while (isReady() && !resending && !socket.writeQueueFull()) {
            switch (parts.remove()) {
                case Written first -> writeFrom(first);
                case Resend asked -> resend(asked.from(), asked.next());
                case End _ -> socket.close();
            }
        }
    }

    private void writeFrom(Written first) {
        delivered = first;
        StringBuilder text = new StringBuilder(first.text());
        while (text.length() < WRITE_BYTES && isReady() && parts.element() instanceof Written next) {
            parts.remove();
            delivered = next;
            text.append(next.text());
        }
        bytes -= text.length();
        write(text.toString());
    }

    private void resend(int from, int next) {
        resending = true;
        nextResent = from;
        session.messages(from, next, this::resendPage)
                .andThen(complete -> {
                    if (complete.succeeded() && !complete.result()) {
                        session.reportDeletedMessages();
                    }
                })
                .compose(sent -> write(fillGapTo(next)))
                .onFailure(failure -> socket.close())
                .onSuccess(sent -> {
                    resending = false;
                    bytes -= RESEND_BYTES;
                    drain();
                });
    }

    private Future<Void> resendPage(List<String> messages) {
        StringBuilder text = new StringBuilder();
        for (String message : messages) {
            int number = FixFrames.numberOf(message);
            text.append(fillGapTo(number)).append(frames.duplicate(message, clock.millis()));
            nextResent = number + 1;
        }
        return write(text.toString());
    }

    private String fillGapTo(int next) {
        return nextResent < next ? frames.gapFill(nextResent, next, clock.millis()) : "";
    }

    private Future<Void> write(String text) {
        return socket.write(Buffer.buffer(text.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
