package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A model of Aeron Cluster's guarantees. One leader appends entries, and they are committed in their order while it
 * reaches a majority. If it does not, another node is elected, which keeps all committed entries and any prefix of the
 * uncommitted ones. Sessions outlive a leader, and end if their client is silent.
 */
final class RaftModel {
    private static final int NODES = 3;
    private static final Duration TICK = Duration.ofMillis(100);
    private static final long LEADER_TIMEOUT_NANOS = Duration.ofMillis(400).toNanos();
    private static final long SESSION_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

    final CommittedLog log;
    final List<NodeModel> nodes;
    /** The snapshots that any node has taken, from which others are repaired or restored. */
    final List<NodeModel.Kept> taken = new ArrayList<>();
    /** Whether the nodes can read their archive, which has all of the journal. */
    boolean hasArchive = true;

    private final World world;
    private final List<ClusterEntry> uncommitted = new ArrayList<>();
    private final TreeMap<Long, SessionModel.Open> sessions = new TreeMap<>();
    private @Nullable NodeModel leader;
    private long term;
    private long quorumAt;
    private long electionAt;
    private long lastSession;
    private long serviceMessages;
    private long time;
    private int timeline = 1;
    private boolean frozen;

    RaftModel(World world, Builds builds) {
        this.world = world;
        log = new CommittedLog(world);
        Duration snapshots = world.millis(3_000, 25_000);
        nodes = IntStream.range(0, NODES)
                .mapToObj(number -> new NodeModel(world, this, builds, number, snapshots))
                .toList();
        tick();
    }

    Optional<NodeModel> leader() {
        return Optional.ofNullable(leader);
    }

    int timeline() {
        return timeline;
    }

    boolean leads(NodeModel node) {
        return node.equals(leader);
    }

    /** Whether messages pass in both directions between two running processes. */
    boolean reaches(SimulatedProcess one, SimulatedProcess other) {
        return one.isRunning()
                && other.isRunning()
                && world.network().connects(one, other)
                && world.network().connects(other, one);
    }

    /** Whether a node is the leader, or a follower that the leader can reach in the current term. */
    boolean isServing(NodeModel node) {
        return leader != null && reaches(leader.process(), node.process()) && node.hasTerm(term);
    }

    /** Loses all nodes, and prepares new ones that have only the first entries. They begin the next timeline. */
    void restore(int entries) {
        nodes.forEach(node -> node.process().kill());
        leader = null;
        uncommitted.clear();
        sessions.clear();
        log.cutTo(entries);
        timeline++;
        lastSession = offered().map(ClusterEntry.Offered::session).reduce(0L, Math::max);
        int snapshots = world.random().nextInt(log.snapshots().size() + 1);
        nodes.forEach(node -> node.replaceDisk(snapshots));
        world.note("the exchange is restored to output " + log.lastOutput() + ", as timeline " + timeline);
    }

    /** Commits nothing more, so that the followers can be compared with a log that stands still. */
    void freeze() {
        frozen = true;
    }

    /** Opens a session, if the client reaches the leader. */
    Optional<SessionModel.Open> open(SessionModel client) {
        NodeModel current = leader;
        if (current == null
                || !hasQuorum(current)
                || !current.isLeading()
                || !reaches(client.process(), current.process())) {
            return Optional.empty();
        }
        SessionModel.Open session = client.new Open(++lastSession, current);
        sessions.put(lastSession, session);
        return Optional.of(session);
    }

    Optional<SessionModel.Open> session(long id) {
        return Optional.ofNullable(sessions.get(id));
    }

    void close(long id) {
        session(id).ifPresent(session -> {
            sessions.remove(id);
            session.tellClosed();
        });
    }

    /** Called in a node's process when a batch of a client arrives. */
    void onBatch(NodeModel at, SessionModel.Open from, DirectBuffer batch) {
        if (leads(at) && from.equals(sessions.get(from.id))) {
            append(new ClusterEntry.Offered(now(), from.id, batch));
        }
    }

