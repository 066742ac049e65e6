package dev.bourse.bench.analyse;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.files.library.DuckDb;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Writes one day of trades in 50 symbols as each kind of file, and analyses it in a new process with a small heap. Then
 * it computes only the one-minute bars, alternating with DuckDB, and checks that both have the same bars.
 */
@Command(name = "analyse", description = "Measure the speed and memory use of analyse for each file type.")
public final class AnalyseBench implements Callable<Integer> {
    private static final String HEAP = "256m";

    /** Prices follow two waves, with a bounce of a cent between bid and ask. */
    private static final String TRADES = """
        SELECT i AS id, 34200000 + i * 23400000 // $rows AS ms, 'S' || hash(i) % 50 AS symbol,
               (10000 + 300 * sin(i / 2e6) + 20 * sin(i / 3e4 + hash(i) % 50))::BIGINT
                   + (hash(i) // 50 % 2)::BIGINT AS cents,
               (1 + hash(i) // 100 % 500)::BIGINT AS size, if(hash(i) // 50 % 2 = 1, 'buy', 'sell') AS side
        FROM (SELECT range * $stride % $rows AS i FROM range($rows))
        """;

    private static final String COLUMNS =
            "symbol AS ticker, epoch_ms(1741046400000 + ms) AS time, id, side, cents / 100 AS price, size AS qty";

    /** The query that a DuckDB user would write. It uses floating-point prices and validates no rows. */
    private static final String BARS = """
        COPY (SELECT ticker AS symbol, epoch_ms(time) // 60000 * 60000 AS start, arg_min(price, id) AS open,
                     max(price) AS high, min(price) AS low, arg_max(price, id) AS close, sum(qty) AS volume,
                     count(*) AS trades, sum(price * qty) / sum(qty) AS vwap,
                     sum(if(side = 'buy', qty, 0)) AS buy_volume, sum(if(side = 'sell', qty, 0)) AS sell_volume
              FROM $trades GROUP BY ALL ORDER BY 1, 2) TO $bars
        """;

    private static final String COMPARED =
            "SELECT symbol, start, open, high, low, close, volume, trades, buy_volume, sell_volume FROM ";

    private enum FileKind {
        US_TRADES("ms AS ms_since_midnight_NY, symbol, cents * 100, size, 'N', 1, 0", "FORMAT csv", 1),
        CSV(COLUMNS, "FORMAT csv, DELIMITER ';'", 1),
        PARQUET(COLUMNS, "FORMAT parquet", 1),
        /** The stride is a prime, so that each row comes once. */
        SHUFFLED(COLUMNS, "FORMAT parquet", 2_654_435_761L);

        private final String columns;
        private final String format;
        private final long stride;

        FileKind(String columns, String format, long stride) {
            this.columns = columns;
            this.format = format;
            this.stride = stride;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ROWS", description = "Number of trades per file.")
    private long rows = 10_000_000;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "FILE", description = "File types to measure.")
    private List<FileKind> kinds = List.of(FileKind.values());

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "Number of bars-only and DuckDB runs. The median is reported.")
    private int runs = 3;

    /** Processor time and peak resident memory of the whole process, with its rate and the output that it wrote. */
    private record Cost(long cpuNanos, String megabytes, String rate, String written) {}

    @Override
    public Integer call() throws IOException, SQLException {
        System.out.printf(Locale.ROOT, "%,d rows, heap %s%n%n", rows, HEAP);
        System.out.println("| file | MB | run | rows/s | cpu ns a row | peak memory, MB | result |");
        System.out.println("|---|---|---|---|---|---|---|");
        for (FileKind kind : kinds) {
            Path folder = Files.createTempDirectory("bourse-analyse");
            try {
                measure(kind, folder);
            } finally {
                IoUtil.delete(folder.toFile(), false);
            }
        }
        return 0;
    }

    private void measure(FileKind kind, Path folder) throws IOException, SQLException {
        Path file = folder.resolve("trades-20250304");
        String trades = TRADES.replace("$rows", String.valueOf(rows)).replace("$stride", String.valueOf(kind.stride));
        try (Connection database = DuckDb.open(1024, 2);
                Statement statement = database.createStatement()) {
            statement.execute("COPY (SELECT " + kind.columns + " FROM (" + trades + ")) TO "
                    + DuckDb.literal(file.toString()) + " (" + kind.format + ")");
        }
        String label = kind + " | " + (Files.size(file) >> 20);
        print(label, "all tables", analyse(file, "--out", folder.resolve("all")));
        if (kind != FileKind.US_TRADES) {
            compare(label, file, kind == FileKind.CSV ? "read_csv" : "read_parquet");
        }
    }

