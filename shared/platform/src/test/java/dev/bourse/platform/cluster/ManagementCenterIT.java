package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.instance.EndpointQualifier;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Program;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Hazelcast client in another network namespace stands in for Management Center. */
class ManagementCenterIT {
    private static final String SETTING = "cluster.management-center-host";
    private static final String HOST = "198.18.58.1";

    private final TestNode.TestCluster cluster = TestNode.cluster().with("cluster.management-center", "true");

    @Test
    @Tag("long")
    void aRemoteClientIsRejectedByDefaultAndOtherwiseReachesEveryMember() {
        Program.run("sh", "-c", "ip link del bourse-mc; ip netns del bourse-mc");
        assumeTrue(
                Program.run("sh", "-c", "ip netns add bourse-mc").code() == 0,
                "this user cannot create network namespaces");
        try {
            Program.runOrThrow("sh", "-ec", """
        ip link add bourse-mc type veth peer name eth0 netns bourse-mc
        ip addr add 198.18.58.1/30 dev bourse-mc
        ip link set bourse-mc up
        ip -n bourse-mc addr add 198.18.58.2/30 dev eth0
        ip -n bourse-mc link set eth0 up
        """);
            try (TestNode member = cluster.start("state")) {
                assertThat(connect(member)).contains("Unable to connect to any cluster");
            }
            try (TestNode first = cluster.with(SETTING, HOST).start("state");
                    TestNode _ = cluster.with(SETTING, HOST).start("state")) {
                assertThat(connect(first)).contains("connected to 2 members");
            }
        } finally {
            Program.run("sh", "-c", "ip link del bourse-mc; ip netns del bourse-mc");
        }
    }

    @Test
    void theHostRequiresTheOptionAndAnAddressThatClientsCanUse() {
        Settings settings = Settings.of(Map.of(SETTING, HOST));
        ClusterOptions.from(settings, false);
        assertThat(settings.faults()).singleElement().asString().contains("requires cluster.management-center");
        assertThatThrownBy(() -> cluster.with(SETTING, "0.0.0.0").start("state").close())
                .hasMessageContaining(SETTING);
    }

    private String connect(TestNode member) {
        int port = member.node()
                .hazelcast()
                .getCluster()
                .getLocalMember()
                .getSocketAddress(EndpointQualifier.CLIENT)
                .getPort();
        ProcessBuilder command = new ProcessBuilder("ip", "netns", "exec", "bourse-mc");
        command.command().addAll(JavaCommand.of(RemoteClient.class, JavaCommand.quick()));
        command.command().addAll(List.of(cluster.name(), HOST + ":" + port));
        return Program.run(command).text();
    }

    static final class RemoteClient {
        private RemoteClient() {}

        /** A client connects to every advertised address before its start returns. */
        public static void main(String[] arguments) {
            ClientConfig config = new ClientConfig().setClusterName(arguments[0]);
            config.getNetworkConfig().addAddress(arguments[1]);
            config.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(3_000);
            HazelcastClientProxy client = (HazelcastClientProxy) HazelcastClient.newHazelcastClient(config);
            IO.println("connected to "
                    + client.client
                            .getConnectionManager()
                            .getActiveConnections()
                            .size() + " members");
            client.shutdown();
        }
    }
}
