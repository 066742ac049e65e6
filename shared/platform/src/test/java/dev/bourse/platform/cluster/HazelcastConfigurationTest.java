package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.splitbrainprotection.SplitBrainProtectionOn;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.PauseDetector;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.cluster.member.QuorumCheck;
import dev.bourse.platform.cluster.ownership.HighestMergePolicy;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Combines the settings with {@code cluster.xml}. */
class HazelcastConfigurationTest {
    private static final List<String> MAPS = List.of("bourse.leases", "bourse.participants", "bourse.log.ticks");

    @Test
    void withAMinimumFewerMembersCannotChangeBoursesMaps() {
        Config config = config(Map.of("cluster.minimum", "3"));

        for (String map : MAPS) {
            String protection = config.findMapConfig(map).getSplitBrainProtectionName();
            assertThat(config.getSplitBrainProtectionConfig(protection))
                    .as(map)
                    .satisfies(found -> assertThat(found.isEnabled()).isTrue())
                    .satisfies(
                            found -> assertThat(found.getMinimumClusterSize()).isEqualTo(3))
                    .satisfies(found -> assertThat(found.getProtectOn()).isEqualTo(SplitBrainProtectionOn.WRITE));
        }
        assertThat(config.findMapConfig("__vertx.nodeInfo").getSplitBrainProtectionName())
                .isNull();
    }

    @Test
    void withoutAMinimumEveryMemberCanChangeThem() {
        for (String map : MAPS) {
            assertThat(config(Map.of()).findMapConfig(map).getSplitBrainProtectionName())
                    .as(map)
                    .isNull();
        }
        assertThat(config(Map.of("cluster.minimum", "3", "cluster.join", "false"))
                        .findMapConfig("bourse.leases")
                        .getSplitBrainProtectionName())
                .as("a process without a cluster needs no quorum")
                .isNull();
    }

    @Test
    void everyMapHasTheConfiguredBackupsAndTheMemberNamesItsFailureDomain() {
        Config config = config(Map.of("cluster.backups", "2", "cluster.failure-domain", "east"));

        assertThat(config.getMapConfigs().values())
                .extracting(MapConfig::getTotalBackupCount)
                .containsOnly(2);
        assertThat(config.getMapConfigs().values())
                .filteredOn(map -> map.getBackupCount() == 0)
                .extracting(MapConfig::getName)
                .containsOnly("bourse.leases");
        assertThat(config.getMultiMapConfig("__vertx.subs").getAsyncBackupCount())
                .isEqualTo(2);
        assertThat(config.getMemberAttributeConfig().getAttribute(ClusterNames.FAILURE_DOMAIN))
                .isEqualTo("east");
    }

    @Test
    void afterASplitTheLogsOfTheSmallerHalfAreDroppedAndTheHighestLeasesStay() {
        Config config = config(Map.of());

        assertThat(config.findMapConfig("bourse.log.ticks")
                        .getMergePolicyConfig()
                        .getPolicy())
                .isEqualTo("DiscardMergePolicy");

        assertThat(config.findMapConfig("bourse.leases").getMergePolicyConfig().getPolicy())
                .isEqualTo(HighestMergePolicy.class.getName());
    }

    @Test
    void theMinimumDefaultsToHalfOfTheSize() {
        Config config = config(Map.of("cluster.size", "6"));

        assertThat(config.getSplitBrainProtectionConfig(ClusterNames.QUORUM).getMinimumClusterSize())
                .isEqualTo(3);
    }

    @Test
    void aMinimumBelowHalfOfTheSizeIsRejected() {
        Settings settings = Settings.of(Map.of("cluster.size", "6", "cluster.minimum", "2"));
        ClusterOptions.from(settings, true);
        assertThat(settings.faults())
                .containsExactly("cluster.minimum: must be at least 3 with cluster.size=6, but is 2");
    }

    @Test
    void withAMinimumAProcessDetectsAPauseBeforeOthersRemoveIt() {
        PauseDetector needed = new PauseDetector();
        config(Map.of("cluster.minimum", "2"), needed);
        needed.update(0);
        assertThat(needed.isActive(3_749)).isTrue();
        assertThat(needed.isActive(3_750)).isFalse();

        PauseDetector free = new PauseDetector();
        config(Map.of(), free);
        free.update(0);
        assertThat(free.isActive(60_000)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.2", "10.0.*.*", "0.0.0.0", "fd00::1", "127.example.com"})
    void aMemberThatOtherHostsCanReachNeedsAQuorum(String host) {
        assertThatThrownBy(() -> config(Map.of("cluster.host", host)))
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll("cluster.size is not set", host, "cluster.minimum");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<interfaces enabled='true'><interface>10.0.0.*</interface></interfaces>",
                "<join><tcp-ip enabled='true'><member>127.0.0.1</member><member>other</member></tcp-ip></join>",
                "<join><multicast enabled='true'/></join>",
                "<public-address>10.0.0.2</public-address>"
            })
    void aClusterXmlForSeveralHostsNeedsAQuorum(String network, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("cluster.xml"),
                "<hazelcast xmlns='http://www.hazelcast.com/schema/config'><network>" + network
                        + "</network></hazelcast>");

        assertThatThrownBy(() -> config(Map.of("cluster.config", file.toString())))
                .hasMessageContaining("cluster.size is not set");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.2, cluster.size, 3",
        "10.0.0.2, cluster.minimum, 1",
        "10.0.0.2, cluster.join, false",
        "127.0.0.2, cluster.size, 0",
        "::1, cluster.size, 0"
    })
    void aMemberStartsWithAnExplicitChoiceOrOnLoopback(String host, String key, String value) {
        assertThatCode(() -> config(Map.of("cluster.host", host, key, value))).doesNotThrowAnyException();
    }

    private static Config config(Map<String, String> values) {
        return config(values, new PauseDetector());
    }

    private static Config config(Map<String, String> values, PauseDetector pauseDetector) {
        ClusterOptions options = ClusterOptions.from(Settings.of(values), true);
        QuorumCheck quorumCheck =
                new QuorumCheck(options.quorum().minimum(), options.quorum().size());
        return HazelcastConfiguration.of(
                options, new ProcessIdentity("name", "node", List.of("state"), "version"), quorumCheck, pauseDetector);
    }

    @Test
    void membersHaveAttributesThatIdentifyThem() {
        assertThat(config(Map.of()).getMemberAttributeConfig().getAttributes())
                .containsEntry(ClusterNames.NAME, "name")
                .containsEntry(ClusterNames.GROUPS, "state")
                .containsEntry(
                        ClusterNames.PROCESS,
                        Optional.of(ProcessHandle.current().pid())
                                .map(String::valueOf)
                                .orElseThrow())
                .containsKey(ClusterNames.STARTED);
    }
}
