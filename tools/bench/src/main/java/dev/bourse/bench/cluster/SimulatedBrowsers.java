package dev.bourse.bench.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Thousands of WebSockets that behave like the page, on one thread. They share the machine with the server, so they use
 * no library and look into only some of their frames.
 */
final class SimulatedBrowsers implements AutoCloseable {
    private static final String HANDSHAKE = """
        GET /eventbus/websocket HTTP/1.1\r
        Host: 127.0.0.1\r
        Upgrade: websocket\r
        Connection: Upgrade\r
        Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
        Sec-WebSocket-Version: 13\r
        \r
        """;
    private static final String ROWS = "\"rows\":[";
    private static final int ACKNOWLEDGE_EVERY = 10;
    /** Shares no divisor with the number of frames per second, so that all moments of a second are sampled. */
    private static final int SAMPLE_EVERY = 13;

    private static final int MAX_HANDSHAKES = 250;
    private static final int LENGTH_IN_16_BITS = 126;
    private static final int LENGTH_IN_64_BITS = 127;
    private static final byte[] NOTHING = {};

    private final InetSocketAddress server;
    private final Selector selector = Selector.open();
    private final ByteBuffer input = ByteBuffer.allocateDirect(1 << 20);
    private final Histogram ages = new Histogram(3);
    private int handshakes;
    private long frames;
    private long bytes;

    /** @param ages milliseconds from the time of a frame's newest row to its arrival */
    record Received(long frames, long bytes, Histogram ages) {}

    SimulatedBrowsers(int port) throws IOException {
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Adds a browser that sends a view and acknowledges frames. */
    void open(JsonObject view) throws IOException {
        String client = UUID.randomUUID().toString();
        String request = "{\"type\":\"send\",\"address\":\"bourse.view\",\"body\":";
        connect(
                List.of(
                        register("frames." + client),
                        request + view.put("op", "view").put("client", client) + "}"),
                request + "{\"op\":\"acknowledge\",\"client\":\"" + client + "\",\"sequence\":");
    }

    /** Adds a browser that only receives the messages at an address. */
    void listen(String address) throws IOException {
        connect(List.of(register(address)), "");
    }

    /** Receives frames for some time. Fails if the server closes a connection. */
    Received run(int seconds) throws IOException {
        frames = 0;
        bytes = 0;
        ages.reset();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - end < 0) {
            poll();
        }
        return new Received(frames, bytes, ages.copy());
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }

    private static String register(String address) {
        return JsonObject.of("type", "register", "address", address).encode();
    }

    private void connect(List<String> greeting, String acknowledgement) throws IOException {
        SocketChannel channel = SocketChannel.open(server).setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.write(ISO_8859_1.encode(HANDSHAKE));
        channel.configureBlocking(false)
                .register(selector, SelectionKey.OP_READ, new Tab(channel, greeting, acknowledgement));
        handshakes++;
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (handshakes >= MAX_HANDSHAKES) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("none of " + handshakes + " handshakes has ended within 1 min");
            }
            poll();
        }
    }

    /** Never waits in the selector: on loopback, the server would pay for waking this thread with each frame. */
    private void poll() throws IOException {
        if (selector.selectNow() < 100) {
            Pause.millis(1);
        }
        for (SelectionKey key : selector.selectedKeys()) {
            ((Tab) key.attachment()).read();
        }
        selector.selectedKeys().clear();
    }

    private String text(int from, int length) {
        byte[] text = new byte[length];
        input.get(from, text);
        return new String(text, ISO_8859_1);
    }

    /** The time is the second number of a row. */
    private void recordAge(String frame) {
        int rows = frame.indexOf(ROWS);
        if (rows < 0) {
            return;
        }
        long newest = 0;
        int end = frame.indexOf("]]", rows);
        for (int row = rows + ROWS.length(); row >= 0 && row < end; row = frame.indexOf('[', row + 1)) {
            int time = frame.indexOf(',', row) + 1;
            newest = Math.max(newest, Long.parseLong(frame, time, frame.indexOf(',', time), 10));
        }
        ages.recordValue(Math.max(0, Clock.SYSTEM.millis() - newest));
    }

    private final class Tab {
        private final SocketChannel channel;
        private final List<String> greeting;
        private final String acknowledgement;
        private byte[] incomplete = NOTHING;
        private boolean upgraded;
        private long sequence;

        Tab(SocketChannel channel, List<String> greeting, String acknowledgement) {
            this.channel = channel;
            this.greeting = greeting;
            this.acknowledgement = acknowledgement;
        }

        void read() throws IOException {
            if (channel.read(input.clear().put(incomplete)) < 0) {
                throw new EOFException("the server closed a connection after frame " + sequence);
            }
            input.flip();
            boolean more = upgraded || upgrade();
            while (more) {
                more = input.remaining() > 2 + Long.BYTES && frame();
            }
            incomplete = input.hasRemaining() ? new byte[input.remaining()] : NOTHING;
            input.get(incomplete);
        }

        private boolean upgrade() throws IOException {
            String answer = text(0, input.limit());
            if (!answer.contains("\r\n\r\n")) {
                return false;
            }
            if (!answer.startsWith("HTTP/1.1 101")) {
                throw new IOException("the server rejected a WebSocket: " + answer);
            }
            input.position(input.limit());
            upgraded = true;
            handshakes--;
            for (String message : greeting) {
                send(message);
            }
            return true;
        }

        /** Returns false if the next frame is not complete. */
        private boolean frame() throws IOException {
            int shortLength = input.mark().getShort() & 0x7f;
            int length = switch (shortLength) {
                case LENGTH_IN_16_BITS -> input.getChar();
                case LENGTH_IN_64_BITS -> Math.toIntExact(input.getLong());
                default -> shortLength;
            };
            if (input.remaining() < length) {
                input.reset();
                return false;
            }
            bytes += length;
            if (++frames % SAMPLE_EVERY == 0) {
                recordAge(text(input.position(), length));
            }
            input.position(input.position() + length);
            if (++sequence % ACKNOWLEDGE_EVERY == 0 && !acknowledgement.isEmpty()) {
                send(acknowledgement + sequence + "}}");
            }
            return true;
        }

        /** Sends a final text frame with a mask of zeros. */
        private void send(String text) throws IOException {
            ByteBuffer frame = ByteBuffer.allocate(8 + text.length());
            frame.putShort((short) (0x8180 | Math.min(text.length(), LENGTH_IN_16_BITS)));
            if (text.length() >= LENGTH_IN_16_BITS) {
                frame.putShort((short) text.length());
            }
            channel.write(frame.putInt(0).put(text.getBytes(ISO_8859_1)).flip());
            if (frame.hasRemaining()) {
                throw new IOException("the server does not read");
            }
        }
    }
}
