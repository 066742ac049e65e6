package dev.bourse.exchange.client;

import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.output.AeronJournalAnswer;
import dev.bourse.exchange.output.ArchivedOutputs;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.JournalAnswer;
import dev.bourse.exchange.output.JournalQuery;
import dev.bourse.exchange.output.NodeSnapshots;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputReader;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The outputs of a running exchange over one connection, which is closed with them. Not thread-safe. */
public final class ConnectedOutputs implements FollowedOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectedOutputs.class);
    /** Longer than 1 s, the interval at which each running node publishes at least a heartbeat. */
    private static final long NODE_TIMEOUT_MILLIS = 2_500;

    private static final Duration NO_COMMANDS = Duration.ofSeconds(5);

    private static final IdleStrategy PAUSE = new SleepingMillisIdleStrategy(1);

    private final ExchangeConnection connection;
    private final FollowedOutputs reader;
    private final AutoCloseable companion;
    private final AtomicLong changes;
    private long counted;

    private ConnectedOutputs(
            ExchangeConnection connection,
            Function<ExchangeConnection, AutoCloseable> companions,
            Function<ExchangeConnection, FollowedOutputs> readers,
            AtomicLong changes) {
        this.connection = connection;
        this.changes = changes;
        try {
            reader = readers.apply(connection);
            companion = companions.apply(connection);
        } catch (RuntimeException broken) {
            connection.close();
            throw broken;
        }
    }

    /** Connects to the nodes in the settings. Invalid values are reported as faults of the settings. */
    public static Source of(Settings settings, String group) {
        ExchangeAddress address = ExchangeAddress.from(settings);
        return over(() -> ExchangeConnection.remote(
                address,
                ProcessRole.READER,
                ClientFolders.create(group),
                NO_COMMANDS,
                failure -> LOG.warn("exchange connection error", failure)));
    }

    /** Uses connections of this supplier. Each subscription opens its own. */
    public static Connections over(Supplier<ExchangeConnection> connections) {
        return new Connections(connections, connection -> () -> {});
    }

    /** Opens a new connection for each subscription to the outputs. */
    public static final class Connections implements Source {
        private final Supplier<ExchangeConnection> connections;
        private final Function<ExchangeConnection, AutoCloseable> companions;
        private final AtomicLong changes = new AtomicLong();
        /** Each replay holds a whole exchange in memory, so the replays of one source run one at a time. */
        private final Semaphore replaying = new Semaphore(1);

        /**
         * Creates a source.
         *
         * @param connections opens a connection. Blocks, and throws if the exchange cannot be reached
         * @param companions creates a further user of the connection, which is closed before the connection
         */
        public Connections(
                Supplier<ExchangeConnection> connections, Function<ExchangeConnection, AutoCloseable> companions) {
            this.connections = connections;
            this.companions = companions;
        }

        /** Returns how often a reader switched to another node, or failed to find one. Thread-safe. */
        public long changes() {
            return changes.get();
        }

        @Override
        public FollowedOutputs open(long from) {
            return new ConnectedOutputs(
                    connections.get(),
                    companions,
                    connection -> new OutputReader(connection.aeron(), connection.outputs(), from, NODE_TIMEOUT_MILLIS),
                    changes);
        }

        @Override
        public FollowedOutputs archived(long from) {
            if (!replaying.tryAcquire()) {
                throw new IllegalStateException("another reader in this process is replaying the archive");
            }
            try {
                return new ConnectedOutputs(
                        connections.get(),
                        connection -> replaying::release,
                        connection -> ArchivedOutputs.from(nodes(connection), from),
                        changes);
            } catch (RuntimeException unreachable) {
                replaying.release();
                throw unreachable;
            }
        }

        @Override
        public Timelines timelines() {
            try (ExchangeConnection connection = connections.get()) {
                return timelines(connection);
            }
        }

        private static Timelines timelines(ExchangeConnection connection) {
            return ArchivedOutputs.timelines(nodes(connection), () -> pause(connection));
        }

        @Override
        public ExchangeState stateBefore(long output) {
            return state(JournalQuery.Kind.STATE_BEFORE, output);
        }

        @Override
        public ExchangeState stateAfter(long output) {
            return state(JournalQuery.Kind.STATE_AFTER, output);
        }

        private ExchangeState state(JournalQuery.Kind kind, long output) {
            try (ExchangeConnection connection = connections.get()) {
                return ArchivedOutputs.state(nodes(connection), kind, output, () -> pause(connection));
            }
        }

        private static List<JournalAnswer.Node> nodes(ExchangeConnection connection) {
            return AeronJournalAnswer.nodes(connection.aeron(), connection.outputs());
        }

        private static void pause(ExchangeConnection connection) {
            if (connection.isClosed() || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("the connection was closed");
            }
            PAUSE.idle();
        }

        @Override
        public ExchangeState exchangeState() {
            try (ExchangeConnection connection = connections.get()) {
                return NodeSnapshots.newest(connection.aeron(), connection.outputs(), NODE_TIMEOUT_MILLIS);
            }
        }
    }

    @Override
    public int poll(NumberedOutputConsumer consumer) {
        if (connection.isClosed()) {
            throw new IllegalStateException(
                    "the media driver closed the connection, for example because its node has exited");
        }
        int read = reader.poll(consumer);
        if (reader instanceof OutputReader live) {
            changes.addAndGet(live.changes() - counted);
            counted = live.changes();
        }
        return read;
    }

    @Override
    public Optional<Timelines> askTimelines() {
        return Optional.of(Connections.timelines(connection));
    }

    @Override
    public boolean hasEnded() {
        return reader.hasEnded();
    }

    @Override
    public boolean takeMissedComparison() {
        return reader.takeMissedComparison();
    }

    @Override
    public long time() {
        return reader.time();
    }

    @Override
    public long end() {
        return reader.end();
    }

    @Override
    public String state() {
        return reader.state();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(companion, reader, connection);
    }
}
