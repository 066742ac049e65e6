package dev.bourse.cli.supervise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The arguments of each process of a local cluster. */
class ClusterPlanTest {
    @Test
    void processesHaveDifferentNamesAndPortsAndNeedAMajority() {
        ClusterPlan plan = ClusterPlan.of(counts(2, 2, 2, 2), Map.of(), -1, -1, -1);

        assertThat(plan.members())
                .extracting(ClusterPlan.Member::name, ClusterPlan.Member::managementPort, ClusterPlan.Member::webPort)
                .containsExactly(
                        Tuple.tuple("data-1", 9081, -1),
                        Tuple.tuple("state-1", 9082, -1),
                        Tuple.tuple("classification-1", 9083, -1),
                        Tuple.tuple("web-1", 9084, 8080),
                        Tuple.tuple("data-2", 9091, -1),
                        Tuple.tuple("state-2", 9092, -1),
                        Tuple.tuple("classification-2", 9093, -1),
                        Tuple.tuple("web-2", 9094, 8081));
        assertThat(plan.members().getFirst().arguments())
                .containsExactly("--cluster.minimum=5", "--management.port=9081");
    }

    @Test
    void settingsOfAGroupArePassedToItsProcessesOnly() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("cluster.name", "x");
        settings.put("data.feed", "tcp");
        settings.put("state.size", "9");

        ClusterPlan plan = ClusterPlan.of(counts(1, 1, 0, 0), settings, 0, 0, 1);

        assertThat(plan.members())
                .extracting(ClusterPlan.Member::arguments)
                .containsExactly(
                        List.of("--cluster.name=x", "--data.feed=tcp", "--cluster.minimum=1", "--management.port=0"),
                        List.of("--cluster.name=x", "--state.size=9", "--cluster.minimum=1", "--management.port=0"));
    }

    @Test
    void filesAndAddressesOfOneProcessAreNumbered() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("log.file", "/var/log/bourse.log");
        settings.put("data.rejects.file", "some.where/rejects");
        settings.put("data.tcp.address", "127.0.0.1:9401");
        settings.put("data.http.address", "127.0.0.1:0");

        ClusterPlan plan = ClusterPlan.of(counts(2, 0, 0, 0), settings, -1, -1, -1);

        assertThat(plan.members().get(1).arguments())
                .containsExactly(
                        "--log.file=/var/log/bourse-data-2.log",
                        "--data.rejects.file=some.where/rejects-data-2",
                        "--data.tcp.address=127.0.0.1:9402",
                        "--data.http.address=127.0.0.1:0",
                        "--cluster.minimum=2",
                        "--management.port=9091");
    }

    @Test
    void onlyOneSideOfANetworkPartitionHasAMajority() {
        for (int members = 1; members < 100; members++) {
            assertThat(2 * ClusterPlan.majority(members)).isGreaterThan(members);
            assertThat(2 * (ClusterPlan.majority(members) - 1)).isLessThanOrEqualTo(members);
        }
    }

    @Test
    void theHistoryHasAPortThatNoOtherGroupHas() {
        ClusterPlan plan =
                ClusterPlan.of(Map.of("web", 1, "history", 1), Map.of("history.exchange", "false"), -1, -1, 1);

        assertThat(plan.members())
                .extracting(ClusterPlan.Member::name, ClusterPlan.Member::managementPort)
                .containsExactly(Tuple.tuple("web-1", 9084), Tuple.tuple("history-1", 9080));
        assertThat(plan.members().getLast().arguments()).contains("--history.exchange=false");
    }

    @Test
    void withTradingEachProcessAcceptsItsSettingsAndTheNodesStayOutOfTheCluster() {
        SuperviseCommand command = CommandLine.populateCommand(new SuperviseCommand(), "--trading");
        SettingSources sources = SettingSources.read(List.of("--gateway.port=7000", "--participants.rate=5"), Map.of());
        Map<String, List<String>> arguments = command.plan(sources, Settings.of(sources), Map.of()).members().stream()
                .collect(Collectors.toMap(ClusterPlan.Member::name, ClusterPlan.Member::arguments));

        assertThat(arguments).hasSize(12);
        assertThat(arguments.get("exchange-3"))
                .contains(
                        "--exchange.node=2",
                        "--cluster.join=false",
                        "--exchange.directory=data/trading/exchange/exchange-3");
        assertThat(arguments.get("web-2")).contains("--web.gateway=http://127.0.0.1:7000", "--cluster.minimum=5");
        assertThat(arguments.get("trading-1")).contains("--participants.rate=5");
    }

    @Test
    void theLocalMajorityIsNoQuorumForAClusterThatSpansHosts() {
        assertThatThrownBy(() -> plan("--cluster.host=10.0.0.2")).hasMessageContaining("cluster.size is not set");
        assertThat(plan("--cluster.host=10.0.0.2", "--cluster.size=27").members())
                .allSatisfy(
                        member -> assertThat(member.arguments()).contains("--cluster.size=27", "--cluster.minimum=14"));
    }

    private static ClusterPlan plan(String... arguments) {
        SettingSources sources = SettingSources.read(List.of(arguments), Map.of());
        return CommandLine.populateCommand(new SuperviseCommand()).plan(sources, Settings.of(sources), Map.of());
    }

    private static Map<String, Integer> counts(int data, int state, int classification, int web) {
        return Map.of("data", data, "state", state, "classification", classification, "web", web);
    }
}
