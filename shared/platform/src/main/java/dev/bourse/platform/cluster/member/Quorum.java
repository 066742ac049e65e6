package dev.bourse.platform.cluster.member;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.topic.ITopic;
import com.hazelcast.topic.Message;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this process sees enough members to work, see {@link QuorumCheck}. In a network partition, at most
 * one half of the cluster works. Lite members do not count, because they hold no data and their number changes with the
 * load. A process that was paused stays suspended until its view of the cluster is current, see {@link PauseDetector}.
 * Safe for all threads.
 */
public final class Quorum {
    private static final Logger LOG = LoggerFactory.getLogger(Quorum.class);
    /** Key of the oldest member of the last majority, for members that join later. */
    private static final String OLDEST = "oldest";

    /** Topic on which members announce that they leave. */
    private static final String LEAVING = "bourse.leaving";

    private static final long CHECK_MILLIS = 1_000;
    private static final long PAUSE_CHECK_MILLIS = 250;

    private final HazelcastInstance hazelcast;
    private final QuorumCheck quorumCheck;
    private final PauseDetector pauseDetector;
    private final String node;
    private final Clock clock;
    private final List<Promise<Void>> waiting = new ArrayList<>();
    private volatile boolean stored;

    /** @param node the id of this process */
    public Quorum(
            HazelcastInstance hazelcast,
            QuorumCheck quorumCheck,
            PauseDetector pauseDetector,
            String node,
            Clock clock) {
        this.clock = clock;
        this.hazelcast = hazelcast;
        this.quorumCheck = quorumCheck;
        this.pauseDetector = pauseDetector;
        this.node = node;
    }

    /** Starts to follow the members. Completes when the stored oldest member was read. */
    public Future<Void> start(Vertx vertx) {
        hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                completeWaiting();
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                isMet();
            }
        });
        vertx.setPeriodic(PAUSE_CHECK_MILLIS, timer -> detectPause());
        IMap<String, String> known = hazelcast.getMap("bourse.oldest");
        return vertx.executeBlocking(() -> leaving().addMessageListener(this::leaves))
                .compose(done -> ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> known.getAsync(OLDEST)))
                .onSuccess(oldest -> {
                    if (oldest != null) {
                        quorumCheck.learn(oldest);
                    }
                    completeWaiting();
                    vertx.setPeriodic(CHECK_MILLIS, timer -> storeOldest(vertx, known));
                })
                .mapEmpty();
    }

    /** Announces to all members that this process leaves. Blocks. */
    public void leave() {
        if (hazelcast.getLifecycleService().isRunning()) {
            leaving().publish(node);
        }
    }

    /** Ignores the announcement of this process, because it works until all partitions are handed over. */
    private void leaves(Message<String> message) {
        if (!node.equals(message.getMessageObject())) {
            quorumCheck.leaves(message.getMessageObject(), visible(), now());
        }
    }

    private ITopic<String> leaving() {
        return hazelcast.getTopic(LEAVING);
    }

    public boolean isMet() {
        return pauseDetector.isActive(now()) && quorumCheck.isMet(visible(), now());
    }

    /** Whether the visible members are a quorum without a waiver or a tie-break. */
    public boolean hasMajority() {
        return quorumCheck.isMajority(visible().size());
    }

    /** Applies an operator's confirmation that the other members are gone. It expires unless it is renewed. */
    public void waive() {
        quorumCheck.waive(now());
    }

    /** Completes when there is a quorum. */
    public Future<Void> met() {
        Promise<Void> promise = Promise.promise();
        synchronized (waiting) {
            waiting.add(promise);
        }
        completeWaiting();
        return promise.future();
    }

    public int minimum() {
        return quorumCheck.minimum();
    }

    public Health.Status status() {
        return isMet()
                ? Health.Status.up(visible().size() + " members visible, " + quorumCheck.minimum() + " required")
                : Health.Status.down(refusal());
    }

    /** The reason why there is no quorum. */
    public String refusal() {
        return pauseDetector.isActive(now())
                ? quorumCheck.refusal(visible())
                : "suspended: this process was paused, and other members may have removed it";
    }

    /** Stores the oldest member again after a merge, because the stored value may be lost. */
    public void merged() {
        stored = false;
        completeWaiting();
    }

    /** Completes the futures of {@link #met} if there is a quorum. */
    void completeWaiting() {
        if (!isMet()) {
            return;
        }
        List<Promise<Void>> ready;
        synchronized (waiting) {
            ready = List.copyOf(waiting);
            waiting.clear();
        }
        ready.forEach(Promise::tryComplete);
    }

    /** The ids of the members that count, the oldest first. */
    public static List<String> countedMembers(Collection<Member> members) {
        List<String> counted = new ArrayList<>(members.size());
        for (Member member : members) {
            if (!member.isLiteMember()) {
                String id = member.getAttribute(ClusterNames.NODE);
                counted.add(id == null ? member.getUuid().toString() : id);
            }
        }
        return counted;
    }

    private long now() {
        return clock.monotonicMillis();
    }

    private void detectPause() {
        long pausedMillis = pauseDetector.update(now());
        if (pausedMillis > 0) {
            LOG.warn(
                    "this process was paused for {} ms, suspending its work for {} ms until its view of the cluster is"
                            + " current",
                    pausedMillis,
                    PauseDetector.RECOVERY_MILLIS);
        }
    }

    /** Stores the oldest member. Only the oldest member does so, so there is one writer. */
    private void storeOldest(Vertx vertx, IMap<String, String> known) {
        completeWaiting();
        boolean isOldest = node.equals(quorumCheck.oldest());
        if (!isOldest) {
            stored = false;
        } else if (!stored && isMet()) {
            ClusterRetry.once(vertx.getOrCreateContext(), () -> known.setAsync(OLDEST, node))
                    .onSuccess(set -> stored = true)
                    .onFailure(failure -> LOG.warn("cannot store the oldest member, retrying", failure));
        }
    }

    private List<String> visible() {
        return hazelcast.getLifecycleService().isRunning()
                ? countedMembers(hazelcast.getCluster().getMembers())
                : List.of();
    }
}
