package dev.bourse.exchange;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.sequencer.SequencerNode;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the exchange every few seconds that this node can apply a newer version, until that is in force. It has a
 * thread of its own, and connects only while there is something to offer.
 */
final class VersionOffer implements AutoCloseable, AnswerListener {
    private static final Logger LOG = LoggerFactory.getLogger(VersionOffer.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int QUEUE_BYTES = 64 << 10;
    private static final long PERIOD_MILLIS = 500;
    private static final int CHECKS_PER_OFFER = 8;

    private final SequencerNode node;
    private final int version;
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("bourse-version").daemon(true).factory());
    private @Nullable ExchangeConnection connection;
    private @Nullable ExchangeClient client;
    private volatile boolean unanswered;
    private int checks;

    /** Starts to offer a version for a node. */
    VersionOffer(SequencerNode node, int version) {
        this.node = node;
        this.version = version;
        thread.scheduleWithFixedDelay(this::check, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void onAnswer(long correlationId, ExchangeAnswer answer) {
        unanswered = false;
    }

    @Override
    public void onUnknown(long correlationId, String why) {
        unanswered = false;
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("the version negotiation thread did not exit within {} s", TIMEOUT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        disconnect();
    }

    private void check() {
        try {
            int inForce = node.counts().version();
            if (!node.isServing() || inForce == 0 || inForce >= version) {
                disconnect();
            } else if (!unanswered && checks++ % CHECKS_PER_OFFER == 0) {
                send();
            }
        } catch (RuntimeException failed) {
            LOG.warn("cannot offer version {}, retrying", version, failed);
            disconnect();
        }
    }

    private void send() {
        ExchangeClient sender = client == null ? connect() : client;
        int nodes = node.options().ports().hosts().size();
        int length = new CommandWriter(command).offerVersion(0, node.options().node(), nodes, version);
        unanswered = true;
        if (!sender.send(command, 0, length)) {
            unanswered = false;
        }
    }

    private ExchangeClient connect() {
        LOG.info(
                "version {} is active, this node offers version {}",
                node.counts().version(),
                version);
        ExchangeConnection connected =
                node.connect(TIMEOUT, error -> LOG.warn("error while offering a version", error));
        connection = connected;
        NodePorts ports = node.options().ports();
        ClientOptions options = ports.hosts().size() == 1
                ? connected.client()
                : ClientOptions.remote(
                        ports.ingressEndpoints(),
                        ports.hosts().get(node.options().node()),
                        node.keys());
        ExchangeClient started = ExchangeClient.start(connected.aeron(), options, QUEUE_BYTES, this);
        client = started;
        return started;
    }

    private void disconnect() {
        CloseHelper.quietCloseAll(client, connection);
        client = null;
        connection = null;
        unanswered = false;
        checks = 0;
    }
}
