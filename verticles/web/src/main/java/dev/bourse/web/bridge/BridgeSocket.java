package dev.bourse.web.bridge;

import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.time.Clock;
import dev.bourse.web.view.FrameSink;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The socket of one browser, with its limits. Used on the clients' context. */
final class BridgeSocket implements FrameSink {
    /** The socket accepts no frame while more bytes are pending. */
    private static final int FULL = 64 * 1024;

    /** The socket is closed if more bytes are pending. */
    private static final int MAX_PENDING = 512 * 1024;

    private final Transport transport;
    private final TokenBucket messages;
    private final WebMetrics metrics;
    private final Clock clock;
    private boolean closed;
    private String address = "";
    private byte[] envelope = {};

    /** @param messagesPerSecond limit for the browser, with bursts of twice as many */
    BridgeSocket(Transport transport, int messagesPerSecond, WebMetrics metrics, Clock clock) {
        this.transport = transport;
        this.messages = new TokenBucket(messagesPerSecond, 2.0 * messagesPerSecond, clock.monotonicNanos());
        this.metrics = metrics;
        this.clock = clock;
    }

    /** Whether a message of the browser may be handled. The socket is closed if there are too many. */
    boolean admitsMessage() {
        if (!closed && messages.take(clock.monotonicNanos()) != 0) {
            metrics.overLimit.increment();
            close();
        }
        return !closed;
    }

    /** The address of the frames, empty until the browser has registered it. */
    String address() {
        return address;
    }

    void register(String frames) {
        address = frames;
        envelope = ("{\"type\":\"rec\",\"address\":\"" + frames + "\",\"body\":").getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public boolean hasRoom() {
        return !closed && transport.pending() < FULL;
    }

    @Override
    public void frame(byte[] json, int length, long ingestedNanos) {
        transport.write(envelope, json, length);
        metrics.frames.increment();
        metrics.frameBytes.add(envelope.length + length + 1L);
        if (ingestedNanos > 0) {
            metrics.written(clock, ingestedNanos);
        }
    }

    @Override
    public void delayed() {
        metrics.delayed.increment();
    }

    /** Writes an answer. If too many bytes are pending, the socket is closed instead. */
    void answer(String text) {
        if (transport.pending() > MAX_PENDING) {
            metrics.neverRead.increment();
            close();
        } else {
            metrics.answerBytes.add(text.length());
            transport.write(text);
        }
    }

    @Override
    public void close(Reason reason) {
        Counter cut = switch (reason) {
            case NEVER_VIEWED -> metrics.neverViewed;
            case NEVER_ACKNOWLEDGED -> metrics.neverAcknowledged;
            case TOO_MANY_SORTS -> metrics.overLimit;
        };
        cut.increment();
        close();
    }

    void close() {
        if (!closed) {
            closed = true;
            transport.close();
        }
    }

    void closedByPeer() {
        closed = true;
    }

    static String received(String address, JsonObject body) {
        return new JsonObject()
                .put("type", "rec")
                .put("address", address)
                .put("body", body)
                .encode();
    }

    static String failed(@Nullable String replyAddress, int code, String message) {
        JsonObject error = new JsonObject().put("type", "err");
        if (replyAddress == null) {
            return error.put("body", message).encode();
        }
        return error.put("address", replyAddress)
                .put("failureCode", code)
                .put("failureType", "RECIPIENT_FAILURE")
                .put("message", message)
                .encode();
    }
}
