package dev.bourse.bench.gateway;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking connection of a client. It is as cheap as possible, because it shares the machine with the measured
 * server. Used by one thread.
 */
abstract class Connection implements AutoCloseable {
    private static final int BYTES = 1 << 16;

    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(BYTES);
    private final ByteBuffer out = ByteBuffer.allocate(BYTES);
    private @Nullable SelectionKey key;

    /** Receives the answers of a connection. */
    interface AnswerListener {
        /**
         * Called for each answer.
         *
         * @param dueNanos time at which the request was due
         * @param status HTTP status
         */
        void onAnswer(long dueNanos, int status);
    }

    /** Connects to the server. Blocks until the connection is open. */
    Connection(int port) throws IOException {
        channel = SocketChannel.open();
        channel.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
        channel.socket().setTcpNoDelay(true);
        channel.configureBlocking(false);
    }

    /** Registers the connection with a selector. */
    void register(Selector selector) throws IOException {
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /** Returns whether the connection can send another request now. */
    abstract boolean hasRoom();

    /** Encodes the next request. */
    abstract void encode(ByteBuffer into, long dueNanos);

    /** Decodes one answer and passes it to the listener. Returns false if no complete answer has arrived. */
    abstract boolean decode(ByteBuffer from, AnswerListener listener) throws IOException;

    /** Number of requests without an answer. */
    abstract int inFlight();

    /** Sends a request. Call it only if {@link #hasRoom} is true. */
    void send(long dueNanos) throws IOException {
        encode(out, dueNanos);
        flush();
    }

    /**
     * Sends waiting bytes and reads the answers that have arrived.
     *
     * @return number of answers
     */
    int poll(AnswerListener listener) throws IOException {
        sendQueued();
        int read = channel.read(in);
        if (read < 0) {
            throw new EOFException("the server closed a connection");
        }
        in.flip();
        int count = 0;
        while (in.hasRemaining() && decode(in, listener)) {
            count++;
        }
        in.compact();
        return count;
    }

    /** Encodes a request for {@link #sendQueued}. */
    void queue(long dueNanos) {
        encode(out, dueNanos);
    }

    void sendQueued() throws IOException {
        if (out.position() > 0) {
            flush();
        }
    }

    /** Sends bytes without encoding. */
    void write(byte[] bytes) throws IOException {
        out.put(bytes);
        flush();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    private void flush() throws IOException {
        out.flip();
        channel.write(out);
        out.compact();
        SelectionKey registered = key;
        if (registered != null) {
            registered.interestOps(
                    out.position() > 0 ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        }
    }

    /** Returns the index of a pattern between two indexes of an array, or -1. */
    static int find(byte[] bytes, int from, int to, byte[] pattern) {
        for (int at = from; at <= to - pattern.length; at++) {
            int same = 0;
            while (same < pattern.length && bytes[at + same] == pattern[same]) {
                same++;
            }
            if (same == pattern.length) {
                return at;
            }
        }
        return -1;
    }

    /** Parses the whole number at an index. */
    static int number(byte[] bytes, int from) {
        int at = from;
        int value = 0;
        while (bytes[at] >= '0' && bytes[at] <= '9') {
            value = value * 10 + bytes[at++] - '0';
        }
        return value;
    }
}
