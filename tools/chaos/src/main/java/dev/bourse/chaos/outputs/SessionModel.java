package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.SequencerTransport;
import dev.bourse.exchange.envelope.AnswerDecoder;
import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.Repeat;
import io.aeron.exceptions.AeronException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A model of Aeron's guarantees to a cluster client. Each direction of a session is a stream without gaps, so all
 * messages after a lost one are lost too. A new leader begins new streams.
 */
final class SessionModel implements SequencerTransport {
    private static final long CONNECT_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
    /** Small, so that a burst needs several batches. */
    private static final int BATCH_BYTES = 600;

    private static final double BACK_PRESSURE = 0.02;

    private final World world;
    private final RaftModel raft;
    private final SimulatedProcess process;
    private @Nullable Listener listener;
    private @Nullable Open open;
    private long connectingSince = -1;

    SessionModel(World world, RaftModel raft, SimulatedProcess process) {
        this.world = world;
        this.raft = raft;
        this.process = process;
    }

    /** The options of production, with another window. */
    static ClientOptions options(int window) {
        ClientOptions usual = ClientOptions.local(Keyring.none());
        return new ClientOptions("", usual.keys(), "", window, BATCH_BYTES, usual.answerTimeout(), usual.retry());
    }

    SimulatedProcess process() {
        return process;
    }

    @Override
    public boolean connect(Listener receiver) {
        listener = receiver;
        connectingSince = connectingSince < 0 ? world.now() : connectingSince;
        open = raft.open(this).orElse(null);
        if (open == null && world.now() - connectingSince > CONNECT_TIMEOUT_NANOS) {
            throw new AeronException("connect timeout");
        }
        return open != null;
    }

    @Override
    public boolean offer(DirectBuffer batch, int length) {
        if (world.chance(BACK_PRESSURE)) {
            return false;
        }
        Open session = Objects.requireNonNull(open);
        DirectBuffer copy = ClusterEntry.copy(batch, 0, length);
        session.send(node -> raft.onBatch(node, session, copy));
        return true;
    }

    @Override
    public int poll() {
        Queue<Consumer<Listener>> arrived = Objects.requireNonNull(open).arrived;
        int count = arrived.size();
        for (int i = 0; i < count; i++) {
            arrived.remove().accept(Objects.requireNonNull(listener));
        }
        return count;
    }

    @Override
    public void keepAlive() {
        Objects.requireNonNull(open).send(node -> {});
    }

    /** A client that has lost its streams, and hears of no new leader, gives the session up. */
    @Override
    public boolean isClosed() {
        Open session = Objects.requireNonNull(open);
        if (!session.known.isBroken()) {
            session.intactAt = world.now();
        }
        return world.now() - session.intactAt > 4 * CONNECT_TIMEOUT_NANOS;
    }

    @Override
    public int leader() {
        return open == null ? -1 : open.known.node.number;
    }

    @Override
    public void disconnect() {
        Open session = open;
        if (session != null) {
            session.send(node -> raft.close(session.id));
        }
        open = null;
        connectingSince = -1;
    }

    /** One session. */
    final class Open {
        final long id;
        long heardAt = world.now();

        private final Queue<Consumer<Listener>> arrived = new ArrayDeque<>();
        /** The streams that the leader uses, and those that the client knows of. */
        private Streams current;

        private Streams known;
        private long intactAt = world.now();

        Open(long id, NodeModel leader) {
            this.id = id;
            current = new Streams(leader);
            known = current;
        }

        void answer(DirectBuffer answers) {
            MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(answers, 0);
            if (header.templateId() == AnswerDecoder.TEMPLATE_ID
                    && new AnswerDecoder()
                                    .wrapAndApplyHeader(answers, 0, header)
                                    .repeated()
                            == Repeat.REPEATED) {
                world.count("command answered again");
            }
            tell(client -> client.onAnswers(answers, 0, answers.capacity()));
        }

        void tellClosed() {
            tell(client -> client.onClosed("TIMEOUT"));
            current.ended = true;
        }

        void loseLeader() {
            current.ended = true;
            heardAt = world.now();
        }

        void moveTo(NodeModel leader) {
            Streams fresh = new Streams(leader);
            current = fresh;
            tell(client -> {
                known = fresh;
                client.onNewLeader(leader.number);
            });
        }

        private void tell(Consumer<Listener> message) {
            current.egressLost |= current.ended || !world.network().connects(current.process, process);
            if (!current.egressLost) {
                world.network().sendReliably(current.process, process, () -> arrived.add(message));
            }
        }

        private void send(Consumer<NodeModel> arrival) {
            Streams used = known;
            used.ingressLost |= !world.network().connects(process, used.process);
            if (!used.ingressLost) {
                world.network().sendReliably(process, used.process, () -> {
                    if (!used.ended) {
                        heardAt = world.now();
                        arrival.accept(used.node);
                    }
                });
            }
        }
    }

    /** The two streams between a client and one leader. */
    private static final class Streams {
        final NodeModel node;
        final SimulatedProcess process;
        boolean ingressLost;
        boolean egressLost;
        boolean ended;

        Streams(NodeModel node) {
            this.node = node;
            process = node.process();
        }

        boolean isBroken() {
            return ingressLost || egressLost || ended || !process.isAlive();
        }
    }
}
