package dev.bourse.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.follow.RestorableExchange;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("The reports follow the history of the exchange")
@Timeout(600)
class RestoredReportsIT {
    private static final List<String> TABLES = List.of(
            "orders",
            "executions",
            "transfers",
            "candles",
            "balances",
            "instruments",
            "assets",
            "firm_accounts",
            "amended_trades");

    private static Vertx vertx;
    private static String url;
    private static Pool database;

    private final RestorableExchange exchange = new RestorableExchange(1).trade(500);

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        url = TestPostgres.create();
        Database opened =
                Database.of(vertx, DatabaseOptions.from(Settings.of(Map.of("database.url", url)), "reporting"));
        opened.migrate(ReportWriter.SCHEMA).await();
        database = opened.pool();
    }

    @AfterAll
    static void stop() {
        vertx.close().await();
    }

    @BeforeEach
    void empty() {
        texts("TRUNCATE reporting." + String.join(", reporting.", TABLES)
                + ", reporting.gaps, reporting.carried, reporting.abandoned");
        texts("UPDATE reporting.position SET output = 0, time = 0, checksum = 0, carried_until = 0, timelines = '',"
                + " thinned_until = 0");
    }

    @Test
    @DisplayName("after restores, as if the abandoned branches had never been, whose rows are set aside")
    void restores() {
        long fork = exchange.purge().trade(300).size();
        int lost = -exchange.trades().size() + exchange.trade(600).trades().size();
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
            long second = exchange.restore(fork).trade(900).snapshot().trade(50).size();
            running.awaitAll();
            assertThat(texts("SELECT count(*) FROM reporting.abandoned WHERE kind = 'execution' AND timeline = 1"))
                    .containsExactly(String.valueOf(2 * lost));
            exchange.trade(400);
            running.awaitAll();
            fork = second;
        }
        exchange.restore(fork).trade(100).purge().trade(100);
        try (Running restarted = new Running(exchange, 0)) {
            restarted.awaitAll();
        }
        List<String> rewound = rows();
        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");

        empty();
        try (Running afresh = new Running(exchange, 0)) {
            afresh.awaitAll();
        }

        assertThat(rewound).containsExactlyInAnyOrderElementsOf(rows());
        assertThat(texts("SELECT count(*) FROM reporting.executions"))
                .containsExactly(String.valueOf(2 * exchange.trades().size()));
    }

    @Test
    @DisplayName("and a restore gives the candles back the trades whose amendments it has lost")
    void amendments() {
        long fork = exchange.trade(300).amend().trade(200).snapshot().size();
        exchange.amend().trade(50);
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
            assertThat(texts("SELECT DISTINCT quantity = 0 FROM reporting.amended_trades WHERE output > " + fork))
                    .hasSize(2);
            assertCandlesHaveWhatStands();
            exchange.restore(fork).trade(20);
            running.awaitAll();
        }
        assertCandlesHaveWhatStands();
        List<String> rewound = rows();
        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");

        empty();
        try (Running afresh = new Running(exchange, 0)) {
            afresh.awaitAll();
        }
        assertThat(rewound).containsExactlyInAnyOrderElementsOf(rows());
    }

    @Test
    @DisplayName("also into a day that has lost the rows of its busy accounts")
    void thinnedDays() {
        long fork = exchange.trade(300).snapshot().size();
        long lastOfDay = exchange.trade(900).size();
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
        }
        String counts = "SELECT count(*) FROM reporting.executions WHERE output <= " + lastOfDay
                + " GROUP BY account ORDER BY 1";
        List<String> all = texts(counts);
        int limit = Integer.parseInt(all.get(all.size() / 2));

        exchange.pause(Duration.ofDays(1));
        for (String done : List.of("carried_until", "thinned_until")) {
            try (Running running = new Running(exchange.trade(20).snapshot(), 0, limit)) {
                running.awaitAll();
                await().until(
                                () -> texts("SELECT time - " + done + " < 86400000000 FROM reporting.position"),
                                equalTo(List.of("true")));
            }
        }
        assertThat(texts(counts))
                .hasSizeLessThan(all.size())
                .isEqualTo(all.stream()
                        .filter(count -> Integer.parseInt(count) <= limit)
                        .toList());
        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");

        try (Running running = new Running(exchange.restore(fork).trade(20).snapshot(), 0)) {
            running.awaitAll();
        }
        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");
        String open = "SELECT (id, account, price, quantity, filled)::text FROM reporting.orders WHERE ended = 0";
        List<String> rewound = texts(open);
        empty();
        try (Running afresh = new Running(exchange, 0)) {
            afresh.awaitAll();
        }
        assertThat(rewound).isNotEmpty().containsExactlyInAnyOrderElementsOf(texts(open));
    }

    private static void assertCandlesHaveWhatStands() {
        assertThat(texts("SELECT (time / 60000000, instrument, high, low, quantity)::text FROM reporting.candles"))
                .containsExactlyInAnyOrderElementsOf(
                        texts("SELECT (time / 60000000, instrument, max(price), min(price), sum(quantity))::text"
                                + " FROM reporting.standing_executions WHERE buy"
                                + " GROUP BY time / 60000000, instrument"));
    }

    @Test
    @DisplayName("and wait for outputs that no archive has, until it is back or an operator accepts the gap")
    void missingOutputs() {
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
        }
        exchange.archive(false).trade(200).purge();
        try (Running waiting = new Running(exchange, 0)) {
            await().until(() -> waiting.failure().contains("is waiting for output"));
            exchange.archive(true);
            waiting.awaitAll();
        }
        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");

        long first = exchange.size() + 1;
        long last = exchange.archive(false).trade(200).purge().size();
        exchange.trade(10);
        try (Running waiting = new Running(exchange, first - 1)) {
            await().until(() -> waiting.failure().endsWith("reporting.accept-gap=" + first));
        }
        try (Running accepted = new Running(exchange, first)) {
            accepted.awaitAll();
        }

        assertThat(reconcile()).endsWith((last - first + 1) + " missing").doesNotStartWith("0 differences");
    }

    @Test
    @DisplayName("without an archive, if the node begins directly after their last output")
    void nothingIsMissing() {
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
        }
        exchange.archive(false).purge().trade(100);
        try (Running restarted = new Running(exchange, 0)) {
            restarted.awaitAll();
        }

        assertThat(reconcile()).isEqualTo("0 differences, 0 missing");
    }

    @Test
    @DisplayName("and refuse another exchange, even one that has fewer outputs")
    void anotherExchange() {
        try (Running running = new Running(exchange, 0)) {
            running.awaitAll();
        }
        List<String> before = rows();

        try (Running other = new Running(new RestorableExchange(2).trade(10), 0)) {
            await().until(() -> other.failure().contains("Use another database"));
        }
        assertThat(rows()).isEqualTo(before);
    }

    @Test
    @DisplayName("and are reconciled without a request, which finds a deleted execution")
    void regularReconciliation() {
        try (Running running = new Running(exchange.snapshot(), 0)) {
            running.awaitAll();
        }
        AtomicLong now = new AtomicLong();
        PeriodicReconciliation regular = new PeriodicReconciliation(
                reconciliation()::compareInBackground, () -> true, Duration.ofMinutes(15), now::get);
        texts("DELETE FROM reporting.executions WHERE output = "
                + exchange.trades().getFirst());

        now.set(Duration.ofMinutes(16).toNanos());
        assertThat(regular.overdueSeconds()).isEqualTo(60);
        regular.tick();

        await().until(() -> regular.differences() > 0 && regular.overdueSeconds() == 0);
    }

    private Reconciliation reconciliation() {
        return new Reconciliation(
                vertx,
                exchange,
                new Reports(
                        database, CalendarOptions.from(Settings.of(Map.of())).calendar()));
    }

    private String reconcile() {
        Reconciliation.Result result = reconciliation().compareInBackground().await();
        return result.table().rows().size() + " differences, " + result.missing() + " missing";
    }

    /** An order's column {@code changed} may be too high after a rewind, and a balance of 0 may stay. */
    private static List<String> rows() {
        return TABLES.stream()
                .flatMap(table -> texts("SELECT to_jsonb(t) - 'changed' FROM reporting." + table + " t"
                                + (table.equals("balances") ? " WHERE amount <> 0" : "") + " ORDER BY 1")
                        .stream())
                .toList();
    }

    private static List<String> texts(String query) {
        return database.query(query)
                .execute()
                .map(rows ->
                        rows.stream().map(row -> row.getValue(0).toString()).toList())
                .await();
    }

    /** A writer and its reader. */
    private static final class Running implements AutoCloseable {
        private final RestorableExchange exchange;
        private final ReportWriter writer;
        private final ReportingReader reader;

        Running(RestorableExchange exchange, long acceptedGap) {
            this(exchange, acceptedGap, 0);
        }

        Running(RestorableExchange exchange, long acceptedGap, int maxDailyRows) {
            writer = WriterProcess.writer(vertx, url, maxDailyRows);
            this.exchange = exchange;
            reader = ReportingReader.of(exchange, writer, Clock.SYSTEM, acceptedGap);
            writer.start(reader::restart);
            reader.start();
        }

        String failure() {
            return reader.failure().orElse("");
        }

        void awaitAll() {
            await().until(
                            () -> texts("SELECT output || ' ' || timelines FROM reporting.position")
                                            .getFirst()
                                    + failure(),
                            equalTo(exchange.size() + " " + exchange.timelines().text()));
        }

        @Override
        public void close() {
            reader.close();
            writer.stop().await();
        }
    }
}
