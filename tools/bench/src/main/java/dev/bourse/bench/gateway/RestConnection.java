package dev.bourse.bench.gateway;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Sends HTTP/1.1 requests one after another on a persistent connection. */
final class RestConnection extends Connection {
    private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LENGTH = "\r\ncontent-length: ".getBytes(StandardCharsets.US_ASCII);
    private static final int STATUS = "HTTP/1.1 ".length();

    private final OrderRequests requests;
    private long dueNanos;
    private boolean inFlight;

    RestConnection(int port, OrderRequests requests) throws IOException {
        super(port);
        this.requests = requests;
    }

    @Override
    boolean hasRoom() {
        return !inFlight;
    }

    @Override
    int inFlight() {
        return inFlight ? 1 : 0;
    }

    @Override
    void encode(ByteBuffer into, long due) {
        requests.next(into);
        dueNanos = due;
        inFlight = true;
    }

    @Override
    boolean decode(ByteBuffer from, AnswerListener listener) {
        byte[] bytes = from.array();
        int head = find(bytes, from.position(), from.limit(), END_OF_HEAD);
        if (head < 0) {
            return false;
        }
        int length = find(bytes, from.position(), head, LENGTH);
        int end = head + END_OF_HEAD.length + (length < 0 ? 0 : number(bytes, length + LENGTH.length));
        if (end > from.limit()) {
            return false;
        }
        int status = number(bytes, from.position() + STATUS);
        from.position(end);
        inFlight = false;
        listener.onAnswer(dueNanos, status);
        return true;
    }
}
