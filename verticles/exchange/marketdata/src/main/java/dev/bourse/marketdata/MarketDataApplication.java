package dev.bourse.marketdata;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;

/** Runs the market data group in its own process. */
public final class MarketDataApplication {
    private MarketDataApplication() {}

    /** Runs until the process is stopped. */
    public static void main(String[] arguments) {
        Application.main(arguments, group());
    }

    /** The group that follows a running exchange. */
    public static Group group() {
        return new MarketDataGroup(settings -> ConnectedOutputs.of(settings, "marketdata"));
    }
}
