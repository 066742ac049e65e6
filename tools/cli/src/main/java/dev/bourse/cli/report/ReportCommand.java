package dev.bourse.cli.report;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse report}: prints a report of the exchange. The exit code is 1 if there is none. */
@Command(
        name = "report",
        exitCodeOnInvalidInput = 1,
        description = "Prints a report of the exchange.",
        footer = {
            "",
            "  trades          executions, newest first",
            "  orders          orders, newest first",
            "  tax             realised gains",
            "  journal         round trips, and as JSON the equity curve",
            "  settlement      net amounts of a trading day",
            "  customers       turnover and fees by customer and firm",
            "  execution       prices compared with the market",
            "  compliance      trading that an auditor should look at",
            "  reconciliation  differences between exchange, ledger and reports",
            "",
            "The password is BOURSE_PASSWORD, or that of the first operator in .bourse/gateway, or is asked for. The"
                    + " code of a second factor is BOURSE_CODE, or is asked for. If BOURSE_TOKEN has an access token,"
                    + " no login is needed."
        })
public final class ReportCommand implements Callable<Integer> {
    private final Map<String, String> environment;

    private enum Report {
        TRADES,
        ORDERS,
        TAX,
        JOURNAL,
        SETTLEMENT,
        CUSTOMERS,
        EXECUTION,
        COMPLIANCE,
        RECONCILIATION;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The parameters of the REST API, under its names. The server refuses those that a report does not have. */
    static final class Query {
        @Option(names = "--account", paramLabel = "ID", description = "Only this account.")
        @Nullable
        String account;

        @Option(names = "--symbol", paramLabel = "SYMBOL", description = "Only this instrument.")
        @Nullable
        String symbol;

        @Option(names = "--startTime", paramLabel = "TIME", description = "Only from this time on.")
        @Nullable
        String startTime;

        @Option(names = "--endTime", paramLabel = "TIME", description = "Only up to this time.")
        @Nullable
        String endTime;

        @Option(names = "--limit", paramLabel = "N", description = "At most this number of rows.")
        @Nullable
        String limit;

        @Option(names = "--after", paramLabel = "NEXT", description = "The page after the one that ended with NEXT.")
        @Nullable
        String after;

        @Option(names = "--date", paramLabel = "YYYY-MM-DD", description = "The trading day of settlement.")
        @Nullable
        String date;

        @Option(names = "--check", paramLabel = "CHECK", description = "Only this check of compliance.")
        @Nullable
        String check;

        @Option(names = "--all", description = "Lets reconciliation list equal balances, too.")
        @Nullable
        Boolean all;

        @Option(names = "--format", paramLabel = "csv|json", description = "The format (default: csv).")
        String format = "csv";
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "One of the reports below.")
    private Report report = Report.TRADES;

    @Mixin(name = "query")
    final Query query = new Query();

    @Option(names = "--url", paramLabel = "URL", description = "Address of the API (default: ${DEFAULT-VALUE}).")
    private String url = "http://localhost:8080";

    @Option(names = "--user", paramLabel = "NAME", description = "The user to log in (default: ${DEFAULT-VALUE}).")
    private String user = "operator";

    ReportCommand() {
        this(System.getenv());
    }

    ReportCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        CommandSpec command = Objects.requireNonNull(spec);
        Map<String, String> parameters = new LinkedHashMap<>();
        for (OptionSpec option :
                Objects.requireNonNull(command.mixins().get("query")).options()) {
            Object value = option.getValue();
            if (value != null) {
                parameters.put(option.longestName().substring("--".length()), value.toString());
            }
        }
        Login login = new Login(user, environment, Path.of(".bourse", "gateway"));
        PrintWriter out = command.commandLine().getOut();
        out.print(new ReportClient(url).report(report.toString(), parameters, login));
        out.flush();
        return 0;
    }
}
