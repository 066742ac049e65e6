package dev.bourse.standalone;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.marketdata.multicast.MulticastCommand;
import dev.bourse.platform.launch.Application;
import dev.bourse.standalone.analyse.AnalyseCommand;
import dev.bourse.standalone.analyse.Rehearsal;
import dev.bourse.standalone.backtest.BacktestCommand;
import dev.bourse.standalone.configure.ConfigCommand;
import dev.bourse.standalone.report.ReportCommand;
import dev.bourse.standalone.restore.RestoreCommand;
import dev.bourse.standalone.servers.ServersGroup;
import dev.bourse.standalone.status.StatusCommand;
import dev.bourse.standalone.supervise.SuperviseCommand;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import java.util.Arrays;

/** The main class of the standalone jar. It runs all groups in one process. */
public final class StandaloneApplication {
    private static final int EXCHANGE_ENDED = 3;

    private StandaloneApplication() {}

    /**
     * Runs all groups until the process is ended, or a command if the first argument is its name: {@code analyse}
     * analyses a file, {@code backtest} trades in it, {@code rehearse} trains the AOT cache of both, {@code supervise}
     * runs a cluster of processes, {@code status} shows the state of a cluster, {@code config} shows and changes the
     * configuration, {@code report} prints a report, {@code restore} restores an archive, {@code trading} runs the
     * services of a supervised exchange.
     *
     * <p>If the exchange cannot continue, the process ends with exit code 3.
     */
    public static void main(String[] arguments) {
        String command = arguments.length == 0 ? "" : arguments[0];
        String[] rest = arguments.length == 0 ? arguments : Arrays.copyOfRange(arguments, 1, arguments.length);
        switch (command) {
            case "analyse" -> AnalyseCommand.main(rest);
            case "rehearse" -> Rehearsal.run();
            case "backtest" -> BacktestCommand.main(rest);
            case "restore" -> RestoreCommand.main(rest);
            case "report" -> ReportCommand.main(rest);
            case "supervise" -> SuperviseCommand.main(rest);
            case "trading" -> Application.main(rest, TradingGroup.withRemoteExchange());
            case "status" -> StatusCommand.main(rest);
            case "multicast" -> System.exit(MulticastCommand.run(rest));
            case "config" -> ConfigCommand.main(rest);
            default -> run(arguments);
        }
    }

    private static void run(String[] arguments) {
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
