package dev.bourse.fix.session;

import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.fix.store.SessionTables;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * What a session sends, in order. Messages wait until the journal has them, and then take one write. Later ones wait
 * while old ones are sent again. Runs on the gateway's context.
 */
final class SessionOutbox {
    /** A waiting ResendRequest counts as this many bytes. */
    private static final int RESEND_BYTES = 1 << 16;

    private final NetSocket socket;
    private final SessionTables tables;
    private final FixFrames frames;
    private final Clock clock;
    private final ArrayDeque<Part> parts = new ArrayDeque<>();
    private Buffer open = Buffer.buffer();
    /** Parts at the head of the queue that the journal has, and those that it has after the current commit. */
    private int stored;

    private int sealed;

    private SessionPosition position;
    private long bytes;
    private boolean resending;
    private int nextResent;

    private sealed interface Part {}

    private record Written(Buffer text) implements Part {}

    private record Resend(int from, int next) implements Part {}

    private record End() implements Part {}

    SessionOutbox(NetSocket socket, SessionTables tables, FixFrames frames, SessionPosition position, Clock clock) {
        this.socket = socket;
        this.tables = tables;
        this.frames = frames;
        this.position = position;
        this.clock = clock;
        socket.drainHandler(drained -> drain());
    }

    /** The bytes that wait. */
    long bytes() {
        return bytes;
    }

    /** The last stored position, if the socket has all its messages. */
    Optional<SessionPosition> delivered() {
        return stored == 0 && !resending ? Optional.of(position) : Optional.empty();
    }

    void add(String message) {
        open.appendBytes(message.getBytes(StandardCharsets.ISO_8859_1));
        bytes += message.length();
    }

    void addResend(int from, int next) {
        closePart();
        parts.add(new Resend(from, next));
        bytes += RESEND_BYTES;
    }

    void addEnd() {
        closePart();
        parts.add(new End());
    }

    /** The next commit has everything so far. */
    void seal() {
        closePart();
        sealed = parts.size();
    }

    void onStored(SessionPosition reached) {
        position = reached;
        stored = sealed;
        drain();
    }

    /** Sends without the journal. */
    void sendAtOnce() {
        seal();
        onStored(position);
    }

    private void closePart() {
        if (open.length() > 0) {
            parts.add(new Written(open));
            open = Buffer.buffer();
        }
    }

    private void drain() {
        while (stored > 0 && !resending && !socket.writeQueueFull()) {
            stored--;
            sealed--;
            switch (parts.remove()) {
                case Written(Buffer text) -> {
                    bytes -= text.length();
                    socket.write(text);
                }
                case Resend(int from, int next) -> resend(from, next);
                case End() -> socket.close();
            }
        }
    }

    private void resend(int from, int next) {
        resending = true;
        nextResent = from;
        tables.messages(position, from, next, this::resendPage)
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
