package dev.bourse.cli;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Forwards TCP connections to a server on loopback. It can stop to forward without closing them, like a broken cable.
 */
final class NetworkProxy implements AutoCloseable {
    private final NetServer server;
    private final NetClient client;
    private final Set<NetSocket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    private NetworkProxy(Vertx vertx, int target) {
        this.server = vertx.createNetServer();
        this.client = vertx.createNetClient();
        server.connectHandler(inbound -> {
            inbound.pause();
            if (cut) {
                return;
            }
            client.connect(target, "127.0.0.1")
                    .onComplete(outbound -> join(inbound, outbound), failure -> inbound.close());
        });
    }

    /** Listens on a free port. */
    static NetworkProxy to(Vertx vertx, int target) {
        NetworkProxy proxy = new NetworkProxy(vertx, target);
        proxy.server.listen(0, "127.0.0.1").await();
        return proxy;
    }

    int port() {
        return server.actualPort();
    }

    /** Stops to forward, on existing and on new connections. */
    void cut() {
        cut = true;
        sockets.forEach(NetSocket::pause);
    }

    /** Forwards new connections. The earlier ones stay silent. */
    void restore() {
        cut = false;
    }

    @Override
    public void close() {
        server.close().await();
        client.close().await();
    }

    private void join(NetSocket inbound, NetSocket outbound) {
        forward(inbound, outbound);
        forward(outbound, inbound);
        inbound.resume();
    }

    private void forward(NetSocket from, NetSocket to) {
        sockets.add(from);
        from.handler(to::write);
        from.closeHandler(closed -> {
            sockets.remove(from);
            to.close();
        });
    }
}
