package dev.bourse.cli;

import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.cli.analyse.Rehearsal;
import dev.bourse.cli.backtest.BacktestCommand;
import dev.bourse.cli.configure.ConfigCommand;
import dev.bourse.cli.report.ReportCommand;
import dev.bourse.cli.restore.RestoreCommand;
import dev.bourse.cli.status.StatusCommand;
import dev.bourse.cli.supervise.SuperviseCommand;
import dev.bourse.marketdata.multicast.MulticastCommand;
import dev.bourse.platform.launch.Application;
import dev.bourse.standalone.StandaloneApplication;
import dev.bourse.standalone.trading.TradingGroup;
import java.util.Arrays;

/** The main class of the command line. */
public final class Bourse {
    private Bourse() {}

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
            default -> StandaloneApplication.main(arguments);
        }
    }
}
