package dev.bourse.exchange.client;

import io.aeron.exceptions.AeronException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the leader directly if possible, and otherwise through another node. The cluster keeps a leader that the
 * other nodes can reach, so a client that cannot reach it would otherwise wait until the fault is fixed.
 *
 * <p>After any failure both ways are tried at once. While a relay is used, the direct way is tried in the background.
 */
public final class FallbackTransport implements SequencerTransport {
    private static final Logger LOG = LoggerFactory.getLogger(FallbackTransport.class);
    private static final long RELAY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SequencerTransport direct;
    private final List<SequencerTransport> relays;
    private final LongSupplier nanos;

    private @Nullable Listener listener;
    private @Nullable SequencerTransport used;
    private boolean hasFailed;
    private boolean connecting;
    private boolean relayConnecting;
    private long relayDeadline;
    private long directAt;
    private int node;

    /**
     * Creates a transport that is not connected.
     *
     * @param relays the way through each node, by its number
     * @param nanos a monotonic time
     */
    public FallbackTransport(SequencerTransport direct, List<SequencerTransport> relays, LongSupplier nanos) {
        this.direct = direct;
        this.relays = List.copyOf(relays);
        this.nanos = nanos;
    }

    @Override
    public boolean connect(Listener messages) {
        listener = messages;
        long now = nanos.getAsLong();
        if (!connecting) {
            connecting = true;
            relayConnecting = hasFailed;
            relayDeadline = now + RELAY_TIMEOUT_NANOS;
            directAt = now;
        }
        if (connectDirectly(now, !relayConnecting)) {
            return true;
        }
        if (relayConnecting && connectRelay(messages, now)) {
            LOG.warn(
                    "the leader, node {}, is not directly reachable, relaying through node {}", relay().leader(), node);
            // The leader refuses a client's older session, so the next direct session must be newer than the relayed
            // one.
            direct.disconnect();
            directAt = now + RETRY_NANOS;
            used = relay();
        }
        return used != null;
    }

    @Override
    public boolean offer(DirectBuffer batch, int length) {
        return open().offer(batch, length);
    }

    @Override
    public int poll() {
        if (!isDirect() && connectDirectly(nanos.getAsLong(), false)) {
            LOG.info("the leader, node {}, is directly reachable again", direct.leader());
            Objects.requireNonNull(listener).onNewLeader(direct.leader());
        }
        return open().poll();
    }

    @Override
    public void keepAlive() {
        open().keepAlive();
    }

    @Override
    public boolean isClosed() {
        return open().isClosed();
    }

    @Override
    public int leader() {
        return used == null ? -1 : used.leader();
    }

    @Override
    public void disconnect() {
        int leader = leader();
        direct.disconnect();
        relay().disconnect();
        // Start with the next node, so that the node that has just failed is tried last.
        if (used != null) {
            node = ((isDirect() ? leader : node) + 1) % relays.size();
        }
        used = null;
        connecting = false;
        hasFailed = true;
    }

    /** @param last whether a failure ends the attempt, because no other way is left */
    private boolean connectDirectly(long now, boolean last) {
        try {
            if (now - directAt < 0 || !direct.connect(Objects.requireNonNull(listener))) {
                return false;
            }
        } catch (AeronException unreachable) {
            if (last) {
                throw unreachable;
            }
            direct.disconnect();
            directAt = used == null ? now + RETRY_NANOS / 20 : now + RETRY_NANOS;
            return false;
        }
        relay().disconnect();
        used = direct;
        return true;
    }

    private boolean connectRelay(Listener messages, long now) {
        try {
            if (now - relayDeadline < 0) {
                return relay().connect(messages);
            }
        } catch (AeronException unreachable) {
            LOG.debug("cannot relay through node {}", node, unreachable);
        }
        relay().disconnect();
        relayConnecting = false;
        node = (node + 1) % relays.size();
        return false;
    }

    private boolean isDirect() {
        return direct.equals(used);
    }

    private SequencerTransport relay() {
        return relays.get(node);
    }

    private SequencerTransport open() {
        return Objects.requireNonNull(used, "no session is open");
    }
}