    private void compare(String label, Path file, String reader) throws SQLException {
        Path result = file.resolveSibling("bars");
        String theirBars = DuckDb.literal(file.resolveSibling("duckdb.csv").toString());
        String query =
                BARS.replace("$trades", reader + "(" + DuckDb.file(file) + ")").replace("$bars", theirBars);
        List<Cost> ours = new ArrayList<>();
        List<Cost> theirs = new ArrayList<>();
        List<Cost> queries = new ArrayList<>();
        for (int run = 0; run < Math.max(1, runs); run++) {
            ours.add(analyse(file, "--out", result, "--tables", "bars", "--bars", "1m"));
            try (ChildJvm duckDb = ChildJvm.start(HEAP, Query.class, query)) {
                queries.add(new Cost(Long.parseLong(duckDb.await("query")), "", "", ""));
                theirs.add(cost(duckDb, "", ""));
            }
        }
        requireSame(COMPARED + DuckDb.file(result.resolve("bars.csv")), COMPARED + theirBars);
        print(label, "bars alone", median(ours));
        print(label, "DuckDB, whole process", against(median(theirs), median(ours)));
        print(label, "DuckDB, query only", against(median(queries), median(ours)));
    }

    private static Cost against(Cost theirs, Cost ours) {
        String ratio =
                String.format(Locale.ROOT, "bars alone cost %.2f times", (double) ours.cpuNanos / theirs.cpuNanos);
        return new Cost(theirs.cpuNanos, theirs.megabytes, "", ratio);
    }

    private static void requireSame(String ours, String theirs) throws SQLException {
        try (Connection database = DuckDb.open(1024, 1);
                Statement statement = database.createStatement();
                ResultSet different = statement.executeQuery(
                        "(%1$s EXCEPT ALL %2$s) UNION ALL (%2$s EXCEPT ALL %1$s)".formatted(ours, theirs))) {
            if (different.next()) {
                throw new IllegalStateException(
                        "DuckDB has another bar of " + different.getString(1) + " at " + different.getString(2));
            }
        }
    }

    private static Cost median(List<Cost> costs) {
        return costs.stream()
                .sorted(Comparator.comparingLong(Cost::cpuNanos))
                .toList()
                .get(costs.size() / 2);
    }

    private static Cost analyse(Object... arguments) {
        List<String> flags = List.of("-Xmx" + HEAP, "@" + Application.root().resolve("tools/cli/jvm/analyse.flags"));
        try (ChildJvm analyse = ChildJvm.start(flags, Measured.class, arguments)) {
            String written = analyse.await("written").replaceFirst(" in .*", "").strip();
            return cost(analyse, analyse.await("time").replaceFirst(".*: (\\S+) rows/s.*", "$1"), written);
        }
    }

    private static Cost cost(ChildJvm process, String rate, String written) {
        return new Cost(Long.parseLong(process.await("cpu")), process.await("memory"), rate, written);
    }

    private void print(String file, String run, Cost cost) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %,d | %s | %s |%n",
                file,
                run,
                cost.rate,
                cost.cpuNanos / rows,
                cost.megabytes,
                cost.written);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    /** The child process that runs the DuckDB query. */
    public static final class Query {
        private Query() {}

        /** Runs a statement, then prints its processor time and the costs of the process. */
        public static void main(String[] arguments) throws IOException, SQLException {
            try (Connection database = DuckDb.open(1024, 2);
                    Statement statement = database.createStatement()) {
                long before = cpuNanos();
                statement.execute(arguments[0]);
                System.out.println("query " + (cpuNanos() - before));
            }
            Measured.printCosts();
        }
    }

    /** The child process that runs the analysis. */
    public static final class Measured {
        private Measured() {}

        /** Runs the command, then prints its processor time and its largest resident memory. */
        public static void main(String[] arguments) throws IOException {
            CommandLines.of(new AnalyseCommand()).execute(arguments);
            printCosts();
        }

        private static void printCosts() throws IOException {
            System.out.println("cpu " + cpuNanos());
            Path status = Path.of("/proc/self/status");
            Matcher peak =
                    Pattern.compile("VmHWM:\\s*(\\d+)").matcher(Files.exists(status) ? Files.readString(status) : "");
            System.out.println("memory " + (peak.find() ? Long.parseLong(peak.group(1)) >> 10 : "unknown"));
        }
    }
}
