package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.BarReader;
import dev.bourse.history.storage.BarStore;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.StateOptions;
import dev.bourse.state.checkpoint.StateCheckpoint;
import dev.bourse.state.partition.StatePartition;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports files, and applies their seeds to a state. 2024-03-04 is a Monday. */
class WarmStartTest {
    private static final Instrument ACME = new Instrument(0, "ACME", 2, 0, 1, 1, 0);
    private static final String SEOUL = "zone Asia/Seoul\ndays monday-friday\nsession 09:00-15:30";
    private static final String THREE_DAYS = """
            date,symbol,open,high,low,close,volume
            2024-03-04,ACME,99,101,98,100,1000
            2024-03-05,ACME,100,103,100,102,1000
            2024-03-06,ACME,102,104.125,101,104,1000
            """;

    @TempDir
    private Path folder;

    private StatePartition partition = partitionOf("us-equities");
    private final RowBuilder recorded = new RowBuilder();
    private long sequence;

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void dailyBarsAndSplitsKeepTheirDatesWithOrWithoutACalendar(boolean seoul, boolean withCalendar) throws Exception {
        String calendar =
                seoul ? Files.writeString(folder.resolve("seoul"), SEOUL).toString() : "us-equities";
        partition = partitionOf(calendar);
        importFile("""
                date,symbol,close,split
                2024-03-04,ACME,200,1
                2024-03-05,ACME,204,1
                2024-03-06,ACME,104,2
                2024-03-07,ACME,999,1
                """, withCalendar ? calendar : "continuous");

        assertThat(seed("2024-03-07T08:40").isSeed()).isTrue();
        trade("2024-03-07T10:00", 105, 1);

        assertThat(closes("1d")).containsExactly("03-04 100", "03-05 102", "03-06 104", "03-07 105");
        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("104");
    }

    @Test
    void aFeedThatBeginsAfterTheCloseGetsThatDaysBar() throws Exception {
        importFile(THREE_DAYS, "continuous");
        seed("2024-03-06T19:00");
        trade("2024-03-06T19:00", 110, 1);
        assertThat(partition.require(0).revision()).isEqualTo(WarmUp.STALE);
        seed("2024-03-06T19:00");
        assertThat(price(StateField.LAST)).isEqualByComparingTo("110");

        trade("2024-03-07T10:00", 111, 1);
        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("104");
    }

