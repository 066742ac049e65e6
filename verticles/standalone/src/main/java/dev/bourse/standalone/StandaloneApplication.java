package dev.bourse.standalone;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.platform.launch.Application;
import dev.bourse.standalone.servers.ServersGroup;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;

/** The main class of the standalone jar. It runs all groups in one process. */
public final class StandaloneApplication {
    private static final int EXCHANGE_ENDED = 3;

    private StandaloneApplication() {}

    /** Runs all groups until the process is ended. If the exchange cannot continue, it ends with exit code 3. */
    public static void main(String[] arguments) {
        TradingGroup trading = new TradingGroup(StandaloneApplication::end);
        Application.main(
                arguments,
                new ServersGroup(),
                new DataGroup(trading::feed, trading.started()),
                new StateGroup(),
                new ClassificationGroup(),
                trading.page(),
                trading);
    }

    private static void end(String why) {
        System.err.println("bourse: the exchange ended: " + why);
        System.exit(EXCHANGE_ENDED);
    }
}
