package dev.bourse.bench.gateway;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sends calls over a WebSocket. Up to 32 calls are in flight, and the answers can arrive in any order. */
final class SocketConnection extends Connection {
    /** Calls in flight. This is half of what the gateway allows. */
    private static final int WINDOW = 32;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final byte[] END_OF_HEAD = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ID = "\"id\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] STATUS = "\"status\":".getBytes(StandardCharsets.US_ASCII);
    private static final String UPGRADE = String.join(
            "\r\n",
            "GET /v1/stream HTTP/1.1",
            "Host: 127.0.0.1",
            "Upgrade: websocket",
            "Connection: Upgrade",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
            "",
            "");
    private static final int TEXT = 0x81;
    private static final int CLOSE = 0x88;
    private static final int MASKED = 0x80;
    private static final int LONG = 126;

    private final OrderRequests requests;
    private final long[] dueNanos = new long[WINDOW];
    private final int[] free = new int[WINDOW];
    private int room = WINDOW;
    private boolean upgraded;

    /** Connects, upgrades to a WebSocket and logs in. */
    SocketConnection(int port, OrderRequests requests) throws IOException {
        super(port);
        this.requests = requests;
        for (int i = 0; i < WINDOW; i++) {
            free[i] = i;
        }
        write(UPGRADE.getBytes(StandardCharsets.US_ASCII));
        await(() -> upgraded);
        // The login uses a slot like a call. Its answer frees the slot.
        room--;
        ByteBuffer login = ByteBuffer.allocate(2_048);
        frame(login, requests.login(free[room]));
        login.flip();
        byte[] bytes = new byte[login.remaining()];
        login.get(bytes);
        write(bytes);
        await(() -> room == WINDOW);
    }

    @Override
    boolean hasRoom() {
        return room > 0;
    }

    @Override
    int inFlight() {
        return WINDOW - room;
    }

    @Override
    void encode(ByteBuffer into, long due) {
        int id = free[--room];
        dueNanos[id] = due;
        frame(into, requests.nextCall(id));
    }

    @Override
    boolean decode(ByteBuffer from, AnswerListener listener) throws IOException {
        byte[] bytes = from.array();
        if (!upgraded) {
            int head = find(bytes, from.position(), from.limit(), END_OF_HEAD);
            if (head < 0) {
                return false;
            }
            upgraded = true;
            from.position(head + END_OF_HEAD.length);
            return true;
        }
        int start = from.position();
        if (from.remaining() < 4) {
            return false;
        }
        int length = bytes[start + 1] & 0x7F;
        int begin = start + 2;
        if (length == LONG) {
            length = ((bytes[start + 2] & 0xFF) << 8) + (bytes[start + 3] & 0xFF);
            begin = start + 4;
        }
        if (begin + length > from.limit()) {
            return false;
        }
        if ((bytes[start] & 0xFF) == CLOSE) {
            throw new EOFException("the server closed a WebSocket: "
                    + new String(bytes, begin + 2, Math.max(0, length - 2), StandardCharsets.UTF_8));
        }
        from.position(begin + length);
        if ((bytes[start] & 0xFF) == TEXT) {
            answered(bytes, begin, begin + length, listener);
        }
        return true;
    }

    private void answered(byte[] bytes, int begin, int end, AnswerListener listener) {
        int id = find(bytes, begin, end, ID);
        int status = find(bytes, begin, end, STATUS);
        if (id < 0 || status < 0) {
            return;
        }
        int slot = number(bytes, id + ID.length);
        free[room++] = slot;
        listener.onAnswer(dueNanos[slot], number(bytes, status + STATUS.length));
    }

    /** Writes a text frame. Frames of a client are masked, here with zeros. */
    private static void frame(ByteBuffer into, byte[] text) {
        into.put((byte) TEXT);
        if (text.length < LONG) {
            into.put((byte) (MASKED | text.length));
        } else {
            into.put((byte) (MASKED | LONG)).putShort((short) text.length);
        }
        into.putInt(0).put(text);
    }

    private void await(BooleanSupplier done) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (!done.getAsBoolean()) {
            poll((due, status) -> {
                if (status >= 400) {
                    throw new IllegalStateException("the login of a WebSocket failed with status " + status);
                }
            });
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("no answer within 30 s");
            }
            Thread.onSpinWait();
        }
    }
}
