package dev.bourse.cli.cluster;

import dev.bourse.admin.AdminGroup;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.dialect.DialectGroup;
import dev.bourse.exchange.ExchangeApplication;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayApplication;
import dev.bourse.history.HistoryGroup;
import dev.bourse.marketdata.MarketDataApplication;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.reporting.ReportingGroup;
import dev.bourse.standalone.trading.TradingGroup;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.util.List;
import java.util.Locale;

/** The groups that {@code bourse start} runs as a process of their own. */
public enum GroupName {
    DATA,
    STATE,
    CLASSIFICATION,
    WEB,
    ADMIN,
    EXCHANGE,
    GATEWAY,
    MARKETDATA,
    HISTORY,
    REPORTING,
    FIX,
    /** The gateway, all services of an exchange and simulated traders, as {@code start demo} runs them. */
    TRADING;

    /** The main class by name, because it depends on this class. */
    private static final String PROGRAM = "dev.bourse.cli.Bourse";

    /** @param name in lower case, such as {@code data}, or the name of a process, such as {@code data-1} */
    public static GroupName of(String name) {
        return valueOf(name.replaceFirst("-\\d+$", "").toUpperCase(Locale.ROOT));
    }

    /** Creates the group. Only its own classes are loaded. */
    public Group create() {
        return switch (this) {
            case DATA -> new DataGroup();
            case STATE -> new StateGroup();
            case CLASSIFICATION -> new ClassificationGroup();
            case WEB -> new WebGroup();
            case ADMIN -> new AdminGroup();
            case EXCHANGE -> ExchangeApplication.group();
            case GATEWAY -> DialectGroup.including(GatewayApplication.group());
            case MARKETDATA -> MarketDataApplication.group();
            case HISTORY -> new HistoryGroup();
            case REPORTING -> new ReportingGroup();
            case FIX -> new FixGroup();
            case TRADING -> TradingGroup.withRemoteExchange();
        };
    }

    /**
     * The command line of {@code bourse start GROUP} on the class path of this JVM, in a list that can be changed.
     *
     * @param flags options of the new JVM
     */
    public List<String> command(List<String> flags, List<String> settings) {
        List<String> command = JavaCommand.of(PROGRAM, flags.toArray(String[]::new));
        command.addAll(List.of("start", toString()));
        command.addAll(settings);
        return command;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
