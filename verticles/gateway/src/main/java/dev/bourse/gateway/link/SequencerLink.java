package dev.bourse.gateway.link;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelSubscription;
import dev.bourse.exchange.follow.OutputFollower;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.Outputs;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's connection to the sequencer. An answer means that a majority of the nodes has committed the command,
 * and that it was applied. Commands and outputs share a connection, and a separate thread reads the outputs. If the
 * connection breaks, the link opens another one and continues after the last output. Commands without an answer then
 * have an unknown outcome.
 */
public final class SequencerLink implements Exchange, Outputs {
    private static final int QUEUE_BYTES = 1 << 20;
    private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Supplier<ExchangeConnection> opener;
    private final ConnectedOutputs.Connections source = new ConnectedOutputs.Connections(this::connect, this::send);
    private final ModelSnapshots snapshots;
    private final PendingCommands commands;
    private final Promise<Void> ended = Promise.promise();
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 0, 1_000, MAX_PARK_NANOS);
    private volatile @Nullable ExchangeClient client;
    private volatile @Nullable ModelSubscription following;
    private volatile boolean closed;
    private final AtomicLong connections = new AtomicLong();
    private boolean started;

    /**
     * Creates a link that connects when {@link #follow} is called.
     *
     * @param opener opens a connection for this link. Blocks, and throws if there is no node to connect to
     * @param snapshots snapshots of the model that follows the outputs
     */
    public SequencerLink(Supplier<ExchangeConnection> opener, ModelSnapshots snapshots, CommandLatency latency) {
        commands = new PendingCommands(latency);
        this.opener = opener;
        this.snapshots = snapshots;
    }

    @Override
    public Future<CommittedAnswer> submit(byte[] command) {
        Future<CommittedAnswer> answer = commands.await(command);
        dispatch(List.of(command), current -> current.send(new UnsafeBuffer(command), 0, command.length));
        return answer;
    }

    @Override
    public Future<List<CommittedAnswer>> submitTogether(List<byte[]> group) {
        List<Future<CommittedAnswer>> answers =
                group.stream().map(commands::await).toList();
        dispatch(group, current -> current.sendTogether(group));
        return Future.all(answers).map(CompositeFuture::list);
    }

    @Override
    public boolean offer(byte[] command) {
        ExchangeClient current = client;
        return current != null && current.isConnected() && current.send(new UnsafeBuffer(command), 0, command.length);
    }

    private void dispatch(List<byte[]> group, Predicate<ExchangeClient> sending) {
        ExchangeClient current = client;
        if (current == null || commands.isWithoutLeader()) {
            group.forEach(command -> commands.reject(command, "the exchange has no leader: " + commands.state()));
        } else if (!sending.test(current)) {
            group.forEach(command -> commands.reject(command, "too many commands wait for the exchange"));
        } else if (client != current) {
            commands.failAll("the connection was lost");
        }
    }

    @Override
    public synchronized void follow(OutputFollower follower) {
        if (started || closed) {
            throw new IllegalStateException("outputs can be followed only once");
        }
        started = true;
        ModelSubscription begun = new ModelSubscription(source, snapshots, follower);
        following = begun;
        Thread thread = new Thread(() -> run(begun, follower), "gateway-outputs");
        thread.setDaemon(true);
        thread.start();
    }

    /** Starts to close the link. {@link #ended} completes when it is closed. */
    @Override
    public synchronized void close() {
        closed = true;
        if (!started) {
            ended.tryComplete();
        }
    }

    /** Completes when the link is closed. */
    public Future<Void> ended() {
        return ended.future();
    }

    /** Returns true if there is a leader that accepts commands. */
    public boolean isConnected() {
        ExchangeClient current = client;
        return current != null && current.isConnected();
    }

    /** The state of commands and outputs, for people. */
    public String state() {
        ModelSubscription begun = following;
        return commands.state() + "; " + (begun == null ? "not connected yet" : begun.state());
    }

    /** The number of connections that were opened. */
    public long connections() {
        return connections.get();
    }

    /** How often the link has changed the node from which it reads outputs, or has tried to. */
    public long changes() {
        return source.changes();
    }

    /** The number of outputs that were deleted before the link had read them. */
    public long missed() {
        ModelSubscription begun = following;
        return begun == null ? 0 : begun.missed();
    }

    /** How often the model was initialized from the state of the exchange. */
    public long seeds() {
        ModelSubscription begun = following;
        return begun == null ? 0 : begun.worlds();
    }

    /** The number of commands without an answer. */
    public int pending() {
        return commands.size();
    }

    private void run(ModelSubscription begun, OutputFollower follower) {
        try (begun) {
            while (!closed) {
                idle.idle(begun.poll());
            }
        } catch (RuntimeException failure) {
            follower.end(failure);
        } finally {
            ended.tryComplete();
        }
    }

    private ExchangeConnection connect() {
        try {
            return opener.get();
        } catch (RuntimeException failure) {
            commands.onConnection(false, String.valueOf(failure.getMessage()));
            throw failure;
        }
    }

    /** Sends commands over the connection from which outputs are read, until it is closed. */
    private AutoCloseable send(ExchangeConnection connection) {
        ExchangeClient opened = ExchangeClient.start(connection.aeron(), connection.client(), QUEUE_BYTES, commands);
        connections.incrementAndGet();
        client = opened;
        return () -> {
            client = null;
            opened.close();
            commands.onConnection(false, "the connection was closed");
            commands.failAll("the connection was lost");
        };
    }
}
