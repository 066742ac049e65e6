package dev.bourse.standalone;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.exchange.ExchangeApplication;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.standalone.servers.ServersGroup;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;

/** The main class of the standalone jar. It runs all groups in one process. */
public final class StandaloneApplication {
    private StandaloneApplication() {}

    /** Runs until the process is stopped. The arguments are settings. {@code --help} lists them. */
    public static void main(String[] arguments) {
        Application.main(arguments, groups());
    }

    /** All groups, connected with each other. If the exchange cannot continue, the process ends. */
    public static Group[] groups() {
        TradingGroup trading = new TradingGroup(ExchangeApplication::end);
        return new Group[] {
            new ServersGroup(),
            new DataGroup(trading::feed, trading.started()),
            new StateGroup(),
            new ClassificationGroup(),
            trading.page(),
            trading
        };
    }
}
