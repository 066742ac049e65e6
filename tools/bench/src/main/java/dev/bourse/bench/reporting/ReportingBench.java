package dev.bourse.bench.reporting;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.query.Filter;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.storage.ReportRetention;
import dev.bourse.reporting.storage.ReportWriter;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Tuple;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Measures the reports with a PostgreSQL server of its own, which forces each transaction to the disk.
 *
 * <p>Arguments: commands of the simulated exchange (400000), rows of the trade history (10000000, or 0 for none).
 */
public final class ReportingBench {
    private static final long START = 1_767_571_200_000_000L;
    private static final int BATCH_ROWS = 100_000;
    private static final int ACCOUNTS = 10_000;
    private static final int DAYS = 30;
    private static final int QUERIES = 2_000;
    private static final int PAGE = 100;
    private static final int STEP_MINUTES = 30;

    private static final String GENERATE = """
        INSERT INTO reporting.executions
        SELECT $1::bigint + n * ($3::bigint / $2::bigint), n, n / 2, n, 1 + (n * 7919) %% %d, 1, 1, n %% 2 = 0,
          'taker', 10000, 10, 100000, 100
        FROM generate_series(1, $2::bigint) AS n
        """.formatted(ACCOUNTS);

    private final PrintStream out;
    private final Vertx vertx;
    private final Database database;
    private final ProcessHandle server;

    private ReportingBench(PrintStream out, Vertx vertx, Database database, ProcessHandle server) {
        this.out = out;
        this.vertx = vertx;
        this.database = database;
        this.server = server;
    }

    /** The command that runs this benchmark. */
    @Command(name = "reporting", description = "Executions into PostgreSQL, and the trade history.")
    public static final class Start implements Callable<Integer> {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "COMMANDS",
                description = "Commands whose executions are written.")
        private int commands = 400_000;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "ROWS",
                description = "Rows in the queried history, 0 for no queries.")
        private long rows = 10_000_000;

        @Override
        public Integer call() throws IOException {
            Path folder = Files.createTempDirectory("bourse-reporting");
            Vertx vertx = Vertx.vertx();
            try (EmbeddedPostgres server =
                    EmbeddedPostgres.at(folder, FreePorts.tcp()).start()) {
                Settings settings = Settings.of(Map.of("database.url", server.url("reporting")));
                ReportingBench bench = new ReportingBench(
                        System.out,
                        vertx,
                        Database.of(vertx, DatabaseOptions.from(settings, "reporting")),
                        ProcessHandle.of(server.pid()).orElseThrow());
                bench.write(commands);
                if (rows > 0) {
                    bench.query(rows);
                }
                await(vertx.close());
            } finally {
                IoUtil.delete(folder.toFile(), true);
            }
            return 0;
        }
    }

    /** Writes all outputs of a simulated exchange as fast as possible, as after an outage. */
    private void write(int commands) {
        ReportWriter writer = new ReportWriter(vertx, database, ReportRetention.of(Duration.ofDays(3_650)));
        writer.start(() -> {});
        awaitUntil("the writer is open", writer::isOpen);
        ReportingModel model = new ReportingModel(writer.stored());
        ExchangeCore core = new ExchangeCore(10_000);
        SimulatedSession session = new SimulatedSession(new SimulatedSession.Settings(1, 100, 1_000, 10_000, false));
        double processor = serverSeconds();
        long began = System.nanoTime();
        for (int left = commands; left > 0; left -= session.isSettingUp() ? 0 : 1) {
            int length = session.next();
            core.apply(session.buffer(), 0, length, START + core.commandNumber() * 20, (buffer, offset, size) -> {
                session.onOutput(buffer, offset, size);
                model.onOutput(buffer, offset, size);
            });
            if (model.rows() >= BATCH_ROWS && model.hasBatch()) {
                flush(writer, model);
            }
        }
        flush(writer, model);
        awaitUntil("all outputs are written", () -> writer.output() >= core.outputNumber());
        double seconds = (System.nanoTime() - began) / 1e9;
        processor = serverSeconds() - processor;
        long executions = count("executions");
        out.printf(
                Locale.ROOT,
                "catching up   %,9.0f outputs/s  %,9.0f executions/s  %,9.0f orders/s  (%,d executions in %.1f s, each"
                        + " %.0f us of the server's processor time)%n",
                core.outputNumber() / seconds,
                executions / seconds,
                count("orders") / seconds,
                executions,
                seconds,
                processor * 1e6 / executions);
        await(writer.stop());
    }

    private static void flush(ReportWriter writer, ReportingModel model) {
        awaitUntil("the last batch is written", () -> !writer.isBusy());
        writer.write(model.takeBatch());
    }

    private long count(String table) {
        return await(database.pool()
                        .query("SELECT count(*) FROM reporting." + table)
                        .execute())
                .iterator()
                .next()
                .getLong(0);
    }

    /** Reads the newest trades of random accounts, one query after the other. */
    private void query(long rows) {
        for (long day = 0; day <= DAYS; day++) {
            await(database.pool()
                    .preparedQuery("SELECT reporting.create_day($1)")
                    .execute(Tuple.of(START / 86_400_000_000L + 1 + day)));
        }
        long micros = DAYS * 86_400_000_000L;
        await(database.pool().preparedQuery(GENERATE).execute(Tuple.of(START + 86_400_000_000L, rows, micros)));
        await(database.pool().query("VACUUM ANALYZE reporting.executions").execute());
        Reports reports = new Reports(database.pool(), TradingCalendar.of(TradingCalendar.CONTINUOUS));
        SplittableRandom random = new SplittableRandom(1);
        long[] nanos = new long[QUERIES];
        double processor = serverSeconds();
        for (int query = -QUERIES / 4; query < QUERIES; query++) {
            OptionalInt account = OptionalInt.of(1 + random.nextInt(ACCOUNTS));
            Filter filter = new Filter(account, OptionalInt.empty(), 0, Filter.NO_END, Optional.empty(), PAGE);
            long began = System.nanoTime();
            await(reports.trades(filter));
            if (query >= 0) {
                nanos[query] = System.nanoTime() - began;
            }
        }
        processor = serverSeconds() - processor;
        Arrays.sort(nanos);
        out.printf(
                Locale.ROOT,
                "trade history  %,d rows, %d days: p50 %.1f ms  p99 %.1f ms  most %.1f ms  (%d pages of %d rows, each"
                        + " %.1f ms of the server's processor time)%n",
                rows,
                DAYS,
                nanos[QUERIES / 2] / 1e6,
                nanos[QUERIES * 99 / 100] / 1e6,
                nanos[QUERIES - 1] / 1e6,
                QUERIES,
                PAGE,
                processor * 1e3 / (QUERIES * 5 / 4));
    }

    /** Returns the processor time of the server and its connections. A busy machine does not change it. */
    private double serverSeconds() {
        return Stream.concat(Stream.of(server), server.descendants())
                        .flatMap(process -> process.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toNanos)
                        .sum()
                / 1e9;
    }

    private static void awaitUntil(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(STEP_MINUTES);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("waited " + STEP_MINUTES + " min in vain until " + what);
            }
            new CompletableFuture<Void>()
                    .completeOnTimeout(null, 1, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(STEP_MINUTES, TimeUnit.MINUTES)
                .join();
    }
}
