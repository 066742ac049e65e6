package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.reporting.model.ReportingModel;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The reports have each output of the exchange exactly once")
@Timeout(600)
@ExtendWith(VertxExtension.class)
class ExactlyOnceIT {
    private static final int COMMANDS = Boolean.getBoolean("bourse.all") ? 30_000 : 6_000;

    @TempDir
    Path folder;

    private Vertx vertx;
    private final String url = TestPostgres.create();
    private Pool database;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        database = Database.of(vertx, DatabaseOptions.from(Settings.of(Map.of("database.url", url)), "reporting"))
                .pool();
    }

    @Test
    @DisplayName("after crashes of PostgreSQL while it writes")
    void databaseKilled() {
        RecordedExchange exchange = new RecordedExchange(1).trade(COMMANDS);
        try (ReportingReader reader = WriterProcess.start(vertx, exchange, url)) {
            for (int crash = 1; crash <= 3; crash++) {
                awaitOutput(crash * exchange.size() / 5);
                TestPostgres.SERVER.kill();
                exchange.trade(1_000);
                TestPostgres.SERVER.start();
            }
            awaitEqual(exchange);
            assertThat(reader.failure()).isEmpty();
        }
    }

    @Test
    @DisplayName("if batches overlap, also at the end of a day")
    void overlappingBatches() {
        RecordedExchange exchange =
                new RecordedExchange(6).trade(2_000).pause(Duration.ofDays(9)).trade(2_000);
        ReportWriter writer = openWriter();

        for (RowBatch batch : batches(exchange, writer)) {
            await().until(writer::isBusy, equalTo(false));
            writer.write(batch);
        }

        awaitEqual(exchange);
        assertThat(writer.failures()).isZero();
    }

    @Test
    @DisplayName("and nothing of a batch that began beside one that fails")
    void earlierBatchFails() {
        ReportWriter writer = openWriter();
        List<RowBatch> batches = batches(new RecordedExchange(7).trade(2_000), writer);
        writer.write(batches.getFirst());
        await().until(writer::isIdle);
        // The second batch does not fit this position, but the third one does.
        database.query("UPDATE reporting.position SET output = "
                        + batches.get(1).output())
                .execute()
                .await();
        var before = Totals.in(database).await();

        writer.write(batches.get(1));
        writer.write(batches.get(2));

        await().until(writer::isIdle);
        assertThat(writer.failures()).isOne();
        assertThat(Totals.in(database).await()).isEqualTo(before);
    }

    @Test
    @DisplayName("and a running report does not hold up a new day")
    void newDayBesideAReport() {
        RecordedExchange exchange = new RecordedExchange(8).trade(2_000);
        ReportWriter writer = openWriter();
        SqlConnection report = database.getConnection().await();
        report.query("BEGIN; SELECT FROM reporting.executions, reporting.orders")
                .execute()
                .await();

        for (RowBatch batch : batches(exchange, writer)) {
            await().until(writer::isBusy, equalTo(false));
            writer.write(batch);
        }

        await().until(writer::isIdle);
        assertThat(Totals.in(database).await()).isEqualTo(Totals.of(exchange));
    }

    @Test
    @Tag("long")
    @DisplayName("after the writing process was killed")
    void writerKilled() throws IOException {
        RecordedExchange exchange = new RecordedExchange(2).trade(COMMANDS);
        for (int crash = 1; crash <= 3; crash++) {
            Process writer = writer(2);
            awaitOutput(crash * exchange.size() / 5);
            writer.destroyForcibly().onExit().join();
        }
        Process last = writer(2);
        awaitEqual(exchange);
        last.destroyForcibly().onExit().join();
    }

    @Test
    @Tag("long")
    @DisplayName("with two writing processes, of which the first is killed")
    void oneOfTwoWritersKilled() throws IOException {
        RecordedExchange exchange = new RecordedExchange(3).trade(COMMANDS);
        Process first = writer(3);
        Process second = writer(3);
        awaitOutput(exchange.size() / 3);
        first.destroyForcibly().onExit().join();
        awaitEqual(exchange);
        second.destroyForcibly().onExit().join();
    }

    @Test
    @DisplayName("with two writers, of which the second replaces the first")
    void twoWriters() {
        RecordedExchange exchange = new RecordedExchange(3).trade(2_000);
        Vertx ofFirst = Vertx.vertx();
        ReportingReader first = WriterProcess.start(ofFirst, exchange, url);
        awaitOutput(exchange.size() / 3);

        try (ReportingReader second = WriterProcess.start(vertx, exchange, url)) {
            awaitEqual(exchange.trade(1_000));
            exchange.trade(1_000);
            first.close();
            ofFirst.close().await();

            awaitEqual(exchange.trade(1_000));
            assertThat(second.failure()).isEmpty();
        }
    }

    @Test
    @DisplayName("and know after a restart that a suspended exit is open, is not in the book, and has shrunk")
    void suspendedExit() {
        RecordedExchange exchange = new RecordedExchange(9).trade(1_000);
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        CommandWriter commands = new CommandWriter(buffer);
        IntConsumer send =
                length -> exchange.apply(buffer, length, exchange.core().timestamp());
        send.accept(commands.addInstrument(0, 9, 2, 1, "EXITS"));
        send.accept(commands.changePhase(0, 9, Phase.CONTINUOUS));
        send.accept(commands.openAccount(0, 21));
        send.accept(commands.changeKyc(0, 21, Kyc.VERIFIED));
        send.accept(commands.deposit(0, 21, 2, 10, "shares"));
        commands.place(0, 21, 9).side(Side.SELL).quantity(10).price(11_000);
        commands.options().reduceOnly(Flag.YES);
        send.accept(CommandWriter.PLACE_WITH_OPTIONS);
        commands.place(0, 21, 9).side(Side.SELL).quantity(4).price(10_900);
        send.accept(CommandWriter.PLACE);
        String exit = "SELECT concat_ws(' ', quantity, resting, ended) FROM reporting.orders"
                + " WHERE account = 21 AND price = 11000";

        writeAll(exchange);
        assertThat(texts(exit)).containsExactly("10 f 0");

        commands.place(0, 1, 9).side(Side.BUY).quantity(4).price(10_900);
        send.accept(CommandWriter.PLACE);
        writeAll(exchange);
        assertThat(texts(exit)).containsExactly("6 t 0");
    }

    /** Starts a writer, and stops it when the reports agree with the exchange. */
    private void writeAll(RecordedExchange exchange) {
        Vertx own = Vertx.vertx();
        try (ReportingReader reader = WriterProcess.start(own, exchange, url)) {
            awaitEqual(exchange);
            assertThat(reader.failure()).isEmpty();
        } finally {
            own.close().await();
        }
    }

    @Test
    @DisplayName("and continue from the state of the exchange after a gap that an operator has accepted")
    void outputsDeleted() {
        RecordedExchange exchange = new RecordedExchange(4).trade(3_000);
        Vertx early = Vertx.vertx();
        try (ReportingReader reader = WriterProcess.start(early, exchange, url)) {
            awaitOutput(exchange.size());
            assertThat(reader.failure()).isEmpty();
        }
        early.close().await();
        long gap = exchange.size() + 1;
        exchange.trade(5_000).deleteOutputs();
        exchange.trade(2_001);

        try (ReportingReader late = WriterProcess.start(vertx, exchange, url, gap)) {
            awaitOutput(exchange.size());

            assertThat(Totals.balances(database, "reporting.balances").await())
                    .isEqualTo(Totals.balances(exchange.core().view()));
            assertThat(Totals.balances(database, "reporting.ledger").await())
                    .isEqualTo(Totals.balances(exchange.core().view()));
            assertThat(Totals.in(database).await().get("open"))
                    .isEqualTo((long) exchange.core().view().openOrders());
            assertThat(late.failure()).isEmpty();
        }
    }

    @Test
    @DisplayName("until their days are older than the retention. Balances and open orders stay")
    void oldDays() {
        // The session begins on 5 January 2026 and ends on the next day.
        RecordedExchange exchange =
                new RecordedExchange(5).trade(1_000).pause(Duration.ofDays(1)).trade(1_000);
        Vertx early = Vertx.vertx();
        try (ReportingReader reader = WriterProcess.start(early, exchange, url)) {
            awaitOutput(exchange.size());
            assertThat(reader.failure()).isEmpty();
        }
        early.close().await();
        String days = "SELECT DISTINCT tableoid::regclass::text FROM reporting.executions ORDER BY 1";
        assertThat(texts(days)).containsExactly("reporting.executions_20260105", "reporting.executions_20260106");

        exchange.pause(WriterProcess.RETENTION).trade(100);
        try (ReportingReader late = WriterProcess.start(vertx, exchange, url)) {
            awaitOutput(exchange.size());

            await().until(
                            () -> texts(days),
                            equalTo(List.of("reporting.executions_20260106", "reporting.executions_20260205")));
            assertThat(Totals.in(database).await().get("open"))
                    .isEqualTo(exchange.core().view().openOrders());
            String ledger =
                    "(SELECT account, asset, amount FROM reporting.carried UNION ALL SELECT account, asset, amount"
                            + " FROM reporting.ledger WHERE time >= (SELECT carried_until FROM reporting.position)) AS"
                            + " entries";
            assertThat(Totals.balances(database, ledger).await())
                    .isEqualTo(Totals.balances(exchange.core().view()));
            assertThat(late.failure()).isEmpty();
        }
    }

    private ReportWriter openWriter() {
        ReportWriter writer = WriterProcess.writer(vertx, url);
        writer.start(() -> {});
        await().until(writer::isOpen);
        return writer;
    }

    private static List<RowBatch> batches(RecordedExchange exchange, ReportWriter writer) {
        ReportingModel model = new ReportingModel(writer.stored());
        List<RowBatch> batches = new ArrayList<>();
        for (byte[] output : exchange.outputs()) {
            model.onOutput(new UnsafeBuffer(output), 0, output.length);
            if (model.hasBatch() && (model.rows() >= 300 || model.number() == exchange.size())) {
                batches.add(model.takeBatch());
            }
        }
        return batches;
    }

    private List<String> texts(String query) {
        return database.query(query)
                .execute()
                .map(rows -> rows.stream().map(row -> row.getString(0)).toList())
                .otherwise(List.of())
                .await();
    }

    private void awaitOutput(long number) {
        await().until(() -> stored() >= number);
    }

    private long stored() {
        return database.query("SELECT output FROM reporting.position")
                .execute()
                .map(rows -> rows.iterator().next().getLong(0))
                .otherwise(0L)
                .await();
    }

    private void awaitEqual(RecordedExchange exchange) {
        awaitOutput(exchange.size());
        assertThat(Totals.in(database).await()).isEqualTo(Totals.of(exchange));
        Map<String, Long> owned = Totals.balances(exchange.core().view());
        assertThat(Totals.balances(database, "reporting.balances").await()).isEqualTo(owned);
        assertThat(Totals.balances(database, "reporting.ledger").await()).isEqualTo(owned);
    }

    private Process writer(long seed) throws IOException {
        List<String> command = JavaCommand.of(WriterProcess.class, JavaCommand.quick("-Xmx512m"));
        command.addAll(List.of(String.valueOf(seed), String.valueOf(COMMANDS), url));
        return ChildProcess.start(
                        new ProcessBuilder(command), Files.createTempFile(folder, "writer", ".log"), line -> {})
                .process();
    }
}
