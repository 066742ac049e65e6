package dev.bourse.gateway.link;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.protocol.WriteSessionEncoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.CommandListener;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.ExchangeFailure;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.time.Clock;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's connection to the sequencer. An answer means that a majority of the nodes has committed the command,
 * and that it was applied. Commands and outputs share a connection, and a {@link ModelHost} reads the outputs. If the
 * connection breaks, the link opens another one and continues after the last output. Commands without an answer then
 * have an unknown outcome.
 */
public final class SequencerLink implements Exchange, Outputs {
    private static final int QUEUE_BYTES = 1 << 22;
    /**
     * Offered commands have no other limit, so they may fill only this many bytes of the queue, or twice as many if
     * they are cancels.
     */
    private static final int OFFERED_BYTES = QUEUE_BYTES / 8;

    private static final Duration REST = Duration.ofMillis(10);
    private static final String NO_LEADER = "the exchange has no leader: ";
    private static final String QUEUE_FULL = "too many commands are waiting for the exchange";

    private final FollowedOutputs.Source source;
    private final ModelSnapshots snapshots;
    private final PendingCommands commands;
    private final Promise<Void> ended = Promise.promise();
    private final Clock clock;
    private volatile @Nullable ExchangeClient client;
    private volatile @Nullable Host host;
    private volatile Supplier<ModelStart> first = ModelStart::first;
    private boolean closed;
    private final AtomicLong connections = new AtomicLong();

    /** What the link does with each connection from which it reads outputs. */
    public interface CommandSide {
        /** Starts a client, and sends the commands with it until the result is closed. */
        AutoCloseable sendWith(Function<AnswerListener, ExchangeClient> client);

        /** Called when no connection could be opened. */
        void onUnreachable(String why);
    }

    /**
     * Creates a link that connects when {@link #follow} is called.
     *
     * @param opener opens a connection for this link. Blocks, and throws if there is no node to connect to
     * @param snapshots snapshots of the model that follows the outputs
     */
    public SequencerLink(
            Supplier<ExchangeConnection> opener, ModelSnapshots snapshots, Clock clock, CommandLatency latency) {
        this(
                commands -> new ConnectedOutputs.Connections(
                        () -> open(opener, commands),
                        connection -> commands.sendWith(answers ->
                                ExchangeClient.start(connection.aeron(), connection.client(), QUEUE_BYTES, answers))),
                snapshots,
                clock,
                latency);
    }

