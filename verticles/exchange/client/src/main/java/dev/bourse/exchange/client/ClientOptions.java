package dev.bourse.exchange.client;

import dev.bourse.exchange.access.Keyring;
import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Options of a client's connection to the sequencer.
 *
 * @param endpoints addresses at which the nodes accept clients, as {@code 0=host:port,1=host:port}. If empty, the
 *     client connects by shared memory to the node whose media driver it uses
 * @param keys the secret that authenticates the client
 * @param host the client's own address, to which answers are sent. Not used with shared memory
 * @param window maximum number of unanswered commands, a power of two up to 8,192. Fewer if they are longer than 128
 *     bytes
 * @param batchBytes maximum size of a batch of commands in bytes. A command never waits for a full batch
 * @param answerTimeout time after which the outcome of an unanswered command is reported as unknown
 * @param retry time between two attempts to connect
 */
public record ClientOptions(
        String endpoints,
        Keyring keys,
        String host,
        int window,
        int batchBytes,
        Duration answerTimeout,
        Duration retry) {

    /** Returns the options of a client that connects over the network. */
    public static ClientOptions remote(String endpoints, String ownHost, Keyring keys) {
        return new ClientOptions(
                endpoints, keys, ownHost, 4_096, 16_384, Duration.ofSeconds(10), Duration.ofMillis(50));
    }

    /** Returns the options of a client that uses the media driver of the only node. */
    public static ClientOptions local(Keyring keys) {
        return new ClientOptions("", keys, "", 8_192, 16_384, Duration.ofSeconds(10), Duration.ofMillis(50));
    }

    /** Returns a copy with another answer timeout. */
    ClientOptions withAnswerTimeout(Duration timeout) {
        return new ClientOptions(endpoints, keys, host, window, batchBytes, timeout, retry);
    }

    /** A batch of commands or of answers fits into one fragment, so that it need not be reassembled. */
    private static final String SHARED_MEMORY = "aeron:ipc?mtu=32k";

    /** Returns the address of each node by its number, as {@code host:port}. Empty with shared memory. */
    List<String> nodes() {
        return isLocal()
                ? List.of()
                : Stream.of(endpoints.split(","))
                        .map(node -> node.substring(node.indexOf('=') + 1))
                        .toList();
    }

    /**
     * Returns the transport from a session to the leader. With a single node, there is no other node to relay through.
     */
    SequencerTransport transport(Aeron aeron) {
        SequencerTransport direct = new AeronTransport(aeron, this);
        List<SequencerTransport> relays = nodes().stream()
                .<SequencerTransport>map(node -> new RelayedTransport(aeron, node, host))
                .toList();
        return relays.size() < 2 ? direct : new FallbackTransport(direct, relays, System::nanoTime);
    }

    private boolean isLocal() {
        return endpoints.isEmpty();
    }

    /** Returns the configuration of the cluster's client. No other client may use the egress stream. */
    AeronCluster.Context context(Aeron aeron, EgressListener listener, int egressStream) {
        AeronCluster.Context context = new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .credentialsSupplier(keys.credentials())
                .egressListener(listener)
                .isIngressExclusive(true)
                .egressStreamId(egressStream)
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(1))
                .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(2));
        return isLocal()
                ? context.ingressChannel(SHARED_MEMORY).egressChannel(SHARED_MEMORY)
                : context.ingressChannel("aeron:udp?term-length=4m")
                        .ingressEndpoints(endpoints)
                        .egressChannel("aeron:udp?term-length=1m|endpoint=" + host + ":0");
    }
}
