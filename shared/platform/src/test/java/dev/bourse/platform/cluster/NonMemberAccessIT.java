package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.ProtocolType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.SerializationServiceBuilder;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import io.vertx.core.internal.VertxInternal;
import java.util.Map;
import java.util.Objects;
import javax.management.BadAttributeValueExpException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Processes outside the cluster cannot access a member. */
class NonMemberAccessIT {
    private static final int SHORT_MILLIS = 300;

    @Test
    @DisplayName("Clients cannot connect to the port of the members, and other classes are not deserialized")
    void membersRejectClients() {
        try (TestNode node = TestNode.alone()) {
            HazelcastInstance member = node.node().hazelcast();
            Address address = member.getCluster().getLocalMember().getAddress();

            assertThat(address.getHost()).isEqualTo("127.0.0.1");
            assertThatThrownBy(() ->
                            client(member.getConfig().getClusterName(), address).shutdown())
                    .isInstanceOf(IllegalStateException.class);

            SerializationServiceBuilder plain = new DefaultSerializationServiceBuilder();
            Data bytes = plain.build().toData(new BadAttributeValueExpException("a known gadget"));
            SerializationService ours = ((SerializationServiceSupport) member).getSerializationService();
            assertThatThrownBy(() -> ours.toObject(bytes)).hasStackTraceContaining("is not allowed");
        }
    }

    @Test
    @DisplayName("A process without a cluster has no event bus port and a random cluster name")
    void nobodyCanJoinAStandaloneProcess() {
        try (TestNode node = TestNode.alone()) {
            assertThat(((VertxInternal) node.node().vertx()).isClustered()).isFalse();
            assertThat(node.node().hazelcast().getConfig().getClusterName())
                    .matches("bourse-alone-[0-9a-f]{8}-[0-9a-f-]{27}");
        }
    }

    @Test
    @DisplayName("If it is enabled, Management Center connects from this machine with the cluster's name")
    void managementCenterConnects() {
        try (TestNode node =
                TestNode.start(Map.of("cluster.join", "false", "cluster.management-center", "true"), "test")) {
            Address address = Objects.requireNonNull(node.node()
                    .hazelcast()
                    .getCluster()
                    .getLocalMember()
                    .getAddressMap()
                    .get(EndpointQualifier.resolve(ProtocolType.CLIENT, null)));

            HazelcastInstance client = client("bourse", address);

            assertThat(address.getHost()).isEqualTo("127.0.0.1");
            assertThat(client.getCluster().getMembers()).hasSize(1);
            client.shutdown();
        }
    }

    private static HazelcastInstance client(String cluster, Address address) {
        ClientConfig config = new ClientConfig().setClusterName(cluster);
        config.setProperty("hazelcast.logging.type", "slf4j");
        config.getNetworkConfig().addAddress(address.getHost() + ":" + address.getPort());
        config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(SHORT_MILLIS);
        return HazelcastClient.newHazelcastClient(config);
    }
}