    /** All nodes produce the same numbered service messages. Only the leader's copies are appended to the log. */
    void onServiceMessage(NodeModel at, long number, DirectBuffer message) {
        if (leads(at) && at.isLeading() && number == serviceMessages + 1) {
            serviceMessages++;
            append(new ClusterEntry.Offered(now(), -number, message));
        }
    }

    void onSnapshotRequest(NodeModel at) {
        if (leads(at) && uncommitted.stream().noneMatch(ClusterEntry.SnapshotAction.class::isInstance)) {
            append(new ClusterEntry.SnapshotAction(now()));
        }
    }

    private void tick() {
        world.after(TICK, this::tick);
        NodeModel current = leader;
        if (current == null) {
            elect();
        } else if (hasQuorum(current)) {
            quorumAt = world.now();
            lead(current);
        } else if (world.now() - quorumAt > LEADER_TIMEOUT_NANOS) {
            depose(current);
        }
    }

    private void lead(NodeModel current) {
        if (current.isLeading()) {
            current.takeExpired(now()).forEach(timer -> append(new ClusterEntry.Expired(now(), timer)));
            current.offerAgain();
        }
        List.copyOf(sessions.values()).stream()
                .filter(session -> world.now() - session.heardAt > SESSION_TIMEOUT_NANOS)
                .forEach(session -> close(session.id));
        commit(uncommitted.size());
    }

    /** A leader that has died loses its role, even if it restarts before the others have noticed. */
    void depose(NodeModel node) {
        if (leads(node)) {
            world.note("the exchange has no leader");
            leader = null;
            electionAt = world.now() + world.millis(0, 1_500).toNanos();
        }
    }

    private void elect() {
        List<NodeModel> candidates = nodes.stream().filter(this::hasQuorum).toList();
        if (candidates.isEmpty() || world.now() < electionAt) {
            return;
        }
        NodeModel elected = world.oneOf(candidates);
        int survivors = world.random().nextInt(uncommitted.size() + 1);
        if (survivors < uncommitted.size()) {
            world.count("entries lost with their leader");
        }
        uncommitted.subList(0, survivors).forEach(log::commit);
        uncommitted.clear();
        serviceMessages = offered().filter(entry -> entry.session() < 0).count();
        leader = elected;
        quorumAt = world.now();
        long ofElection = ++term;
        world.note(elected.process() + " is elected");
        world.count("election");
        elected.process().after(world.millis(0, 50), () -> {
            if (leads(elected) && term == ofElection && elected.takeLead()) {
                append(new ClusterEntry.Term(
                        now(),
                        term,
                        elected.number,
                        elected.appVersion(timeline),
                        world.random().nextInt()));
                sessions.values().forEach(session -> session.moveTo(elected));
            }
        });
        sessions.values().forEach(SessionModel.Open::loseLeader);
    }

    private void append(ClusterEntry entry) {
        uncommitted.add(entry);
        world.after(Duration.ofNanos(2 * world.network().delay()), () -> {
            if (leader != null && hasQuorum(leader)) {
                commit(uncommitted.indexOf(entry) + 1);
            }
        });
    }

    private void commit(int count) {
        List<ClusterEntry> committed = uncommitted.subList(0, frozen ? 0 : count);
        committed.forEach(log::commit);
        committed.clear();
        int size = log.entries().size();
        for (NodeModel node : nodes) {
            if (leader != null && node.applied() < size) {
                world.network().send(leader.process(), node.process(), () -> node.applyUpTo(size));
            }
        }
    }

    private boolean hasQuorum(NodeModel node) {
        int reached = 0;
        for (NodeModel other : nodes) {
            reached += reaches(node.process(), other.process()) ? 1 : 0;
        }
        return reached > NODES / 2;
    }

    private Stream<ClusterEntry.Offered> offered() {
        return log.entries().stream()
                .filter(ClusterEntry.Offered.class::isInstance)
                .map(ClusterEntry.Offered.class::cast);
    }

    private long now() {
        time = Math.max(time, leader == null ? 0 : leader.process().clock().micros());
        return time;
    }
}
