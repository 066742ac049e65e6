package dev.bourse.history;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.JsonRows;
import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.TableRows;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.file.FileFailures;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** {@code ./bourse sql}: runs a query over the history on this machine and prints its rows. */
final class SqlCommand {
    private static final List<String> USAGE = List.of(
            "usage: ./bourse sql \"SELECT ...\" [--format=table|csv|json|parquet] [--folder=FOLDER] [--rows=N]",
            "",
            "  --format=FORMAT  how the rows are printed, default: table",
            "  --folder=FOLDER  folder of the history, default: data/history",
            "  --rows=N         most rows of a table, default: 1000",
            "",
            "Tables: ticks, quotes, splits, bars, signals, trades and books. Each has day and time. Example:",
            "  ./bourse sql \"SELECT symbol, sum(volume) FROM bars WHERE day = current_date GROUP BY symbol\"");
    private static final Set<String> FORMATS = Set.of("table", "csv", "json", "parquet");
    private static final Path FOLDER = Path.of("data", "history");
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final int MEGABYTES = 1_024;
    private static final long TABLE_ROWS = 1_000;

    private String sql = "";
    private String format = "table";
    private Path folder = FOLDER;
    private long rows = TABLE_ROWS;

    private SqlCommand() {}

    /** Runs the command. The exit code is 1 if the query fails, 2 if an option is wrong. */
    static int run(List<String> arguments, PrintStream out, PrintStream err) {
        boolean help = arguments.contains("--help") || arguments.contains("-h");
        SqlCommand command = new SqlCommand();
        if (help || !command.read(arguments)) {
            USAGE.forEach(help ? out::println : err::println);
            return help ? 0 : 2;
        }
        if (!Files.isDirectory(command.folder)) {
            err.println("bourse: there is no history in '" + command.folder
                    + "'; './bourse run' records one, and --folder=FOLDER names another");
            return 1;
        }
        try {
            command.write(out);
            return 0;
        } catch (QueryException | IOException failure) {
            err.println("bourse: " + FileFailures.message(failure));
            return 1;
        }
    }

    private boolean read(List<String> arguments) {
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (argument.startsWith("--format=") && FORMATS.contains(value)) {
                format = value;
            } else if (argument.startsWith("--folder=") && !value.isBlank()) {
                folder = Path.of(value);
            } else if (argument.matches("--rows=\\d{1,18}")) {
                rows = Long.parseLong(value);
            } else if (!argument.startsWith("--") && sql.isEmpty()) {
                sql = argument;
            } else {
                return false;
            }
        }
        return !sql.isBlank();
    }

    private void write(PrintStream out) throws IOException {
        HistoryDatabase database = new HistoryDatabase(new HistoryFolder(folder));
        int threads = Runtime.getRuntime().availableProcessors();
        QueryLimits limits =
                new QueryLimits(TIMEOUT, MEGABYTES, threads, format.equals("table") ? rows : Long.MAX_VALUE);
        switch (format) {
            case "csv" -> database.query(sql, limits, new CsvRows(out));
            case "json" -> database.query(sql, limits, new JsonRows(out));
            case "parquet" -> {
                Path file = Files.createTempDirectory("bourse-sql").resolve("result.parquet");
                try {
                    database.export(sql, limits, file);
                    Files.copy(file, out);
                } finally {
                    Files.deleteIfExists(file);
                    Files.deleteIfExists(file.getParent());
                }
            }
            default -> database.query(sql, limits, new TableRows(out));
        }
        out.flush();
    }

    /** Runs the command in this process and ends it. */
    static void main(String[] arguments) {
        PrintStream out = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 1 << 16),
                false,
                StandardCharsets.UTF_8);
        int code = run(Arrays.asList(arguments), out, System.err);
        out.flush();
        System.exit(code);
    }
}
