package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each kind of correction, on its own symbol of a service with default settings. 2024-03-04 is a Monday. */
class CorrectionsIT {
    @TempDir
    private static Path folder;

    private static SignalProcesses service;
    private static int symbols;

    private final String symbol = "S" + ++symbols;

    @BeforeAll
    static void start() throws IOException {
        service = new SignalProcesses(folder, List.of(), List.of());
        service.startOneProcess();
    }

    @AfterAll
    static void stop() {
        service.killAll();
    }

    @Test
    void aCorrectedCloseSurvivesAResendOfTheOriginalUntilAnImportRestoresIt() throws IOException {
        post(day("04", 10), minute("05T09:30", 100));
        assertThat(post(day("04", 100)).getLong("corrected")).isOne();
        awaitSession("previousClose", "100");

        assertThat(post(day("04", 10)).getLong("repeated")).isOne();
        awaitCloses("100", "100");

        load("2024-03-04,%s,10,10,10,10,5000");
        awaitSession("previousClose", "10");
    }

    @Test
    void aRevisedMinuteAFilledHoleAndADeletedBarChangeTheSession() {
        post(minute("05T09:30", 1_000), minute("05T09:32", 100));
        post(minute("05T09:30", 101), minute("05T09:31", 102));
        awaitSession("high", "102");
        awaitSession("volume", "3000");

        post(line("delete", time("05T09:31"), "'of':'bar','period':'1m'"));
        awaitSession("volume", "2000");

        Command.bourse("history", "delete", symbol, "intraday", time("05T09:32"), "--folder=" + service.history());
        awaitSession("last", "101");
    }

    @Test
    void anInstrumentWhoseOnlyBarIsDeletedLeavesTheScansUntilItsNextBar() {
        post(minute("05T09:30", 100));
        await().pollInterval(Polling.SLOW).until(this::isScanned);

        post(line("delete", time("05T09:30"), "'of':'bar','period':'1m'"));
        await().pollInterval(Polling.SLOW).until(() -> !isScanned());

        post(minute("05T09:31", 101));
        await().pollInterval(Polling.SLOW).until(this::isScanned);
    }

    private boolean isScanned() {
        String check = "{\"conditions\":[{\"type\":\"scan\",\"scan\":\"symbol(" + symbol + ") and last > 0\"}]}";
        HttpResponse<String> response = service.api().send("POST", "analysis/checks", check);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().contains("[\"" + symbol + '"');
    }

    @Test
    void aBarCanBeDeletedTwiceAndRetriesChangeNothing() {
        String delete = line("delete", "2024-03-05", "'of':'bar','period':'1d'");
        post(day("04", 100), day("05", 10));
        post(delete, day("05", 20));
        awaitCloses("100", "20");
        post(delete, day("05", 20), day("06", 101));
        awaitCloses("100", "20", "101");

        assertThat(post(delete).getLong("corrected")).isOne();
        awaitCloses("100", "101");
        assertThat(post(delete, day("05", 10)).getLong("repeated")).isEqualTo(2);
    }

    @Test
    void aSplitCanBeLateReplacedAndDeleted() {
        post(day("04", 700), day("05", 100), day("06", 100), split("05", 2));
        awaitCloses("350", "100", "100");
        post(split("05", 7));
        awaitCloses("100", "100", "100");
        post(line("delete", "2024-03-05", "'of':'split'"));
        awaitCloses("700", "100", "100");
    }

    @Test
    void theOfficialDailyBarOverridesTheRollupUntilItIsDeleted() {
        post(minute("04T15:59", 100), minute("04T16:00", 101), day("04", 102), minute("04T16:30", 103));
        awaitSession("last", "103");
        awaitSession("volume", "5000");
        post(minute("05T09:30", 104));
        awaitSession("previousClose", "102");
        awaitCloses("102", "104");

        post(line("delete", "2024-03-04", "'of':'bar','period':'1d'"));
        awaitCloses("100", "104");
    }

    @ParameterizedTest
    @CsvSource({
        "dividend,amount,30,false",
        "dividend,amount,30,true",
        "previous_close,price,70,false",
        "previous_close,price,70,true"
    })
    void anAdjustmentChangesThePreviousCloseButNotTheBars(String kind, String field, int value, boolean late) {
        String action = line(kind, "2024-03-05", "'" + field + "':" + value);
        post(day("04", 100), late ? "" : action, minute("05T09:30", 69), late ? action : "");
        awaitSession("previousClose", "70");
        awaitCloses("100", "69");
        post(minute("06T09:30", 68));
        awaitSession("previousClose", "69");
    }

