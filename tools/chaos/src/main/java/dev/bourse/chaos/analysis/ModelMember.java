package dev.bourse.chaos.analysis;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.core.LifecycleService;
import com.hazelcast.map.IMap;
import com.hazelcast.topic.ITopic;
import com.hazelcast.topic.Message;
import com.hazelcast.topic.MessageListener;
import com.hazelcast.version.MemberVersion;
import dev.bourse.chaos.seed.PartialStub;
import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.platform.cluster.member.ClusterNames;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The Hazelcast instance of one process, with its own view of the members. It also stands for the instance's cluster,
 * lifecycle and topic, whose methods are called through {@link PartialStub}.
 */
final class ModelMember {
    private static final UUID REGISTRATION = new UUID(0, 0);

    private final World world;
    private final HazelcastModel model;
    private final SimulatedProcess process;
    private final boolean hasData;
    private final Member member;
    private final Cluster cluster = PartialStub.of(Cluster.class, this);
    private final LifecycleService lifecycle = PartialStub.of(LifecycleService.class, this);
    private final SimulatedProcess.Lane events;
    private final Map<String, ModelMap> maps = new HashMap<>();
    private final List<MembershipListener> membershipListeners = new ArrayList<>();
    private final List<LifecycleListener> lifecycleListeners = new ArrayList<>();
    private final List<MessageListener<Object>> topicListeners = new ArrayList<>();
    private HazelcastModel.@Nullable Side side;
    private Set<Member> view = Set.of();
    private BooleanSupplier quorum = () -> true;
    private long heard;
    private int sides;

    /** @param disk the id of its directory, or empty for a lite member */
    ModelMember(World world, HazelcastModel model, SimulatedProcess process, Optional<String> disk, String domain) {
        this.world = world;
        this.model = model;
        this.process = process;
        this.hasData = disk.isPresent();
        Map<String, String> attributes = new HashMap<>(Map.of(
                ClusterNames.NAME,
                process.name(),
                ClusterNames.NODE,
                process.toString(),
                ClusterNames.FAILURE_DOMAIN,
                domain));
        disk.ifPresent(id -> attributes.put(ClusterNames.DISK, id));
        events = process.lane();
        member = new MemberImpl.Builder(new Address(InetAddress.getLoopbackAddress(), process.number()))
                .version(MemberVersion.UNKNOWN)
                .uuid(new UUID(0, process.number()))
                .liteMember(!hasData)
                .attributes(attributes)
                .build();
    }

    HazelcastInstance instance() {
        return PartialStub.of(HazelcastInstance.class, this);
    }

    SimulatedProcess process() {
        return process;
    }

    boolean hasData() {
        return hasData;
    }

    HazelcastModel.Side side() {
        return Objects.requireNonNull(side);
    }

    /** Sets the split-brain protection. */
    void protect(BooleanSupplier isMet) {
        quorum = isMet;
    }

    boolean hasQuorum() {
        return quorum.getAsBoolean();
    }

    /** Whether a call of this member can reach another one and be answered. */
    boolean reaches(@Nullable ModelMember other) {
        return other != null
                && side().members.contains(this)
                && other.process.isRunning()
                && world.network().connects(process, other.process);
    }

    long silentMillis(boolean isHeard) {
        heard = isHeard ? world.now() : heard;
        return (world.now() - heard) / 1_000_000;
    }

    void enter(HazelcastModel.Side next) {
        side = next;
        sides++;
        heard = world.now();
        see(next.members);
    }

    /** Updates this member's view of the members after a network delay. */
    void learn(List<ModelMember> members) {
        int of = sides;
        events.add(world.network().delay(), () -> {
            if (of == sides) {
                see(members);
            }
        });
    }

    void merged() {
        events.add(() -> lifecycleListeners.forEach(
                listener -> listener.stateChanged(new LifecycleEvent(LifecycleEvent.LifecycleState.MERGED))));
    }

    void entryChanged(String name, Object key, @Nullable Object value) {
        ModelMap map = maps.get(name);
        if (map != null && map.isFollowed()) {
            events.add(world.network().delay(), () -> map.report(key, value));
        }
    }

    private void see(List<ModelMember> members) {
        Set<Member> before = view;
        Set<Member> now = new LinkedHashSet<>();
        members.forEach(each -> now.add(each.member));
        view = Collections.unmodifiableSet(now);
        for (MembershipListener listener : membershipListeners) {
            before.stream()
                    .filter(each -> !now.contains(each))
                    .forEach(each -> listener.memberRemoved(
                            new MembershipEvent(cluster, each, MembershipEvent.MEMBER_REMOVED, now)));
            now.stream()
                    .filter(each -> !before.contains(each))
                    .forEach(each -> listener.memberAdded(
                            new MembershipEvent(cluster, each, MembershipEvent.MEMBER_ADDED, now)));
        }
    }

    IMap<Object, Object> getMap(String name) {
        return PartialStub.of(IMap.class, maps.computeIfAbsent(name, first -> new ModelMap(world, model, this, name)));
    }

    Cluster getCluster() {
        return cluster;
    }

    Set<Member> getMembers() {
        return view;
    }

    Member getLocalMember() {
        return member;
    }

    UUID addMembershipListener(MembershipListener listener) {
        membershipListeners.add(listener);
        return REGISTRATION;
    }

    LifecycleService getLifecycleService() {
        return lifecycle;
    }

    boolean isRunning() {
        return true;
    }

    UUID addLifecycleListener(LifecycleListener listener) {
        lifecycleListeners.add(listener);
        return REGISTRATION;
    }

    /** The analysis has one topic. */
    ITopic<Object> getTopic(String name) {
        return PartialStub.of(ITopic.class, this);
    }

    UUID addMessageListener(MessageListener<Object> listener) {
        topicListeners.add(listener);
        return REGISTRATION;
    }

    void publish(Object message) {
        for (ModelMember other : side().members) {
            other.events.add(() -> other.topicListeners.forEach(
                    listener -> listener.onMessage(new Message<>("topic", message, 0, member))));
        }
    }

    @Override
    public String toString() {
        return process.toString();
    }
}
