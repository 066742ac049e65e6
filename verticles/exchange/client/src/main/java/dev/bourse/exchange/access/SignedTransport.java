package dev.bourse.exchange.access;

import dev.bourse.platform.flow.LogThrottle;
import io.aeron.driver.MediaDriver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates a media driver's network streams. It signs each stream that it opens, and accepts only signed streams.
 *
 * <p>Aeron's own authentication is not sufficient. A cluster and an archive accept any message with the number of an
 * open session. Consensus, log and replication have no authentication. Only the first frame of a stream is signed, so
 * messages have no extra cost.
 */
public final class SignedTransport {
    private static final Logger LOG = LoggerFactory.getLogger(SignedTransport.class);

    private final Keyring keys;
    private final int ingressPort;
    private final int archivePort;
    private final AtomicLong refused = new AtomicLong();
    private final LogThrottle warnings = new LogThrottle(1, Duration.ofSeconds(10), System.nanoTime());

    private SignedTransport(Keyring keys, int ingressPort, int archivePort) {
        this.keys = keys;
        this.ingressPort = ingressPort;
        this.archivePort = archivePort;
    }

    /**
     * Returns the transport of a node. It accepts commands at one port, archive requests at another, and only nodes at
     * all others.
     */
    public static SignedTransport ofNode(Keyring keys, int ingressPort, int archivePort) {
        return new SignedTransport(keys, ingressPort, archivePort);
    }

    /** Returns the transport of a client. It accepts streams from nodes only. */
    public static SignedTransport ofClient(Keyring keys) {
        return new SignedTransport(keys, -1, -1);
    }

    /** Configures a media driver to use this transport. */
    public MediaDriver.Context on(MediaDriver.Context driver) {
        return driver.sendChannelEndpointSupplier(
                        (channel, status, context) -> new SigningSender(channel, status, context, keys))
                .receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> {
                    InetSocketAddress address = channel.remoteData();
                    int port = address == null ? 0 : address.getPort();
                    return new VerifyingReceiver(
                            channel, dispatcher, status, context, keys, admitted(port), port == archivePort, this);
                });
    }

    /** Returns the number of rejected connections and requests. */
    public long refused() {
        return refused.get();
    }

    /** Counts a rejection, and logs at most one in 10 s. Called by the driver's thread only. */
    void refuse(InetSocketAddress source, String what) {
        long count = refused.incrementAndGet();
        if (warnings.admit(System.nanoTime()).isPresent()) {
            LOG.warn("rejected {} from {}, {} rejected since startup", what, source, count);
        }
    }

    private Set<ProcessRole> admitted(int port) {
        if (ingressPort < 0) {
            // A node signs with all secrets, so a client can verify the node's stream with the one secret that it has.
            return EnumSet.of(ProcessRole.GATEWAY, ProcessRole.READER);
        }
        if (port == ingressPort) {
            return EnumSet.of(ProcessRole.GATEWAY);
        }
        return port == archivePort ? EnumSet.allOf(ProcessRole.class) : EnumSet.of(ProcessRole.NODE);
    }
}
