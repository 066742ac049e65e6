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
        description = "Print an exchange report.",
        footer = {
            "",
            "  trades          executions, newest first",
            "  orders          orders, newest first",
            "  tax             realised gains",
            "  journal         round trips, plus the equity curve in JSON format",
            "  settlement      net amounts for a trading day",
            "  customers       turnover and fees by customer and firm",
            "  execution       prices compared with the market",
            "  compliance      trading activity flagged for review",
            "  reconciliation  differences between exchange, ledger and reports",
            "",
            "The password is read from BOURSE_PASSWORD or, for the first operator, from .bourse/gateway."
                    + " The 2FA code is read from BOURSE_CODE. You are prompted for anything that is missing. To skip"
                    + " the login, set BOURSE_TOKEN to an access token."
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
        @Option(names = "--account", paramLabel = "ID", description = "Filter by account.")
        @Nullable
        String account;

        @Option(names = "--symbol", paramLabel = "SYMBOL", description = "Filter by instrument.")
        @Nullable
        String symbol;

        @Option(names = "--startTime", paramLabel = "TIME", description = "Start of the time range.")
        @Nullable
        String startTime;

        @Option(names = "--endTime", paramLabel = "TIME", description = "End of the time range.")
        @Nullable
        String endTime;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of rows.")
        @Nullable
        String limit;

        @Option(names = "--after", paramLabel = "NEXT", description = "Pagination cursor from the previous page.")
        @Nullable
        String after;

        @Option(names = "--date", paramLabel = "YYYY-MM-DD", description = "Trading day for the settlement report.")
        @Nullable
        String date;

        @Option(names = "--check", paramLabel = "CHECK", description = "Filter the compliance report by check.")
        @Nullable
        String check;

        @Option(names = "--all", description = "Include matching balances in the reconciliation report.")
        @Nullable
        Boolean all;

        @Option(names = "--format", paramLabel = "csv|json", description = "Output format (default: csv).")
        String format = "csv";
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "NAME", description = "One of the reports below.")
    private Report report = Report.TRADES;

    @Mixin(name = "query")
    final Query query = new Query();

    @Option(names = "--url", paramLabel = "URL", description = "API base URL (default: ${DEFAULT-VALUE}).")
    private String url = "http://localhost:8080";

    @Option(names = "--user", paramLabel = "NAME", description = "User to log in as (default: ${DEFAULT-VALUE}).")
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
