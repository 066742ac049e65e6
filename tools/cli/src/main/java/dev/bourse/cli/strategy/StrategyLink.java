package dev.bourse.cli.strategy;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The socket to a strategy, which carries lines. Calls block, and come from one thread. */
public final class StrategyLink implements AutoCloseable {
    private static final int LONGEST_LINE = 64 << 20;

    private final SocketChannel socket;
    private final ByteBuffer received = ByteBuffer.allocateDirect(1 << 16).flip();
    private final ByteBuffer sent = ByteBuffer.allocateDirect(1 << 16);
    /** Odd while the market waits for the strategy. */
    private final AtomicLong turn = new AtomicLong(1);

    private byte[] line = new byte[1 << 10];

    /** The strategy is gone. It is unchecked, since it ends a run from within a listener of the market. */
    public static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;

        Broken(@Nullable IOException cause) {
            super("the strategy closed its socket", cause);
        }
    }

    StrategyLink(SocketChannel socket) {
        this.socket = socket;
    }

    /** Connects to a Python program that listens. */
    public static StrategyLink to(Path address) throws IOException {
        return new StrategyLink(SocketChannel.open(UnixDomainSocketAddress.of(address)));
    }

    /** Sends a line, given without its line break. It is then the strategy's turn. */
    public void write(String text) {
        turn.lazySet(turn.get() | 1);
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes = encoded.length < sent.capacity() ? sent.clear() : ByteBuffer.allocate(encoded.length + 1);
        bytes.put(encoded).put((byte) '\n').flip();
        try {
            while (bytes.hasRemaining()) {
                socket.write(bytes);
            }
        } catch (IOException closed) {
            throw new Broken(closed);
        }
    }

    /**
     * Waits for the next line.
     *
     * @throws Broken if the strategy has closed the socket
     */
    public String read() {
        int length = 0;
        for (byte next = nextByte(); next != '\n'; next = nextByte()) {
            if (length == LONGEST_LINE) {
                throw new IllegalArgumentException(
                        "the strategy sent more than " + (LONGEST_LINE >> 20) + " MB at once");
            }
            line = length < line.length ? line : Arrays.copyOf(line, 2 * length);
            line[length++] = next;
        }
        return length == 0 ? "" : new String(line, 0, length, StandardCharsets.UTF_8);
    }

    private byte nextByte() {
        if (!received.hasRemaining()) {
            try {
                if (socket.read(received.clear()) < 0) {
                    throw new Broken(null);
                }
            } catch (IOException closed) {
                throw new Broken(closed);
            } finally {
                received.flip();
            }
        }
        return received.get();
    }

    /** The strategy has answered, and the market goes on. */
    void endTurn() {
        turn.lazySet((turn.get() | 1) + 1);
    }

    /** The turn counter. It is odd and stays the same while the strategy works on one answer. Safe for all threads. */
    long turn() {
        return turn.get();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
