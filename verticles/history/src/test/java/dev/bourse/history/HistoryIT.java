package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.HistoryImport;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.OpenApiLibrary;
import dev.bourse.platform.http.TestSessions;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import dev.bourse.platform.time.Polling;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The history of a signal service")
class HistoryIT {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 1, 100_000);
    private static final long TIME = 1_766_400_000_000L;

    @TempDir
    private Path folder;

    private @Nullable TestNode started;
    private HistoryDatabase database;
    private TestSessions sessions = TestSessions.standingStill();
    private String access = "auto";
    private long batches;
    private long sequence;

    @BeforeEach
    void begin() {
        started = TestNode.stored(folder.resolve("analysis"));
        database = new HistoryDatabase(new HistoryFolder(history()));
    }

    @AfterEach
    void end() {
        database.close();
        node().close();
    }

    private TestNode node() {
        return Objects.requireNonNull(started);
    }

    private HistoryGroup start() {
        // The history tells clusters apart by the time at which it first saw them.
        sessions = TestSessions.standingStill();
        return start(new HistoryGroup(Optional.of(sessions.local(Optional::empty))));
    }

    private HistoryGroup start(HistoryGroup group) {
        Settings settings = Settings.of(Map.of(
                "http.access",
                access,
                "history.port",
                "0",
                "history.folder",
                history().toString(),
                "trading.enabled",
                "false",
                "history.flush",
                "1h",
                "history.query-timeout",
                "25s"));
        group.check(settings);
        AccessPolicy.from(settings);
        assertThat(settings.faults()).isEmpty();
        group.deploy(sessions.withClock(node().node()), settings).mapEmpty().await();
        return group;
    }

    private Path history() {
        return folder.resolve("history");
    }

    private List<String> query(String sql) {
        StringBuilder csv = new StringBuilder();
        try {
            database.query(sql, LIMITS, new CsvRows(csv));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return csv.toString().lines().skip(1).toList();
    }

    /** Adds an instrument and opens the log of its ticks. */
    private Instrument list() {
        Instrument instrument = node().node()
                .instruments()
                .add(new InstrumentDraft("ACME", 2, 0, 1, 1, 100))
                .await();
        node().node()
                .logs()
                .ticks()
                .open(node().node().partitions().of(instrument.id()), 1)
                .await();
        return instrument;
    }

    /** The next batch, with two ticks. */
    private TickBatch ticks(Instrument instrument, long time) {
        int partition = node().node().partitions().of(instrument.id());
        long[] sequences = {++sequence, ++sequence};
        int[] instruments = {instrument.id(), instrument.id()};
        long[] times = {time + 2, time + 2};
        return new TickBatch(
                new BatchHeader(partition, 1, ++batches, 0, 0, 0),
                instruments,
                sequences,
                times,
                new long[] {101, 102},
                new long[] {1, 2});
    }

    /** Appends a batch with two ticks to the log of the analysis. */
    private void tick(Instrument instrument) {
        ReplayLog log = node().node().logs().ticks();
        int partition = node().node().partitions().of(instrument.id());
        TickBatch batch = ticks(instrument, TIME + sequence);
        LogEntry entry = new LogEntry(batches, BatchCodec.encode(batch), new byte[0]);
        log.append(partition, 1, List.of(entry), Optional.empty()).await();
    }

    @Test
    @DisplayName("is no longer that of a demo once it has run in a process of its own")
    void leavesTheDemo() throws IOException {
        Path mark = Files.createFile(Files.createDirectory(history()).resolve("simulated"));

        start().stop().await();
        assertThat(mark).exists();

        start(new HistoryGroup()).stop().await();
        assertThat(mark).doesNotExist();
    }

    @Test
    @DisplayName("has every tick once, although it was stopped in between")
    void noGapAndNoDouble() {
        Instrument instrument = list();
        tick(instrument);
        HistoryGroup first = start();
        await().pollInterval(Polling.SLOW)
                .until(() -> query("SELECT sequence FROM ticks ORDER BY sequence"), equalTo(List.of("1", "2")));
        first.stop().mapEmpty().await();
        tick(instrument);

        HistoryGroup second = start();
        tick(instrument);

        await().pollInterval(Polling.SLOW)
                .until(
                        () -> query("SELECT sequence FROM ticks ORDER BY sequence"),
                        equalTo(List.of("1", "2", "3", "4", "5", "6")));
        JsonObject request = BarRequest.of(instrument, BarSize.parse("1h"), 1_766_500_000_000L, 10)
                .json();
        JsonObject candles = node().node()
                .vertx()
                .eventBus()
                .<JsonObject>request(BarRequest.ADDRESS, request)
                .map(answer -> answer.body())
                .await();
        assertThat(new JsonArray(candles.getJsonArray("bars").encode()))
                .as("an hour with six ticks of 1.01 and 1.02")
                .containsExactly(new JsonObject("""
                    {"start":1766397600000000,"end":1766401200000000,"open":"1.01","high":"1.02","low":"1.01",
                    "close":"1.02","volume":"9","buyVolume":"0","sellVolume":"0","turnover":"9.15","trades":6,
                    "vwap":"1.016667"}
                    """));
        second.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("keeps the batches after its stored position in the log, even empty ones")
    void holdsItsStoredPosition() {
        Instrument instrument = list();
        int partition = node().node().partitions().of(instrument.id());
        ReplayLog log = node().node().logs().ticks();
        log.hold(partition, "history", 0).await();
        tick(instrument);
        HistoryGroup group = start();
        await().pollInterval(Polling.SLOW).until(() -> query("SELECT count(*) FROM ticks"), equalTo(List.of("2")));

        TickBatch empty = new TickBatchBuilder(1).build(new BatchHeader(partition, 1, 2, 0, 0, 0));
        // A log only drops entries once it is large.
        LogEntry entry = new LogEntry(2, BatchCodec.encode(empty), new byte[(int) (log.maxBytes() * 3 / 4)]);
        log.append(partition, 1, List.of(entry), Optional.of(new LogMark(2, new byte[0])))
                .await();
        log.trim(partition, 2).await();

        await().during(Duration.ofSeconds(4))
                .until(() -> log.head(partition).await().first(), equalTo(2L));
        group.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("has every tick of a new cluster, although the numbers of the batches begin again")
    void newCluster() {
        Instrument instrument = list();
        tick(instrument);
        HistoryGroup first = start();
        await().pollInterval(Polling.SLOW).until(() -> query("SELECT count(*) FROM ticks"), equalTo(List.of("2")));
        first.stop().mapEmpty().await();
        node().close();
        started = TestNode.stored(folder.resolve("another analysis"));
        batches = 0;
        Instrument again = list();
        tick(again);
        tick(again);

        HistoryGroup second = start();

        await().pollInterval(Polling.SLOW)
                .until(
                        () -> query("SELECT sequence FROM ticks ORDER BY sequence"),
                        equalTo(List.of("1", "2", "3", "4", "5", "6")));
        second.stop().mapEmpty().await();
    }

    /** Stops the history after two ticks, and loses the logs. */
    private Instrument loseLogs() {
        tick(list());
        HistoryGroup first = start();
        awaitRows("SELECT count(*) FROM ticks", "2");
        first.stop().mapEmpty().await();
        node().close();
        started = TestNode.stored(folder.resolve("another analysis"));
        batches = 0;
        return list();
    }

    private void awaitRows(String sql, String... rows) {
        await().pollInterval(Polling.SLOW).until(() -> query(sql), equalTo(List.of(rows)));
    }

    private void append(TickBatch batch) {
        LogEntry entry = new LogEntry(batch.header().sequence(), BatchCodec.encode(batch), new byte[0]);
        node().node()
                .logs()
                .ticks()
                .append(batch.header().partition(), 1, List.of(entry), Optional.empty())
                .await();
    }

    @Test
    @DisplayName("counts the batches that new logs dropped before it returned")
    void lossInNewLogs() {
        Instrument instrument = loseLogs();
        batches = 3;
        tick(instrument);

        HistoryGroup group = start();

        awaitRows("SELECT count(*) FROM ticks", "4");
        assertThat(node().telemetry().scrape()).contains("bourse_history_batches_lost_total 3.0");
        group.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("leaves out the ticks that are resent to new logs, but not the late trades after them")
    void lateTradesInNewLogs() {
        Instrument instrument = loseLogs();
        append(ticks(instrument, TIME));
        append(ticks(instrument, TIME + 10));
        append(ticks(instrument, TIME - 10));

        HistoryGroup group = start();

        awaitRows("SELECT sequence FROM ticks ORDER BY sequence", "1", "2", "5", "6", "7", "8");
        group.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("remembers after a restart that an instrument has new trades in new logs")
    void lateTradesAfterARestart() {
        Instrument instrument = loseLogs();
        node().node()
                .maps()
                .initialize(MapType.COUNTERS, LogLineage.CREATED, TIME)
                .await();
        append(ticks(instrument, TIME + 120_000));
        HistoryGroup first = start();
        awaitRows("SELECT count(*) FROM ticks", "4");
        first.stop().mapEmpty().await();
        append(ticks(instrument, TIME + 10));

        HistoryGroup second = start();

        awaitRows("SELECT count(*) FROM ticks", "6");
        second.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("lets the later version of a bar win, although the clock has stepped back")
    void clockStepsBack() throws IOException, SQLException {
        Instrument instrument = list();
        HistoryGroup group = start();
        feed(instrument, 1, Instant.parse("2100-01-01T00:00:00Z"));
        group.stop().mapEmpty().await();

        group = start();
        feed(instrument, 2, Instant.EPOCH);
        load(3);
        load(4);
        // The first batch ends a pass that may have begun before the import.
        for (int passes = 0; passes < 2; passes++) {
            append(bar(instrument, 1, Instant.EPOCH));
            assertThat(close(instrument)).as("after a resend").isEqualTo("4");
        }
        feed(instrument, 5, Instant.EPOCH);
        group.stop().mapEmpty().await();
    }

    @Test
    @DisplayName("lets an import win over the bars that were waiting in the log")
    void importDuringAnOutage() throws IOException, SQLException {
        Instrument instrument = list();
        append(bar(instrument, 1, Instant.ofEpochMilli(TIME)));
        load(2);

        HistoryGroup group = start();

        assertThat(close(instrument)).isEqualTo("2");
        group.stop().mapEmpty().await();
    }

    private static BarRecord minute(int close) {
        return BarRecord.of(
                BarRecord.Kind.INTRADAY,
                TIME,
                TIME + 60_000,
                Bar.Prices.flat(BigDecimal.valueOf(close)),
                BigDecimal.ONE,
                0);
    }

    private TickBatch bar(Instrument instrument, int close, Instant published) {
        TickBatchBuilder batch = new TickBatchBuilder(1);
        batch.add(instrument.id(), ++sequence, minute(close).time(), 0, 0, 0, 0);
        batch.attach(minute(close));
        long nanos = published.toEpochMilli() * 1_000_000;
        return batch.build(
                new BatchHeader(node().node().partitions().of(instrument.id()), 1, ++batches, 0, nanos, nanos));
    }

    /** Logs a bar, and waits until it has won. */
    private void feed(Instrument instrument, int close, Instant published) {
        append(bar(instrument, close, published));
        awaitRows("SELECT close::INT FROM bars", String.valueOf(close));
    }

    private void load(int close) throws IOException, SQLException {
        try (HistoryImport target =
                new HistoryImport(new HistoryFolder(history()), TradingCalendar.of(TradingCalendar.CONTINUOUS), 0)) {
            target.add("ACME", minute(close));
            target.finish();
        }
    }

    /** The stored close, once the store has all logged batches. */
    private String close(Instrument instrument) {
        long[] positions = new long[node().node().partitions().count()];
        positions[node().node().partitions().of(instrument.id())] = batches;
        WarmUpRequest.Item item =
                new WarmUpRequest.Item(instrument.symbols(), Scale.of(instrument), BarRequest.NOW, true);
        new WarmUpRequest(List.of(item), Map.of(), true, positions)
                .send(node().node().vertx())
                .await();
        return String.join(" ", query("SELECT close::INT FROM bars"));
    }

    @Test
    @DisplayName("has the ticks of files, and once if a file is read again")
    void filesAreReadAgain() {
        node().close();
        started = TestNode.alone();
        HistoryGroup first = start();
        publishUntil("2,1", ticks(list(), TIME));
        first.stop().mapEmpty().await();
        node().close();
        started = TestNode.alone();
        batches = 0;

        HistoryGroup second = start();
        Instrument instrument = list();
        publishUntil(
                "4,2",
                ticks(instrument, TIME),
                ticks(instrument, TIME - Duration.ofDays(40).toMillis()));
        second.stop().mapEmpty().await();
    }

    /** Sends batches, as a process without logs does, until the history has these numbers of ticks and days. */
    private void publishUntil(String ticksAndDays, TickBatch... sent) {
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            for (TickBatch batch : sent) {
                String address = Stage.TICKS.address(batch.header().partition());
                node().node().vertx().eventBus().publish(address, batch);
            }
            assertThat(query("SELECT count(*), count(DISTINCT day) FROM ticks")).isEqualTo(List.of(ticksAndDays));
        });
    }

    @Test
    @DisplayName("answers queries, and explains what is wrong with others")
    void queriesByRest() throws Exception {
        Instrument instrument = list();
        tick(instrument);
        tick(instrument);
        HistoryGroup group = start();
        await().pollInterval(Polling.SLOW).until(() -> query("SELECT count(*) FROM ticks"), equalTo(List.of("4")));
        String token = "Bearer " + sessions.token(Role.OPERATOR, "session");
        String good = new JsonObject()
                .put("sql", "SELECT sequence, price FROM ticks ORDER BY sequence")
                .put("limit", 2)
                .encode();

        HttpResponse<String> answer = post(group, good, token);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        OpenApiLibrary.check(node().node().vertx(), HistoryServer.GROUP, "queryHistory", Buffer.buffer(answer.body()))
                .await();
        assertThat(new JsonObject(answer.body()).getJsonArray("rows")).hasSize(2);
        assertThat(new JsonObject(answer.body()).getBoolean("complete")).isFalse();

        assertThat(code(post(group, good, ""))).isEqualTo("401 not-authenticated");
        assertThat(code(post(group, "{\"sql\": \"DROP VIEW trades\"}", token))).isEqualTo("400 invalid-field");
        assertThat(code(post(group, "{\"sql\": \"SELECT prize FROM trades\"}", token)))
                .isEqualTo("400 invalid-field");
        assertThat(code(post(group, "{\"sql\": \"SELECT repeat('x', 2000) FROM range(10000);\"}", token)))
                .isEqualTo("422 query-too-expensive");
        assertThat(post(
                                group,
                                "{\"sql\": \"SELECT length(repeat('xxxxxxxxxx', 90000000 + range)) FROM range(2)\"}",
                                token)
                        .body())
                .contains("the query needs more than 256 MB");
        assertThat(code(post(group, "{}", token))).isEqualTo("400 missing-field");
        assertThat(sessions.reads())
                .contains("127.0.0.1 {\"call\":\"queryHistory\",\"parameters\":{\"sql\":\"DROP VIEW trades\"}}");
        group.stop().mapEmpty().await();
    }

    @Test
    @Tag("long")
    @DisplayName("answers a user while another one, and then a whole address, sends endless queries")
    void sharesOfQueries() throws Exception {
        ConfiningKernel.assumePresent();
        // A service for local use rejects forwarded requests.
        access = "public";
        HistoryGroup group = start();
        List<CompletableFuture<HttpResponse<String>>> endless = new ArrayList<>();
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Function<String, CompletableFuture<HttpResponse<String>>> attack = user -> ask(
                client,
                request(group, "{\"sql\": \"SELECT sleep_ms(290000)\"}", token(user))
                        .build());
        try {
            IntStream.range(0, 8).forEach(query -> endless.add(attack.apply("eve")));
            await().until(() -> statuses(endless), equalTo(Collections.nCopies(4, 429)));
            assertThat(post(group, "{\"sql\": \"SELECT 1\"}", token("bob")).statusCode())
                    .isEqualTo(200);

            IntStream.range(0, 20).forEach(user -> endless.add(attack.apply("eve" + user)));
            await().until(() -> statuses(endless), equalTo(Collections.nCopies(12, 429)));
            HttpRequest elsewhere = request(group, "{\"sql\": \"SELECT 1\"}", token("bob"))
                    .header("X-Forwarded-For", "192.0.2.7")
                    .build();
            assertThat(ask(client, elsewhere).get().statusCode()).isEqualTo(200);
        } finally {
            client.shutdownNow();
            group.stop().mapEmpty().await();
        }
    }

    private static List<Integer> statuses(List<CompletableFuture<HttpResponse<String>>> calls) {
        return calls.stream()
                .filter(CompletableFuture::isDone)
                .map(call -> call.join().statusCode())
                .toList();
    }

    private String token(String user) {
        return "Bearer " + sessions.token(user, Role.TRADER, user);
    }

    private static String code(HttpResponse<String> answer) {
        return answer.statusCode() + " " + new JsonObject(answer.body()).getString("code");
    }

    private static HttpRequest.Builder request(HistoryGroup group, String body, String authorization) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(group.origin().orElseThrow().text() + "/v1/history/query"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        return authorization.isEmpty() ? request : request.header("Authorization", authorization);
    }

    private static HttpResponse<String> post(HistoryGroup group, String body, String authorization) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return ask(client, request(group, body, authorization).build()).get();
        }
    }

    private static CompletableFuture<HttpResponse<String>> ask(HttpClient client, HttpRequest request) {
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
