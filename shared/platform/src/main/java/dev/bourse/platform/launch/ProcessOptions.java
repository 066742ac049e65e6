package dev.bourse.platform.launch;

import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.cluster.replay.LogFolder;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.store.ConfigurationOptions;
import dev.bourse.platform.management.ManagementOptions;
import dev.bourse.platform.telemetry.LatencyThresholds;
import dev.bourse.platform.telemetry.LoggingOptions;
import java.util.Arrays;
import java.util.Set;

/**
 * The options of every process.
 *
 * @param supervised whether the process ends when its standard input ends
 * @param killable whether operators may kill the process from the console
 */
record ProcessOptions(
        ClusterOptions cluster,
        ManagementOptions management,
        LoggingOptions logging,
        ConfigurationOptions configuration,
        LatencyThresholds thresholds,
        boolean supervised,
        boolean killable) {
    /** The groups that persist the analysis by default. */
    private static final Set<String> ANALYSIS_GROUPS =
            Set.of("data", "state", "classification", "web", "history", "admin");

    /**
     * @param groups the groups of the process. A process with several groups joins no cluster unless the settings say
     *     so
     */
    static ProcessOptions from(Settings settings, Group... groups) {
        boolean standalone = groups.length > 1;
        // Declares the market's settings in every process, so that all processes can be given the same ones.
        MarketOptions.from(settings);
        if (Arrays.stream(groups).map(Group::name).anyMatch(ANALYSIS_GROUPS::contains)
                && settings.flag("cluster.join", !standalone)) {
            if (settings.text(LogFolder.KEY).isEmpty()) {
                settings.provide(LogFolder.KEY, LogFolder.ofCluster(settings).toString());
            }
            if (settings.text(LogFolder.KEY).isEmpty()) {
                settings.fault(LogFolder.KEY, "must be a directory in a cluster, which recovers from it, but is empty");
            }
        }
        return new ProcessOptions(
                ClusterOptions.from(settings, !standalone),
                ManagementOptions.from(settings, standalone ? "standalone" : groups[0].name()),
                LoggingOptions.from(settings, !standalone),
                ConfigurationOptions.from(settings),
                LatencyThresholds.from(settings),
                settings.flag("node.supervised", false),
                settings.flag("node.killable", false));
    }
}
