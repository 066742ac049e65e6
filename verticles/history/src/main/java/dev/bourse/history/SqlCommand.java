package dev.bourse.history;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.JsonRows;
import dev.bourse.history.query.QueryException;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.TableRows;
import dev.bourse.history.storage.HistoryFolder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bourse sql}: runs a query over the history on this machine. The exit code is 1 if the query fails. */
@Command(
        name = "sql",
        description = {
            "Query the history of ticks, bars, signals, trades and books.",
            "The tables are ticks, quotes, splits, bars, signals, trades and books."
                    + " Each has day and time columns. Example:",
            "  ./bourse sql \"SELECT symbol, sum(volume) FROM bars WHERE day = current_date GROUP BY symbol\""
        })
public final class SqlCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final int MEGABYTES = 1_024;

    private enum Format {
        TABLE,
        CSV,
        JSON,
        PARQUET
    }

    @Parameters(paramLabel = "QUERY", description = "A SELECT statement in DuckDB SQL.")
    private String sql = "";

    @Option(names = "--format", paramLabel = "FORMAT", description = "table, csv, json or parquet (default: table).")
    private Format format = Format.TABLE;

    @Option(names = "--folder", paramLabel = "DIR", description = "History directory (default: data/history).")
    private Path folder = Path.of("data", "history");

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Maximum rows in table output (default: ${DEFAULT-VALUE}).")
    private long rows = 1_000;

    @Override
    public Integer call() throws IOException {
        if (rows < 0) {
            throw new IllegalArgumentException("--rows must be 0 or more, but is " + rows);
        }
        if (!Files.isDirectory(folder)) {
            throw new IllegalArgumentException("there is no history in '" + folder
                    + "'. Record some with './bourse run', or choose another directory with --folder");
        }
        // Bytes, because Parquet is no text.
        PrintStream out = new PrintStream(new BufferedOutputStream(System.out, 1 << 16), false, StandardCharsets.UTF_8);
        try {
            write(out);
            return 0;
        } catch (QueryException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        } finally {
            out.flush();
        }
    }

    private void write(PrintStream out) throws IOException {
        HistoryDatabase database = new HistoryDatabase(new HistoryFolder(folder));
        int threads = Runtime.getRuntime().availableProcessors();
        QueryLimits limits =
                new QueryLimits(TIMEOUT, MEGABYTES, threads, format == Format.TABLE ? rows : Long.MAX_VALUE);
        switch (format) {
            case CSV -> database.query(sql, limits, new CsvRows(out));
            case JSON -> database.query(sql, limits, new JsonRows(out));
            case PARQUET -> {
                Path file = Files.createTempDirectory("bourse-sql").resolve("result.parquet");
                try {
                    database.export(sql, limits, file);
                    Files.copy(file, out);
                } finally {
                    Files.deleteIfExists(file);
                    Files.deleteIfExists(file.getParent());
                }
            }
            case TABLE -> database.query(sql, limits, new TableRows(out));
        }
    }
}