    @Test
    void adjustedHistoryHasAStateWithoutAFeedAndIsNotAdjustedTwice() throws IOException {
        load("2024-03-04,%s,92,92,92,92,7000", "--adjusted");
        awaitSession("last", "92");
        post(split("05", 7), minute("05T09:30", 93));
        awaitCloses("92", "93");
        post(minute("05T09:30", 94));
        awaitCloses("92", "94");
    }

    @Test
    void lateTradesCountAndSurviveARecomputation() {
        post(
                trade("04T10:00:00", 99, 1),
                trade("05T10:00:00", 100, 1),
                trade("05T10:00:10", 101, 2),
                trade("05T10:00:02", 100, 5_000));
        awaitSession("volume", "5003");
        post(trade("04T15:00:00", 98, 1));
        awaitSession("previousClose", "98");
        post(trade("05T10:00:11", 102, 4));
        awaitSession("volume", "5007");
        awaitSession("trades", "4");
        post(trade("04T15:00:00", 98, 1).replace("trade", "cancel"));
        awaitSession("previousClose", "99");
    }

    @Test
    void aCancelKeepsALateTradeOfAnEarlierDateInTheWeek() {
        post(
                trade("04T10:00:00", 100, 1),
                trade("05T10:00:00", 100, 1),
                trade("05T10:00:01", 99, 1),
                trade("04T11:00:00", 107, 1));
        awaitSession("previousClose", "107");
        post(trade("05T10:00:01", 99, 1).replace("trade", "cancel"));
        awaitSession("last", "100");

        assertThat(service.api()
                        .rows("analysis/candles?period=1w&symbol=" + symbol, "candles")
                        .getFirst()
                        .getString("high"))
                .startsWith("107");
    }

    @Test
    @Tag("long")
    void lostInstrumentsAndCheckpointsAreRebuiltFromTheHistory() throws IOException {
        post(day("04", 10), minute("05T09:30", 101), day("04", 100));
        awaitSession("previousClose", "100");

        service.killAll();
        Files.move(folder.resolve("data/analysis"), folder.resolve("lost"));
        service.startOneProcess();

        awaitSession("previousClose", "100");
    }

    @Test
    void aBarKeepsItsPeriodVwapAndTradeCount() {
        post(minute("05T09:30", 100).replace("'1m'", "'5m','vwap':100.125,'trades':17"));
        awaitSession("vwap", "100.125");
        awaitSession("trades", "17");
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(service.query(
                                "SELECT period, turnover, trades FROM bars WHERE symbol = '" + symbol + "'"))
                        .containsExactly("00:05:00,100125,17"));
    }

    private void load(String row, String... options) throws IOException {
        Path file = Files.writeString(
                folder.resolve("days.csv"), "date,symbol,open,high,low,close,volume\n" + row.formatted(symbol));
        Command.bourse(Stream.concat(
                        Stream.of("history", "import", file.toString(), "--folder=" + service.history()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private void awaitSession(String field, String expected) {
        await().untilAsserted(() -> {
            JsonObject state = new JsonObject(
                    service.api().send("GET", "analysis/states/" + symbol, "").body());
            assertThat(new BigDecimal(
                            state.getJsonObject("session", new JsonObject()).getString(field, "-1")))
                    .as(field)
                    .isEqualByComparingTo(expected);
        });
    }

    private void awaitCloses(String... expected) {
        await().pollInterval(Polling.SLOW)
                .untilAsserted(
                        () -> assertThat(service.api().rows("analysis/candles?period=1d&symbol=" + symbol, "candles"))
                                .map(bar -> new BigDecimal(bar.getString("close"))
                                        .stripTrailingZeros()
                                        .toPlainString())
                                .containsExactly(expected));
    }

    private static JsonObject post(String... lines) {
        return service.post(String.join("", lines));
    }

    private String day(String day, int price) {
        return bar("1d", "2024-03-" + day, price, 5_000);
    }

    private String minute(String local, int price) {
        return bar("1m", time(local), price, 1_000);
    }

    private String bar(String period, String time, int price, int volume) {
        return line(
                "bar",
                time,
                "'period':'%1$s','open':%2$s,'high':%2$s,'low':%2$s,'close':%2$s,'volume':%3$s"
                        .formatted(period, price, volume));
    }

    private String split(String day, int shares) {
        return line("split", "2024-03-" + day, "'oldShares':1,'newShares':" + shares);
    }

    private String trade(String local, int price, int size) {
        return line("trade", time(local), "'price':" + price + ",'size':" + size);
    }

    private String line(String kind, String time, String fields) {
        return "{'kind':'" + kind + "','symbol':'" + symbol + "','timestamp':'" + time + "'," + fields + "}\n";
    }

    private static String time(String local) {
        return LocalDateTime.parse("2024-03-" + local)
                .atZone(ZoneId.of("America/New_York"))
                .toInstant()
                .toString();
    }
}
