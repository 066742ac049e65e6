package dev.bourse.platform.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;

/**
 * Disconnects a WebSocket client that sends pings and reads nothing. Vert.x answers each ping without back-pressure, so
 * the pongs would fill the memory.
 */
final class PingLimit extends ChannelInboundHandlerAdapter {
    private static final int MAX_UNREAD_PONGS = 100;

    private int unread;

    private PingLimit() {}

    /** Protects a new connection, which may become a WebSocket later. */
    static void addTo(HttpConnection connection) {
        if (connection instanceof ConnectionBase base) {
            base.channel().pipeline().addBefore(base.channelHandlerContext().name(), null, new PingLimit());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof PingWebSocketFrame ping) {
            unread = context.channel().isWritable() ? 0 : unread + 1;
            if (unread > MAX_UNREAD_PONGS) {
                ping.release();
                var _ = context.close();
                return;
            }
        }
        context.fireChannelRead(message);
    }
}
