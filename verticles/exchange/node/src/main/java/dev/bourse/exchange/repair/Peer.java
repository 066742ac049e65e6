package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The asking side of a connection to another node. Not thread-safe. Methods block. */
final class Peer implements AutoCloseable {
    private final PeerLink link;

    /** Receives verified frames. */
    @FunctionalInterface
    interface FrameWriter {
        void write(long position, byte[] frames) throws IOException;
    }

    Peer(PeerLink link) {
        this.link = link;
    }

    static Peer connect(Member self, int node) throws IOException {
        return new Peer(PeerLink.connect(self, node));
    }

    NodeReport report() throws IOException {
        link.send(new byte[] {PeerServer.REPORT});
        return NodeReport.decode(link.peer(), link.receive());
    }

    /**
     * Reads a part of a recording that the last report has listed.
     *
     * @param folder the own directory, for messages
     * @return the position after the last frame. It is before {@code to} if the other node's file is damaged there
     */
    long read(NodeFolder folder, CatalogEntry recording, long from, long to, FrameWriter writer) throws IOException {
        link.send(ByteBuffer.allocate(1 + 3 * Long.BYTES)
                .put(PeerServer.READ)
                .putLong(recording.id())
                .putLong(from)
                .putLong(to)
                .array());
        Frames frames = new Frames(folder, recording, from);
        for (byte[] chunk = link.receive(); chunk.length > 0; chunk = link.receive()) {
            long position = frames.position();
            if (frames.accept(chunk, chunk.length) != chunk.length || frames.position() > to) {
                throw new IOException("node " + link.peer() + " sent an invalid frame after position " + position);
            }
            writer.write(position, chunk);
        }
        return frames.position();
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
