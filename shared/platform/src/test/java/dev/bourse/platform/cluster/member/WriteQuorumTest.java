package dev.bourse.platform.cluster.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import java.net.InetAddress;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nine members in three zones, as the first member sees them. */
class WriteQuorumTest {
    private final List<Member> members =
            IntStream.range(0, 9).mapToObj(WriteQuorumTest::member).toList();
    private final PauseDetector pauseDetector = new PauseDetector();
    private long now;
    private final WriteQuorum quorum = new WriteQuorum(new QuorumCheck(5, 9), pauseDetector, () -> now);

    @BeforeEach
    void membersCountBeforeTheirFirstHeartbeat() {
        pauseDetector.heartbeatTimeout(5_000);
        assertThat(quorum.apply(members)).isTrue();
    }

    @Test
    void anIsolatedZoneRejectsWritesWhileItStillListsAMajority() {
        heartbeats(999, members.subList(1, 8));
        heartbeats(5_000, members.subList(1, 3));

        assertThat(quorum.apply(members.subList(0, 8))).isFalse();
    }

    @Test
    void twoZonesKeepWriting() {
        heartbeats(5_000, members.subList(1, 6));

        assertThat(quorum.apply(members)).isTrue();
    }

    @Test
    void writesResumeWithTheHeartbeats() {
        now = 4_000;
        assertThat(quorum.apply(members)).isFalse();

        heartbeats(4_100, members.subList(1, 5));
        assertThat(quorum.apply(members)).isTrue();
    }

    private void heartbeats(long millis, List<Member> senders) {
        now = millis;
        senders.forEach(sender -> quorum.onHeartbeat(sender, millis));
    }

    private static Member member(int number) {
        return new MemberImpl.Builder(new Address(InetAddress.getLoopbackAddress(), 5701 + number))
                .version(MemberVersion.UNKNOWN)
                .uuid(new UUID(0, number))
                .localMember(number == 0)
                .build();
    }
}
