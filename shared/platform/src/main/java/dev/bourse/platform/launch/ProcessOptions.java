package dev.bourse.platform.launch;

import dev.bourse.platform.cluster.ClusterOptions;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.store.ConfigurationOptions;
import dev.bourse.platform.management.ManagementOptions;
import dev.bourse.platform.telemetry.LatencyThresholds;
import dev.bourse.platform.telemetry.LoggingOptions;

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

    /**
     * @param groups the groups of the process. A process with several groups joins no cluster unless the settings say
     *     so
     */
    static ProcessOptions from(Settings settings, Group... groups) {
        boolean standalone = groups.length > 1;
        // Declares the market's settings in every process, so that all processes can be given the same ones.
        MarketOptions.from(settings);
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
