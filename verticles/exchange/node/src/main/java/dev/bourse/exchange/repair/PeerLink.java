package dev.bourse.exchange.repair;

import dev.bourse.exchange.access.ProcessRole;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.Set;
import javax.crypto.Mac;

/**
 * A TCP connection between two nodes. It does not use Aeron, so that it works before a node's other components can
 * start.
 *
 * <p>Each side sends a greeting with a random number, and then signs both greetings with each of its three secrets. So
 * both learn which secrets differ, and no secret is sent. Messages flow only if both have the same secret of a node.
 * Each message is signed together with the greetings, its direction and its number, so it cannot be changed, repeated
 * or used in another connection. Not thread-safe, except for {@link #close}. Methods block.
 */
final class PeerLink implements AutoCloseable {
    private static final int MAGIC = 0x42525052;
    private static final int PROTOCOL = 1;
    private static final int NONCE = 32;
    private static final int GREETING = 4 * Integer.BYTES + NONCE;
    private static final int SIGNATURE = 32;
    private static final int MAX_MESSAGE = 64 << 20;
    private static final int CONNECT_MILLIS = 2_000;
    private static final int GREETING_MILLIS = 3_000;
    private static final int MESSAGE_MILLIS = 15_000;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final Mac mac;
    private final boolean client;
    private final byte[] greetings;
    private final int peer;
    private final Set<ProcessRole> otherSecrets = EnumSet.noneOf(ProcessRole.class);
    private long sent;
    private long received;

    private PeerLink(Member self, Socket socket, boolean client) throws IOException {
        this.socket = socket;
        this.client = client;
        socket.setSoTimeout(GREETING_MILLIS);
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        byte[] own = greeting(self);
        out.write(own);
        out.flush();
        ByteBuffer other = ByteBuffer.wrap(read(GREETING));
        if (other.getInt() != MAGIC || other.getInt() != PROTOCOL || other.getInt() != self.members()) {
            throw new IOException("it is not a node of an exchange with " + self.members() + " members");
        }
        peer = other.getInt();
        greetings = ByteBuffer.allocate(2 * GREETING)
                .put(client ? own : other.array())
                .put(client ? other.array() : own)
                .array();
        for (ProcessRole role : ProcessRole.values()) {
            out.write(sign(self.keys().betweenNodes(role), client, -1, new byte[0]));
        }
        out.flush();
        for (ProcessRole role : ProcessRole.values()) {
            if (!MessageDigest.isEqual(
                    read(SIGNATURE), sign(self.keys().betweenNodes(role), !client, -1, new byte[0]))) {
                otherSecrets.add(role);
            }
        }
        mac = self.keys().betweenNodes(ProcessRole.NODE);
        socket.setSoTimeout(MESSAGE_MILLIS);
    }

    /** Connects to another node. */
    static PeerLink connect(Member self, int node) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(address(self, node), CONNECT_MILLIS);
            PeerLink link = new PeerLink(self, socket, true);
            if (link.peer != node) {
                throw new IOException("its address is in use by node " + link.peer);
            }
            return link;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /** Performs the handshake with a node that has connected. */
    static PeerLink accept(Member self, Socket socket) throws IOException {
        return new PeerLink(self, socket, false);
    }

    static InetSocketAddress address(Member self, int node) {
        return new InetSocketAddress(
                self.ports().hosts().get(node), self.ports().repairPort(node));
    }

    int peer() {
        return peer;
    }

    /** Returns the roles for which the other side has another secret. */
    Set<ProcessRole> otherSecrets() {
        return otherSecrets;
    }

    boolean isTrusted() {
        return !otherSecrets.contains(ProcessRole.NODE);
    }

    void send(byte[] message) throws IOException {
        requireTrust();
        out.writeInt(message.length);
        out.write(message);
        out.write(sign(mac, client, sent++, message));
        out.flush();
    }

    byte[] receive() throws IOException {
        requireTrust();
        int length = in.readInt();
        if (length < 0 || length > MAX_MESSAGE) {
            throw new IOException("node " + peer + " sent a message of " + length + " bytes");
        }
        byte[] message = read(length);
        if (!MessageDigest.isEqual(read(SIGNATURE), sign(mac, !client, received++, message))) {
            throw new IOException("a message from node " + peer + " has an invalid signature");
        }
        return message;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void requireTrust() throws IOException {
        if (!isTrusted()) {
            throw new IOException("it has a different node secret");
        }
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private byte[] sign(Mac key, boolean byClient, long number, byte[] message) {
        key.update((byte) (byClient ? 'C' : 'S'));
        key.update(greetings);
        key.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return key.doFinal(message);
    }

    private static byte[] greeting(Member self) {
        byte[] nonce = new byte[NONCE];
        RANDOM.nextBytes(nonce);
        return ByteBuffer.allocate(GREETING)
                .putInt(MAGIC)
                .putInt(PROTOCOL)
                .putInt(self.members())
                .putInt(self.node())
                .put(nonce)
                .array();
    }
}