    @Test
    void aLateImportCompletesTheStateAndKeepsTheLiveSession() throws Exception {
        request("sma_3_1d");
        trade("2024-03-07T10:00", 105, 7);
        importFile(THREE_DAYS, "continuous");

        StateBatch backfilled = seed("2024-03-07T10:00");
        assertThat(backfilled.isSeed()).as("a first warm-up is silent").isTrue();
        assertThat(indicator()).isEqualByComparingTo("102");

        importFile(THREE_DAYS.replace("101,104,", "101,101,"), "continuous");
        assertThat(seed("2024-03-07T10:00").size())
                .as("engines do not see a correction")
                .isZero();
        trade("2024-03-07T10:01", 106, 3);

        assertThat(indicator()).isEqualByComparingTo("101");
        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("101");
        assertThat(value(StateField.SESSION_VOLUME)).isEqualTo(10);
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isPositive();
        assertThat(closes("1w")).containsExactly("03-04 106");
        assertThat(bars("1w").getFirst().totals().volume()).isEqualByComparingTo("3010");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportFillsTheDaysOfAnOutage(boolean hasResumed) throws Exception {
        trade("2024-03-01T10:00", 90, 1);
        if (hasResumed) {
            trade("2024-03-07T10:00", 105, 1);
        }
        importFile(THREE_DAYS, "us-equities");
        seed("2024-03-07T10:00");
        trade("2024-03-07T10:01", 105, 1);

        assertThat(closes("1d")).containsExactly("03-01 90", "03-04 100", "03-05 102", "03-06 104", "03-07 105");
        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("104");
    }

    @ParameterizedTest
    @ValueSource(ints = {52, 104})
    void aLiveSplitAppliesToALateImportUnlessItIsAdjusted(int priceAfter) throws Exception {
        tick("2024-03-07T04:00", 2, 1, TickFlags.SPLIT);
        trade("2024-03-07T10:00", priceAfter, 1);
        importFile(THREE_DAYS, "continuous", priceAfter == 104 ? "2024-03-07" : "2024-03-06");
        seed("2024-03-07T10:00");

        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo(BigDecimal.valueOf(priceAfter));
    }

    @ParameterizedTest
    @CsvSource({"12:00,104", "15:59,104"})
    void anImportedDailyBarOverridesTheTradesOfItsDate(String lastTrade, String expected) throws Exception {
        trade("2024-03-06T" + lastTrade, 103, 1);
        trade("2024-03-07T10:00", 105, 1);
        importFile(THREE_DAYS, "us-equities");

        seed("2024-03-07T10:00");

        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo(expected);
    }

    @Test
    void aSplitInBothTheImportAndTheFeedCountsOnce() throws Exception {
        importFile("date,symbol,close,split\n2024-03-05,ACME,204,1\n2024-03-06,ACME,104,2\n", "continuous");
        seed("2024-03-06T04:00");
        tick("2024-03-06T04:00", 2, 1, TickFlags.SPLIT);
        trade("2024-03-06T10:00", 105, 1);

        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("102");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longAveragesAreWarmForRunningAndLaterEngines(boolean late) throws Exception {
        StringBuilder csv = new StringBuilder("date,symbol,close\n");
        for (int age = 420; age > 0; age--) {
            csv.append(LocalDate.of(2024, 3, 7).minusDays(age) + ",ACME," + age + "\n");
        }
        partition = partitionOf("continuous");
        request("sma_400_1d");
        if (late) {
            trade("2024-03-07T10:00", 1, 1);
        }
        importFile(csv.toString(), "continuous");
        seed("2024-03-07T10:00");
        trade("2024-03-07T10:00", 1, 1);
        assertThat(indicator()).isEqualByComparingTo("200.5");

        request("sma_252_1d");
        assertThat(indicator()).isEqualByComparingTo("126.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"close,volume", "price,size"})
    void oldMinutesBecomeRegularSessionsAndRecentOnesTheUsualVolume(String columns) throws Exception {
        StringBuilder csv = new StringBuilder("timestamp,symbol," + columns + "\n");
        for (int day : List.of(4, 5, 6, 7, 8, 11, 12, 13, 14, 15, 18, 19, 20, 21)) {
            for (int minute = 0; minute < 400; minute++) {
                long time = millis(LocalDateTime.of(2024, 3, day, 9, 30)
                        .plusMinutes(minute)
                        .toString());
                csv.append(time + ",ACME," + (minute < 390 ? 100 + day : 200) + "," + (minute == 0 ? 90 : 10) + "\n");
            }
        }
        importFile(csv.toString(), "continuous");
        seed("2024-03-21T09:31");
        trade("2024-03-21T09:31", 122, 60);

        assertThat(closes("1d")).hasSize(14).startsWith("03-04 104").endsWith("03-20 120", "03-21 122");
        assertThat(bars("1d").getFirst().totals().volume()).isEqualByComparingTo("3980");
        assertThat(value(StateField.SESSION_RELATIVE_VOLUME)).isEqualTo(1_500_000);
    }

    @Test
    void rollupsFollowAChangeOfTheCalendar() throws Exception {
        StringBuilder csv = new StringBuilder("timestamp,symbol,price,size\n");
        for (int day : List.of(4, 5, 6, 7, 8, 11, 12, 13, 14, 15, 18, 19, 20, 21)) {
            csv.append("2024-03-%1$02dT15:00:00Z,ACME,100,1\n2024-03-%1$02dT22:00:00Z,ACME,200,1\n".formatted(day));
        }
        importFile(csv.toString(), "continuous");
        for (String calendar : List.of("continuous", "us-equities")) {
            partition = partitionOf(calendar);
            seed("2024-03-22T09:00");
            assertThat(closes("1d")).startsWith(calendar.equals("continuous") ? "03-04 200" : "03-04 100");
        }
    }

    @Test
    void aClosingPrintAfterTheBellIsThePreviousClose() throws Exception {
        importFile("""
                timestamp,symbol,price,size,conditions
                2024-03-06T15:59:59-05:00,ACME,100,100,
                2024-03-06T16:01:02-05:00,ACME,101,100,@6
                2024-03-06T17:00:00-05:00,ACME,110,100,
                """, "continuous");
        seed("2024-03-07T10:00");
        trade("2024-03-07T10:00", 105, 1);

        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("101");
    }

    @Test
    void importedMinutesKeepAClosingAuctionWithoutAConditionCode() throws Exception {
        partition =
                partitionOf(Files.writeString(folder.resolve("seoul"), SEOUL).toString());
        StringBuilder csv = new StringBuilder("timestamp,symbol,close,volume\n");
        for (int day : List.of(4, 5, 6, 7, 8, 11, 12, 13, 14, 15, 18, 19, 20, 21)) {
            long open = millis(LocalDateTime.of(2024, 3, day, 9, 0).toString());
            for (int minute = 0; minute < 392; minute++) {
                int volume = minute < 380 || minute >= 390 ? 10 : 0;
                csv.append((open + minute * 60_000L) + ",ACME," + (minute == 390 ? 100 + day : 100) + "," + volume);
                csv.append('\n');
            }
        }
        importFile(csv.toString(), "continuous");
        seed("2024-03-22T09:00");

        assertThat(closes("1d")).hasSize(14).startsWith("03-04 104").endsWith("03-21 121");
        assertThat(bars("1d")).allSatisfy(bar -> {
            assertThat(bar.totals().volume()).isEqualByComparingTo("3810");
            assertThat(bar.prices().orElseThrow().high()).isGreaterThan(BigDecimal.valueOf(100));
        });
    }

    @Test
    void aSeededInstrumentWithOnlyQuotesFollowsItsMids() throws Exception {
        importFile(THREE_DAYS, "continuous");
        seed("2024-03-07T10:00");
        for (String time : List.of("2024-03-07T10:00", "2024-03-07T10:01")) {
            tick(time, 10_500, 1, TickFlags.BID | TickFlags.ASK_FOLLOWS);
            tick(time, 10_700, 1, TickFlags.ASK);
        }

        assertThat(price(StateField.LAST)).isEqualByComparingTo("106");
        assertThat(price(StateField.PREVIOUS_CLOSE)).isEqualByComparingTo("104");
    }

    private static StatePartition partitionOf(String calendar) {
        StatePartition created = new StatePartition(
                0,
                new Partitions(1),
                StateOptions.from(Settings.of(Map.of("calendar", calendar))).rules());
        created.add(ACME);
        return created;
    }

    private void importFile(String csv, String calendar, String adjustedUntil) throws IOException {
        Command.bourse(
                "history",
                "import",
                Files.writeString(folder.resolve("past.csv"), csv).toString(),
                "--calendar=" + calendar,
                "--adjusted-until=" + adjustedUntil,
                "--folder=" + folder.resolve("history"));
    }

    private void importFile(String csv, String calendar) throws IOException {
        Path file = Files.writeString(folder.resolve("past.csv"), csv);
        Command.bourse(
                "history",
                "import",
                file.toString(),
                "--calendar=" + calendar,
                "--folder=" + folder.resolve("history"));
    }

    /** Computes the state from the history before a time. The state then passes through a checkpoint. */
    private StateBatch seed(String before) throws IOException, SQLException {
        HistoryFolder history = new HistoryFolder(folder.resolve("history"));
        TradingCalendar calendar = partition.rules().calendar();
        TickBatchBuilder seeds = new TickBatchBuilder(1);
        try (BarStore store = new BarStore(history, calendar, folder.resolve("work"), 1);
                Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            journal.append(recorded.lines(), "");
            journal.roll();
            recorded.clear();
            store.convert(new ParquetFiles(history), journal.segment(), 0);
            BarReader reader = new BarReader(history, store, calendar);
            reader.rollUp(0);
            WarmUpRequest.Item item = new WarmUpRequest.Item(
                    ACME.symbols(), Scale.of(ACME), millis(before) + Math.min(sequence, 1), sequence > 0);
            seeds.add(0, 0, 0, 0, 0, TickFlags.SEED, 0);
            seeds.attach(reader.read(new WarmUpRequest(List.of(item), partition.lookbacks(), true, new long[0]))
                    .getFirst());
        }
        StateBatch states = apply(seeds);
        StateCheckpoint checkpoint = new StateCheckpoint(partition, 0);
        checkpoint.step(Integer.MAX_VALUE);
        partition = new StatePartition(0, partition.partitions(), partition.rules());
        StateCheckpoint.restore(checkpoint.bytes(), partition);
        return states;
    }

    private void trade(String time, long price, long size) {
        tick(time, price * 100, size, TickFlags.TRADE);
    }

    private void tick(String time, long price, long size, int flags) {
        TickBatchBuilder ticks = new TickBatchBuilder(1);
        ticks.add(0, ++sequence, millis(time), price, size, flags, 0);
        new BatchRows(recorded).addTick(ACME, millis(time) * 1_000, sequence, price, size, flags);
        apply(ticks);
    }

    private StateBatch apply(TickBatchBuilder ticks) {
        BatchHeader header = new BatchHeader(0, 1, 1, 0, 0, 0);
        return partition.apply(ticks.build(header)).batch(header);
    }

    private long millis(String local) {
        return LocalDateTime.parse(local)
                .atZone(partition.rules().calendar().zone())
                .toInstant()
                .toEpochMilli();
    }

    private void request(String input) {
        partition.request(List.of(BarInput.named(input).orElseThrow()));
    }

    private BigDecimal indicator() {
        long[][] values = new long[1][];
        partition.require(0).bars().writeRequested(values, 0);
        return BigDecimal.valueOf(values[0][0], partition.require(0).scale().fine());
    }

    private long value(StateField field) {
        return partition.latest().records()[field.ordinal()];
    }

    private BigDecimal price(StateField field) {
        return BigDecimal.valueOf(value(field), partition.require(0).scale().price());
    }

    private List<Bar> bars(String size) {
        return partition.require(0).bars().newest(BarSize.parse(size), 100).orElseThrow();
    }

    private List<String> closes(String size) {
        return bars(size).stream()
                .map(bar -> partition
                                .rules()
                                .calendar()
                                .dateOf(Instant.ofEpochMilli(bar.start() / 1_000))
                                .toString()
                                .substring(5)
                        + " "
                        + bar.prices()
                                .orElseThrow()
                                .close()
                                .stripTrailingZeros()
                                .toPlainString())
                .toList();
    }
}
