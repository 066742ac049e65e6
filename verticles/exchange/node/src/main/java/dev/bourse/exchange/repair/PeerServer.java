package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the other nodes. They can ask for this node's {@link NodeReport}, and for a part of a recording that the
 * report lists. Nothing that they send changes a file. Only verified frames are sent, so damage does not spread. Each
 * connection has a thread. Thread-safe.
 */
final class PeerServer implements AutoCloseable {
    static final byte REPORT = 1;
    static final byte READ = 2;

    private static final Logger LOG = LoggerFactory.getLogger(PeerServer.class);
    private static final int MAX_CONNECTIONS = 32;
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long MAX_HOLD_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Member self;
    private final NodeFolder folder;
    private final Served served;
    private final ServerSocket server = new ServerSocket();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final AtomicLong refused = new AtomicLong();
    private int reader = -1;
    private long readSince;
    private long readAt;

    /** The node that is served. */
    interface Served {
        /** @throws IOException if the node cannot tell at the moment */
        NodeReport report() throws IOException;

        /** Receives a position at which a recording could not be read. */
        void suspect(long recording, long position);
    }

    PeerServer(Member self, Served served) throws IOException {
        this.self = self;
        this.served = served;
        folder = new NodeFolder(self.directory());
        try {
            server.setReuseAddress(true);
            server.bind(PeerLink.address(self, self.node()));
        } catch (IOException taken) {
            server.close();
            throw taken;
        }
    }

    void start() {
        Thread.ofPlatform().daemon().name("bourse-repair-server").start(this::accept);
    }

    /** Returns how many connections were rejected because they lacked the secret of a node. */
    long refused() {
        return refused.get();
    }

    /**
     * Returns whether another node is copying from this one, or catching up after that. This lasts an hour at most, so
     * that a node that never finishes cannot fill the disk.
     */
    synchronized boolean isRead() {
        return reader >= 0 && System.nanoTime() - readAt < HOLD_NANOS && readAt - readSince < MAX_HOLD_NANOS;
    }

    /** Closes all connections, because the information that they have about the files is about to become outdated. */
    void disconnect() {
        connections.forEach(CloseHelper::quietClose);
    }

    @Override
    public void close() {
        CloseHelper.quietClose(server);
        disconnect();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                if (connections.size() >= MAX_CONNECTIONS) {
                    socket.close();
                } else {
                    connections.add(socket);
                    Thread.ofPlatform().daemon().name("bourse-repair-link").start(() -> serve(socket));
                }
            } catch (IOException failed) {
                LOG.debug("node {} cannot accept a connection", self.node(), failed);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            PeerLink link = PeerLink.accept(self, socket);
            if (!link.isTrusted()) {
                refused.incrementAndGet();
                return;
            }
            Inventory told = null;
            while (true) {
                ByteBuffer request = ByteBuffer.wrap(link.receive());
                if (request.get() == REPORT) {
                    hold(link.peer(), false);
                    NodeReport report = served.report();
                    told = report.inventory();
                    link.send(report.encode());
                } else if (told != null) {
                    send(link, told.recording(request.getLong()).orElseThrow(), request.getLong(), request.getLong());
                } else {
                    return;
                }
            }
        } catch (IOException | RuntimeException ended) {
            LOG.trace("a connection to node {} was closed", self.node(), ended);
        } finally {
            connections.remove(socket);
        }
    }

    /** Sends frames, and then an empty message. It comes early if the next frame is damaged. */
    private void send(PeerLink link, CatalogEntry recording, long from, long to) throws IOException {
        Frames frames = new Frames(folder, recording, from);
        try {
            while (from >= recording.start() && frames.position() < Math.min(to, recording.stop())) {
                hold(link.peer(), true);
                ByteBuffer chunk = frames.read(Math.min(to, recording.stop()));
                link.send(Arrays.copyOf(chunk.array(), chunk.limit()));
            }
        } catch (Damage damage) {
            served.suspect(damage.recording(), damage.position());
        }
        link.send(new byte[0]);
    }

    /** A node that has fetched a copy keeps asking for reports until it has caught up. */
    private synchronized void hold(int node, boolean reads) {
        long now = System.nanoTime();
        boolean held = reader >= 0 && now - readAt < HOLD_NANOS;
        if (reads || (held && reader == node)) {
            readSince = held ? readSince : now;
            readAt = now;
            reader = node;
        }
    }
}
