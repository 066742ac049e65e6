package dev.bourse.bench.analyse;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.cli.analyse.AnalyseCommand;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.tables.DuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes one day of trades in 50 symbols as each kind of file, and analyses it in a new process with a small heap. */
@Command(name = "analyse", description = "Speed and memory of analyse for each kind of file.")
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

    @Parameters(index = "0", arity = "0..1", paramLabel = "ROWS", description = "Trades in each file.")
    private long rows = 10_000_000;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "FILE", description = "Kinds of files.")
    private List<FileKind> kinds = List.of(FileKind.values());

    @Override
    public Integer call() throws IOException, SQLException {
        System.out.printf(Locale.ROOT, "%,d rows, heap %s%n%n", rows, HEAP);
        System.out.println(
                "| file | MB | rows/s | cpu ns a row | peak memory, MB | written |\n|---|---|---|---|---|---|");
        for (FileKind kind : kinds) {
            Path folder = Files.createTempDirectory("bourse-analyse");
            try {
                measure(kind, rows, folder);
            } finally {
                IoUtil.delete(folder.toFile(), false);
            }
        }
        return 0;
    }

    private static void measure(FileKind kind, long rows, Path folder) throws IOException, SQLException {
        Path file = folder.resolve("trades-20250304");
        String trades = TRADES.replace("$rows", String.valueOf(rows)).replace("$stride", String.valueOf(kind.stride));
        try (Connection database = DuckDb.open(1024, 2);
                Statement statement = database.createStatement()) {
            statement.execute("COPY (SELECT " + kind.columns + " FROM (" + trades + ")) TO "
                    + DuckDb.literal(file.toString()) + " (" + kind.format + ")");
        }
        List<String> flags = List.of("-Xmx" + HEAP, "@" + Application.root().resolve("tools/cli/jvm/analyse.flags"));
        try (ChildJvm analyse = ChildJvm.start(flags, Measured.class, file, "--out", folder.resolve("result"))) {
            String written = analyse.await("written").replaceFirst(" in .*", "").strip();
            String rate = analyse.await("time").replaceFirst(".*: (\\S+) rows/s.*", "$1");
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d | %s | %,d | %s | %s |%n",
                    kind,
                    Files.size(file) >> 20,
                    rate,
                    Long.parseLong(analyse.await("cpu")) / rows,
                    analyse.await("memory"),
                    written);
        }
    }

    /** The process that analyses. */
    public static final class Measured {
        private Measured() {}

        /** Runs the command, then prints its processor time and its largest resident memory. */
        public static void main(String[] arguments) throws IOException {
            CommandLines.of(new AnalyseCommand()).execute(arguments);
            System.out.println("cpu "
                    + ProcessHandle.current()
                            .info()
                            .totalCpuDuration()
                            .orElseThrow()
                            .toNanos());
            Path status = Path.of("/proc/self/status");
            Matcher peak =
                    Pattern.compile("VmHWM:\\s*(\\d+)").matcher(Files.exists(status) ? Files.readString(status) : "");
            System.out.println("memory " + (peak.find() ? Long.parseLong(peak.group(1)) >> 10 : "unknown"));
        }
    }
}
