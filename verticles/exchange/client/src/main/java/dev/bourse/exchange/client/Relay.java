package dev.bourse.exchange.client;

import io.aeron.Aeron;
import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import java.security.SecureRandom;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards traffic between the leader and a client that has no working connection to it. It opens a separate session
 * for each such client, and passes batches and answers on unchanged. It stores nothing: after any fault it closes the
 * stream, and the client sends again.
 *
 * <p>It listens on the node's port for commands, which only admits the secret of a gateway. It has its own idle
 * strategy, because it usually has no client.
 */
public final class Relay implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Relay.class);
    private static final int MAX_CLIENTS = 128;
    private static final int FRAGMENTS = 32;
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Free bytes that the stream to a client must have before its session is polled. This is more than one poll can
     * deliver, so a slow client applies back-pressure to the leader's answers.
     */
    private static final int ROOM = 64 << 10;

    private final Aeron aeron;
    private final ClientOptions options;
    private final Subscription commands;
    private final AgentRunner runner;
    private final ControlledFragmentAssembler assembler = new ControlledFragmentAssembler(this::onMessage);
    private final Int2ObjectHashMap<Client> clients = new Int2ObjectHashMap<>();
    private final SecureRandom random = new SecureRandom();
    private final UnsafeBuffer batch = new UnsafeBuffer(new byte[0]);
    private final IdleStrategy busy = new BackoffIdleStrategy(0, 0, 1_000, TimeUnit.MICROSECONDS.toNanos(500));
    private final IdleStrategy unused = new SleepingMillisIdleStrategy(20);
    private volatile int relayed;

    private Relay(Aeron aeron, ClientOptions options, int node, ErrorHandler errors) {
        this.aeron = aeron;
        this.options = options;
        commands = aeron.addSubscription(RelayMessage.CHANNEL + options.nodes().get(node), RelayMessage.STREAM);
        runner = new AgentRunner(NoOpIdleStrategy.INSTANCE, errors, null, this);
    }

    /**
     * Starts the relay of a node on a thread of its own. Blocks.
     *
     * @param driver a client's configuration for the node's media driver, with the handler of all errors
     * @param options the node as a client of the exchange
     */
    public static Relay start(Aeron.Context driver, ClientOptions options, int node, ThreadFactory threads) {
        Aeron aeron = Aeron.connect(driver);
        try {
            Relay relay = new Relay(aeron, options, node, driver.errorHandler());
            AgentRunner.startOnThread(relay.runner, threads);
            return relay;
        } catch (RuntimeException failed) {
            aeron.close();
            throw failed;
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, aeron);
    }

    /** Returns the number of clients that use this relay. Thread-safe. */
    public int clients() {
        return relayed;
    }

    @Override
    public int doWork() {
        int work = commands.controlledPoll(assembler, FRAGMENTS);
        int open = 0;
        for (var each = clients.values().iterator(); each.hasNext(); ) {
            Client client = each.next();
            work += client.poll();
            open += client.message.token() == 0 ? 0 : 1;
            if (client.ended) {
                client.close();
                assembler.freeSessionBuffer(client.stream);
                each.remove();
            }
        }
        relayed = open;
        (clients.isEmpty() ? unused : busy).idle(work);
        return work;
    }

    @Override
    public void onClose() {
        clients.values().forEach(Client::close);
    }

    @Override
    public String roleName() {
        return "bourse-sequencer-relay";
    }

    private Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
        if (length < RelayMessage.HEADER) {
            return Action.CONTINUE;
        }
        long token = RelayMessage.token(buffer, offset);
        batch.wrap(buffer, offset + RelayMessage.HEADER, length - RelayMessage.HEADER);
        Client client = clients.get(header.sessionId());
        if (client == null && token == 0 && clients.size() < MAX_CLIENTS) {
            String channel = batch.getStringWithoutLengthAscii(0, batch.capacity());
            clients.put(header.sessionId(), new Client(header.sessionId(), channel));
        }
        return client == null || token == 0 || client.pass(token) ? Action.CONTINUE : Action.ABORT;
    }

    private final class Client implements SequencerTransport.Listener {
        final int stream;
        final RelayMessage message = new RelayMessage();
        final SequencerTransport session = new AeronTransport(aeron, options);
        final PendingPublication answers;
        long heardAt = RunningTime.PROCESS.nanoTime();
        boolean ended;

        Client(int stream, String channel) {
            this.stream = stream;
            answers = new PendingPublication(aeron, channel);
        }

        /** Returns false if the batch has to wait. */
        boolean pass(long token) {
            if (token != message.token() || ended) {
                return true;
            }
            heardAt = RunningTime.PROCESS.nanoTime();
            try {
                if (batch.capacity() > 0) {
                    return session.offer(batch, batch.capacity());
                }
                session.keepAlive();
            } catch (AeronException broken) {
                onClosed(broken.toString());
            }
            return true;
        }

        int poll() {
            try {
                ExclusivePublication to = answers.connected();
                if (commands.imageBySessionId(stream) == null
                        || RunningTime.PROCESS.nanoTime() - heardAt > SILENCE_NANOS) {
                    onClosed("the client has disconnected");
                } else if (message.token() == 0) {
                    if (to != null && to.availableWindow() > 0 && session.connect(this)) {
                        onNewLeader(session.leader());
                    }
                } else if (to == null || session.isClosed()) {
                    onClosed("connection lost");
                } else if (to.availableWindow() > ROOM) {
                    return session.poll();
                }
            } catch (AeronException broken) {
                onClosed(broken.toString());
            }
            return 0;
        }

        @Override
        public void onAnswers(DirectBuffer buffer, int offset, int length) {
            ExclusivePublication to = answers.connected();
            if (!ended && (to == null || !message.send(to, buffer, offset, length))) {
                onClosed("the client is not reading its responses");
            }
        }

        @Override
        public void onNewLeader(int node) {
            message.head(random.nextLong() | 1, node);
            onAnswers(RelayMessage.EMPTY, 0, 0);
        }

        @Override
        public void onClosed(String why) {
            LOG.debug("closing a relayed session: {}", why);
            ended = true;
        }

        void close() {
            session.disconnect();
            CloseHelper.quietClose(answers);
        }
    }
}
