package dev.bourse.web.bridge;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * A plain WebSocket. A frame is copied once, with the header of RFC 6455, into the buffer that the kernel reads. The
 * way through Vert.x would make it a string, two buffers and a future.
 */
final class WebSocketTransport implements Transport {
    private static final int FINAL_TEXT = 0x81;
    private static final int LENGTH_IN_16_BITS = 126;
    private static final int LENGTH_IN_64_BITS = 127;
    private static final int LONGEST_HEADER = 10;

    private final ServerWebSocket socket;
    private final Channel channel;
    private final ChannelHandlerContext behindEncoder;

    WebSocketTransport(ServerWebSocket socket, HttpConnection connection) {
        this.socket = socket;
        this.channel = ((ConnectionBase) connection).channel();
        // Writes also bypass the idle timer, which would handle each one. The browser's acknowledgements reset it.
        this.behindEncoder = channel.pipeline().context(IdleStateHandler.class);
    }

    @Override
    public long pending() {
        ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
        return waiting == null ? 0 : waiting.totalPendingWriteBytes();
    }

    @Override
    public void write(String text) {
        socket.writeTextMessage(text);
    }

    @Override
    public void write(byte[] envelope, byte[] body, int length) {
        int size = envelope.length + length + 1;
        ByteBuf frame = channel.alloc().directBuffer(LONGEST_HEADER + size).writeByte(FINAL_TEXT);
        if (size < LENGTH_IN_16_BITS) {
            frame.writeByte(size);
        } else if (size <= 0xffff) {
            frame.writeByte(LENGTH_IN_16_BITS).writeShort(size);
        } else {
            frame.writeByte(LENGTH_IN_64_BITS).writeLong(size);
        }
        frame.writeBytes(envelope).writeBytes(body, 0, length).writeByte('}');
        // A failure reaches the socket's exception handler.
        var _ = behindEncoder.writeAndFlush(frame, channel.voidPromise());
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
