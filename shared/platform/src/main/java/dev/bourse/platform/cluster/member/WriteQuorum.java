package dev.bourse.platform.cluster.member;

import com.hazelcast.cluster.Member;
import com.hazelcast.splitbrainprotection.HeartbeatAware;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionFunction;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Tells Hazelcast whether this member may accept writes. Only members with a recent heartbeat count.
 *
 * <p>The member list alone is not enough, because Hazelcast removes unreachable members one by one. After the first
 * removal, a minority still lists a majority for up to a second. It could then acknowledge writes without a backup, or
 * take over a partition with a higher epoch, so that its stale log would win the merge. Thread-safe.
 */
public final class WriteQuorum implements SplitBrainProtectionFunction, HeartbeatAware {
    private final QuorumCheck quorumCheck;
    private final PauseDetector pauseDetector;
    private final LongSupplier monotonicMillis;
    private final Map<UUID, Long> lastHeartbeats = new HashMap<>();

    public WriteQuorum(QuorumCheck quorumCheck, PauseDetector pauseDetector, LongSupplier monotonicMillis) {
        this.quorumCheck = quorumCheck;
        this.pauseDetector = pauseDetector;
        this.monotonicMillis = monotonicMillis;
    }

    @Override
    public synchronized void onHeartbeat(Member member, long timestamp) {
        lastHeartbeats.put(member.getUuid(), monotonicMillis.getAsLong());
    }

    @Override
    public synchronized boolean apply(Collection<Member> members) {
        long now = monotonicMillis.getAsLong();
        lastHeartbeats.keySet().retainAll(members.stream().map(Member::getUuid).toList());
        List<Member> responsive = members.stream()
                .filter(member -> member.localMember() || hasRecentHeartbeat(member, now))
                .toList();
        return pauseDetector.isActive(now) && quorumCheck.isMet(Quorum.countedMembers(responsive), now);
    }

    private boolean hasRecentHeartbeat(Member member, long now) {
        return now - lastHeartbeats.computeIfAbsent(member.getUuid(), joined -> now) < pauseDetector.maxPauseMillis();
    }
}