    /**
     * Creates a link that reaches the exchange in any way.
     *
     * @param sources creates the source of the outputs, whose connections also carry the commands
     */
    public SequencerLink(
            Function<CommandSide, FollowedOutputs.Source> sources,
            ModelSnapshots snapshots,
            Clock clock,
            CommandLatency latency) {
        this.clock = clock;
        source = sources.apply(new Sending());
        commands = new PendingCommands(latency, source.runtime()::nanoTime);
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
    public void send(EncodedOrder command, CommandListener listener) {
        long id = Messages.correlationOfCommand(command.buffer(), 0, command.length());
        commands.await(id, listener);
        ExchangeClient current = client;
        if (current == null || commands.isWithoutLeader()) {
            commands.fail(id, ExchangeFailure.unavailable(NO_LEADER + commands.state()));
        } else if (!current.buffer(command.buffer(), 0, command.length())) {
            commands.fail(id, ExchangeFailure.unavailable(QUEUE_FULL));
        } else if (client != current) {
            commands.failAll("the connection was lost");
        }
    }

    @Override
    public void flush() {
        ExchangeClient current = client;
        if (current != null) {
            current.flush();
        }
    }

    @Override
    public void failOverdue(Duration timeout) {
        commands.failOlderThan(timeout.toNanos(), "no response within " + timeout.toMillis() + " ms");
    }

    @Override
    public void setOutputsUrgent(boolean urgent) {
        Host begun = host;
        if (begun != null) {
            begun.restBetweenOutputs(urgent ? Duration.ZERO : REST);
        }
    }

    /** Sets how a model without a snapshot starts. The supplier may block, and is retried if it throws. */
    public SequencerLink startingWith(Supplier<ModelStart> start) {
        first = start;
        return this;
    }

    @Override
    public boolean offer(List<byte[]> group) {
        ExchangeClient current = client;
        if (current == null || !current.isConnected()) {
            return false;
        }
        byte[] first = group.getFirst();
        int queued = current.queuedBytes();
        if (queued > OFFERED_BYTES && (queued > 2 * OFFERED_BYTES || !onlyCancels(group))) {
            return false;
        }
        return group.size() == 1 ? current.send(new UnsafeBuffer(first), 0, first.length) : current.sendTogether(group);
    }

    /** Skips the leading parts of a FIX session's journal entry, which are sent together with its requests. */
    private static boolean onlyCancels(List<byte[]> group) {
        List<byte[]> requests = group.stream()
                .dropWhile(part -> Messages.templateId(new UnsafeBuffer(part), 0) == WriteSessionEncoder.TEMPLATE_ID)
                .toList();
        return !requests.isEmpty() && requests.stream().allMatch(Commands::cancels);
    }

    private void dispatch(List<byte[]> group, Predicate<ExchangeClient> sending) {
        ExchangeClient current = client;
        if (current == null || commands.isWithoutLeader()) {
            group.forEach(command -> commands.reject(command, NO_LEADER + commands.state()));
        } else if (!sending.test(current)) {
            group.forEach(command -> commands.reject(command, QUEUE_FULL));
        } else if (client != current) {
            commands.failAll("the connection was lost");
        }
    }

    @Override
    public synchronized void follow(Owner owner, OutputQueue queue) {
        if (host != null || closed) {
            throw new IllegalStateException("outputs can be followed only once");
        }
        Host begun = new Host(owner, queue);
        host = begun;
        begun.start();
    }

    /** Starts to close the link. {@link #ended} completes when it is closed. */
    @Override
    public synchronized void close() {
        Host begun = host;
        if (begun == null) {
            ended.tryComplete();
        } else if (!closed) {
            // Closing waits for the host's thread, which neither an event loop nor that thread may do.
            source.runtime().runOnce("gateway-link-close", () -> {
                begun.close();
                ended.tryComplete();
            });
        }
        closed = true;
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
        Host begun = host;
        return commands.state() + "; " + (begun == null ? "not connected yet" : begun.state());
    }

    /** The number of connections that were opened. */
    public long connections() {
        return connections.get();
    }

    /** How often the link has changed the node from which it reads outputs, or has tried to. */
    public long changes() {
        return source instanceof ConnectedOutputs.Connections connected ? connected.changes() : 0;
    }

    /** The number of outputs that were deleted before the link had read them. */
    public long missed() {
        Host begun = host;
        return begun == null ? 0 : begun.missedOutputs();
    }

    /** How often the model was initialized from the state of the exchange. */
    public long timesSeeded() {
        Host begun = host;
        return begun == null ? 0 : begun.timesSeeded();
    }

    /** The number of commands without an answer. */
    public int pending() {
        return commands.size();
    }

    private static ExchangeConnection open(Supplier<ExchangeConnection> opener, CommandSide commands) {
        try {
            return opener.get();
        } catch (RuntimeException failure) {
            commands.onUnreachable(String.valueOf(failure.getMessage()));
            throw failure;
        }
    }

    private final class Sending implements CommandSide {
        @Override
        public AutoCloseable sendWith(Function<AnswerListener, ExchangeClient> starting) {
            ExchangeClient opened = starting.apply(commands);
            connections.incrementAndGet();
            client = opened;
            return () -> {
                client = null;
                opened.close();
                commands.onConnection(false, "the connection was closed");
                commands.failAll("the connection was lost");
            };
        }

        @Override
        public void onUnreachable(String why) {
            commands.onConnection(false, why);
        }
    }

    /** Hands the model and its outputs to the gateway's context, so that a request needs no other thread. */
    private final class Host extends ModelHost<ReadModel> {
        private static final int MIN_QUERIES = 2;

        private final Owner owner;
        private final OutputQueue queue;

        Host(Owner owner, OutputQueue queue) {
            super(source, snapshots, owner::newModel, clock, MIN_QUERIES);
            this.owner = owner;
            this.queue = queue;
        }

        @Override
        protected ModelStart first() {
            return first.get();
        }

        @Override
        protected void begin(ReadModel fresh) {
            queue.execute(() -> owner.adopt(fresh));
        }

        @Override
        protected void apply(long output, DirectBuffer buffer, int offset, int length) {
            queue.add(output, buffer, offset, length);
        }

        /** Stops the link, because only a restart compares the users and their rights with the restored exchange. */
        @Override
        protected void onAbandoned(String what) {
            throw new ExchangeReplacedException(what);
        }

        @Override
        protected void update(ReadModel current, boolean history) {
            commands.follow(timelines(), applied());
        }

        @Override
        protected int work(long nowNanos) {
            queue.flush();
            return 0;
        }

        /** Also stops sending commands, since they might reach a different exchange. */
        @Override
        protected void onStopped(RuntimeException fault) {
            SequencerLink.this.close();
            queue.end(fault);
        }
    }
}
