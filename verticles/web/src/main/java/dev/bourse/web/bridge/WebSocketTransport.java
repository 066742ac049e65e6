package dev.bourse.web.bridge;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * A plain WebSocket. A frame goes straight to the kernel, with the header of RFC 6455. Netty gets only the bytes that
 * have to wait. With thousands of sockets, the objects of Vert.x and Netty are not in the processor's cache.
 */
final class WebSocketTransport implements Transport {
    private static final byte FINAL_TEXT = (byte) 0x81;
    private static final byte LENGTH_IN_16_BITS = 126;
    private static final byte LENGTH_IN_64_BITS = 127;
    private static final int LONGEST_HEADER = 10;

    private final ServerWebSocket socket;
    private final SocketChannel kernel;
    private final ChannelOutboundBuffer waiting;
    private final ByteBuffer scratch;
    private final ChannelHandlerContext behindEncoder;

    /** @param scratch a direct buffer that all sockets of this thread share */
    WebSocketTransport(ServerWebSocket socket, HttpConnection connection, ByteBuffer scratch) {
        Channel channel = ((ConnectionBase) connection).channel();
        this.socket = socket;
        this.kernel = (SocketChannel) ((AbstractNioChannel) channel).unsafe().ch();
        this.waiting = channel.unsafe().outboundBuffer();
        this.scratch = scratch;
        // Also behind the timer for idle connections, which listens to each write. Acknowledgements reset it.
        this.behindEncoder = channel.pipeline().context(IdleStateHandler.class);
    }

    @Override
    public long pending() {
        return waiting.totalPendingWriteBytes();
    }

    @Override
    public void write(String text) {
        socket.writeTextMessage(text);
    }

    @Override
    public void write(byte[] envelope, byte[] body, int length) {
        int size = envelope.length + length + 1;
        ByteBuffer frame =
                header(size).put(envelope).put(body, 0, length).put((byte) '}').flip();
        try {
            if (pending() == 0) {
                kernel.write(frame);
            }
            if (frame.hasRemaining()) {
                // A failure reaches the socket's exception handler.
                var _ = behindEncoder.writeAndFlush(Unpooled.copiedBuffer(frame), behindEncoder.voidPromise());
            }
        } catch (IOException broken) {
            var _ = behindEncoder.close();
        }
    }

    /** Returns a buffer with the header, and with room for the payload. */
    private ByteBuffer header(int size) {
        int room = LONGEST_HEADER + size;
        ByteBuffer frame = room <= scratch.capacity() ? scratch.clear() : ByteBuffer.allocate(room);
        frame.put(FINAL_TEXT);
        if (size < LENGTH_IN_16_BITS) {
            return frame.put((byte) size);
        }
        return size <= 0xffff
                ? frame.put(LENGTH_IN_16_BITS).putShort((short) size)
                : frame.put(LENGTH_IN_64_BITS).putLong(size);
    }

    @Override
    public void close() {
        if (pending() == 0) {
            socket.close();
        } else {
            // The closing handshake would wait behind bytes that the browser does not read.
            var _ = behindEncoder.close();
        }
    }
}
