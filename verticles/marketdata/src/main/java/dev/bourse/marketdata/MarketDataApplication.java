package dev.bourse.marketdata;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.marketdata.outputs.JournalOutputs;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;

/** Runs the market data group in its own process. */
public final class MarketDataApplication {
    private MarketDataApplication() {}

    /** Runs until the process is stopped. */
    public static void main(String[] arguments) {
        Application.main(arguments, group());
    }

    /** The group that follows a running exchange, or a journal if the settings name one. */
    public static Group group() {
        return new MarketDataGroup(MarketDataApplication::outputs);
    }

    private static FollowedOutputs.Source outputs(Settings settings, MarketDataOptions options) {
        return options.journal()
                .<FollowedOutputs.Source>map(JournalOutputs::source)
                .orElseGet(() -> ConnectedOutputs.of(settings, "marketdata"));
    }
}
