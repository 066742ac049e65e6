package dev.bourse.cli.report;

import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** {@code ./bourse report}: prints a report of the exchange. */
public final class ReportCommand {
    private static final List<String> NAMES =
            List.of("trades", "orders", "tax", "settlement", "customers", "execution", "compliance", "reconciliation");

    private static final List<String> USAGE = List.of(
            "usage: ./bourse report NAME [--format=json] [--KEY=VALUE ...]",
            "",
            "  trades          executions, newest first: --account, --symbol, --startTime, --endTime, --limit,"
                    + " --before",
            "  orders          orders, newest first: the same options as trades",
            "  tax             realised gains: --account, --symbol, --startTime, --endTime",
            "  settlement      net amounts of a trading day: --date=2026-03-02, --account",
            "  customers       turnover and fees by customer and firm: --account, --symbol, --startTime, --endTime",
            "  execution       prices compared with the market: the same options as trades",
            "  compliance      trading that an auditor should look at: --check, --startTime, --endTime, --limit",
            "  reconciliation  differences between exchange, ledger and reports: --all=true",
            "",
            "  --url=URL       address of the API, default: http://localhost:8080",
            "  --user=NAME     user to log in, default: operator",
            "",
            "The password is BOURSE_PASSWORD, or the one of the first operator in .bourse/gateway, or is asked for.",
            "If BOURSE_TOKEN has an access token, no login is needed. docs/guides/reports.md explains the reports.");

    private ReportCommand() {}

    /** Prints a report. The exit code is 1 if there is none. */
    public static void main(String[] arguments) {
        System.exit(run(Arrays.asList(arguments), System.getenv(), System.out, System.err));
    }

    static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        String name = arguments.isEmpty() ? "" : arguments.getFirst();
        if (name.equals("--help") || name.equals("-h")) {
            USAGE.forEach(out::println);
            return 0;
        }
        Map<String, String> options =
                new LinkedHashMap<>(Map.of("format", "csv", "url", "http://localhost:8080", "user", "operator"));
        for (String argument : arguments.subList(Math.min(1, arguments.size()), arguments.size())) {
            int equals = argument.indexOf('=');
            if (!argument.startsWith("--") || equals < 3) {
                err.println("bourse: '" + argument + "' is no option, options are --KEY=VALUE");
                return 1;
            }
            options.put(argument.substring(2, equals), argument.substring(equals + 1));
        }
        if (!NAMES.contains(name)) {
            err.println("bourse: '" + name + "' is not a report, there are: " + String.join(", ", NAMES));
            return 1;
        }
        try {
            Login login = new Login(taken(options, "user"), environment, Path.of(".bourse", "gateway"));
            out.print(new ReportClient(taken(options, "url")).report(name, options, login));
            out.flush();
            return 0;
        } catch (IOException | IllegalArgumentException failed) {
            err.println("bourse: " + FileFailures.message(failed));
            return 1;
        }
    }

    /** Removes an option of this command. The others are parameters of the report. */
    private static String taken(Map<String, String> options, String name) {
        return Objects.requireNonNull(options.remove(name));
    }
}
