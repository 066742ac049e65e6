package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.VersionFile;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterVersionTest {
    private static final int OWN = DataVersion.NEWEST;

    @Test
    void aProcessJoinsWhileOneOtherMemberHasItsVersion(@TempDir Path folder) {
        ClusterVersion.follow(
                cluster(member(true, OWN), member(false, OWN), member(false, OWN + 1)), Optional.of(folder));

        assertThat(DataVersion.ofCluster()).isEqualTo(OWN);
        assertThat(VersionFile.require(folder)).isEqualTo(OWN);
    }

    @Test
    void aProcessIsRefusedIfAllOtherMembersAreNewer(@TempDir Path folder) {
        assertThatThrownBy(() ->
                        ClusterVersion.follow(cluster(member(true, OWN), member(false, OWN + 1)), Optional.of(folder)))
                .isInstanceOf(StartFailure.class)
                .hasMessageStartingWith("the cluster has version " + (OWN + 1));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aProcessIsRefusedIfAnotherMemberAppliesThePipelineRulesOfVersion3(@TempDir Path folder) {
        assertThatThrownBy(() -> ClusterVersion.follow(
                        cluster(member(true, OWN), member(false, OWN), member(false, 3)), Optional.of(folder)))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("Stop all members of earlier releases first");
        assertThat(folder).isEmptyDirectory();
    }

    private static Cluster cluster(Member... members) {
        return answering(Cluster.class, Map.of("getMembers", Set.of(members), "addMembershipListener", new UUID(0, 0)));
    }

    private static Member member(boolean local, int version) {
        return answering(
                Member.class,
                Map.of(
                        "localMember",
                        local,
                        "getAttribute",
                        String.valueOf(version),
                        "hashCode",
                        version,
                        "equals",
                        false));
    }

    private static <T> T answering(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.get(method.getName())));
    }
}
