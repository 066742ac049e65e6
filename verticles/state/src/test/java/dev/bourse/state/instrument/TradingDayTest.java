package dev.bourse.state.instrument;

import static dev.bourse.market.message.StateField.ABSENT;
import static dev.bourse.market.message.StateField.BREAKOUT_MINUTES;
import static dev.bourse.market.message.StateField.CHANGE_5M;
import static dev.bourse.market.message.StateField.LAST;
import static dev.bourse.market.message.StateField.POSTMARKET_PRICE;
import static dev.bourse.market.message.StateField.POSTMARKET_VOLUME;
import static dev.bourse.market.message.StateField.PREMARKET_PRICE;
import static dev.bourse.market.message.StateField.PREMARKET_VOLUME;
import static dev.bourse.market.message.StateField.PREVIOUS_CLOSE;
import static dev.bourse.market.message.StateField.RELATIVE_VOLUME;
import static dev.bourse.market.message.StateField.SESSION_CLOSE;
import static dev.bourse.market.message.StateField.SESSION_HIGH;
import static dev.bourse.market.message.StateField.SESSION_LOW;
import static dev.bourse.market.message.StateField.SESSION_OPEN;
import static dev.bourse.market.message.StateField.SESSION_RELATIVE_VOLUME;
import static dev.bourse.market.message.StateField.SESSION_VOLUME;
import static dev.bourse.market.message.TickFlags.CANCEL;
import static dev.bourse.market.message.TickFlags.TRADE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.file.SharedData;
import dev.bourse.state.bar.BarRules;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.bar.ScaledTrade;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns of docs/reference/columns.md on a market with regular and extended hours. */
class TradingDayTest {
    private static final long MINUTE = 60_000;
    private static final long PERCENT = 10_000;
    private static final int FORM_T = TickFlags.VOLUME_ONLY | TickFlags.FORM_T;

    /** The clocks change on the second weekend. Weekday 28 is Thanksgiving, and weekday 29 closes early. */
    private static final LocalDate MONDAY = LocalDate.of(2013, 10, 21);

    private StateRules rules = rules(TradingCalendar.of(TradingCalendar.US_EQUITIES));
    private InstrumentState state = newState();

    @ParameterizedTest
    @ValueSource(strings = {"America/New_York", "Asia/Seoul"})
    void theCalendarSeparatesExtendedHoursWithoutConditionCodes(String zone) {
        useCalendar("zone " + zone + "\ndays monday-friday\nsession 09:30-16:00");

        tick(at(0, "15:59:59"), 100, 1, TRADE);
        tick(at(0, "19:00"), 110, 2, TRADE);
        assertThat(values(LAST, SESSION_CLOSE, SESSION_HIGH, SESSION_VOLUME, POSTMARKET_PRICE, POSTMARKET_VOLUME))
                .containsExactly(110, 100, 100, 1, 110, 2);

        tick(at(1, "08:00"), 120, 4, TRADE);
        assertThat(values(PREVIOUS_CLOSE, SESSION_OPEN, PREMARKET_PRICE, PREMARKET_VOLUME, POSTMARKET_PRICE))
                .containsExactly(100, ABSENT, 120, 4, ABSENT);

        tick(at(1, "09:30"), 110, 8, TRADE);
        assertThat(values(PREVIOUS_CLOSE, SESSION_OPEN, SESSION_HIGH, SESSION_VOLUME, PREMARKET_PRICE, CHANGE_5M))
                .containsExactly(100, 110, 110, 8, 120, 0);
        assertThat(volumes("1d")).containsExactly(1L, 8L);
        assertThat(volumes("2w")).containsExactly(9L);
        assertThat(volumes("1h")).containsExactly(1L, 2L, 4L, 8L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"15:30:00", "15:30:29"})
    void aClosingAuctionAfterFiveSilentMinutesIsTheCloseWithoutAConditionCode(String auction) {
        useCalendar("zone Asia/Seoul\ndays monday-friday\nsession 09:00-15:30");
        tick(at(0, "08:35"), 50, 1, TRADE);
        tick(at(0, "15:19:58"), 90, 1, TRADE);
        tick(at(0, "15:19:59"), 100, 2, TRADE);
        tick(at(0, "15:29"), 100, 0, TRADE);
        tick(at(0, auction), 103, 4, TRADE);
        restart();
        tick(at(0, auction), 103, 8, TRADE);
        tick(at(0, "15:40"), 110, 16, TRADE);
        tick(at(0, "15:19:58"), 90, 1, CANCEL);

        assertThat(values(SESSION_LOW, SESSION_HIGH, SESSION_CLOSE, SESSION_VOLUME, POSTMARKET_VOLUME))
                .containsExactly(100, 103, 103, 14, 16);
        assertThat(volumes("1d")).containsExactly(14L);
    }

    @ParameterizedTest
    @CsvSource({"15:54,'',110,111", "15:55,'',100,101", "15:54,holidays nyse,100,101"})
    void theMinuteBarAtTheBellIsTheClosingAuctionOnlyIfTheMarketHasPaused(
            String before, String holidays, long close, long high) {
        useCalendar("zone UTC\ndays monday-friday\nsession 09:30-16:00\n" + holidays);
        bar(at(0, before), 1, 100, 1);
        bar(at(0, "16:00"), 1, 110, 2);
        bar(at(0, "16:01"), 1, 120, 4);

        assertThat(values(SESSION_CLOSE, SESSION_HIGH, POSTMARKET_PRICE)).containsExactly(close, high, 120);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void atOneTickAMinuteTheTickAtTheBellIsAfterHours(int size) {
        useCalendar("zone Asia/Seoul\ndays monday-friday\nsession 09:30-16:00");
        for (int minute = 0; minute <= 10; minute++) {
            tick(at(0, "15:50") + minute * MINUTE, 100 + minute, size, TRADE);
        }

        assertThat(values(SESSION_CLOSE, POSTMARKET_PRICE)).containsExactly(109, 110);
    }

    @Test
    void aClosingPrintAfterTheBellIsTheCloseAndFormTSetsOnlyTheExtendedHoursPrice() {
        tick(at(0, "15:59:59"), 99, 1, TRADE);
        tick(at(0, "16:00:07"), 102, 2, FORM_T);
        tick(at(0, "16:01:04"), 100, 4, TickFlags.REGULAR_HOURS);
        tick(at(0, "16:02"), 50, 8, TickFlags.VOLUME_ONLY);
        tick(at(0, "16:03"), 900, 16, FORM_T);
        tick(at(0, "16:03"), 900, 16, CANCEL);
        tick(at(0, "15:59:59"), 99, 1, CANCEL);

        assertThat(values(LAST, SESSION_LOW, SESSION_CLOSE, SESSION_VOLUME, POSTMARKET_PRICE, POSTMARKET_VOLUME))
                .containsExactly(100, 100, 100, 4, 102, 10);
    }

    @Test
    void tradesOnAHolidayOrAfterAnEarlyCloseAreExtendedHoursAndAShortDayIsNoBaseline() {
        tick(at(27, "09:30"), 100, 10, TRADE);
        tick(at(28, "12:00"), 105, 1, TRADE);
        tick(at(29, "09:30"), 101, 2, TRADE);
        tick(at(29, "13:00"), 107, 1, TRADE);
        assertThat(values(PREVIOUS_CLOSE, SESSION_CLOSE, POSTMARKET_PRICE)).containsExactly(100, 101, 107);

        tick(at(30, "09:30"), 100, 10, TRADE);
        assertThat(values(PREVIOUS_CLOSE, SESSION_RELATIVE_VOLUME)).containsExactly(101, 100 * PERCENT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30_000, 59_999})
    void steadyVolumeIsUsualAtOneTickAMinuteEvenIfTheFeedStartsAtNoon(int offset) {
        for (int day = 0; day < 3; day++) {
            int first = day == 0 ? 150 : 0;
            for (int minute = first; minute < 390; minute++) {
                tick(at(day, "09:30") + minute * MINUTE + offset, 100, 500, TRADE);
                assertThat(values(RELATIVE_VOLUME, SESSION_RELATIVE_VOLUME))
                        .containsExactly(
                                day < 2 && minute < first + 3 ? ABSENT : 100 * PERCENT,
                                day < 2 ? ABSENT : 100 * PERCENT);
            }
        }
    }

    @Test
    void aSessionThatAnOutageCutOffIsNoBaseline() {
        for (int day = 0; day < 3; day++) {
            for (int minute = 0; minute < (day == 1 ? 30 : 390); minute++) {
                bar(at(day, "09:30") + minute * MINUTE, 1, 100, 500);
            }
        }

        assertThat(values(RELATIVE_VOLUME, SESSION_RELATIVE_VOLUME)).containsOnly(100 * PERCENT);
    }

    @Test
    void aRealDayThatRepeatsIsUsualAtEveryTradeAfterItsFirstMinute() throws IOException {
        List<String[]> trades;
        try (InputStream in = new GZIPInputStream(
                Files.newInputStream(SharedData.file("trades/us_trades_20131007_AIG_BAC_IBM_SPY.csv.gz")))) {
            trades = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(",IBM,"))
                    .map(line -> line.split(",", -1))
                    .toList();
        }
        List<Long> seen = new ArrayList<>();
        for (int day = 0; day < 3; day++) {
            for (String[] trade : trades) {
                long time = at(day, "00:00") + Long.parseLong(trade[0]);
                tick(time, Long.parseLong(trade[2]), Long.parseLong(trade[3]), TRADE);
                if (day > 0 && time >= at(day, "09:31") && time < at(day, "16:00")) {
                    Arrays.stream(values(RELATIVE_VOLUME, SESSION_RELATIVE_VOLUME))
                            .forEach(seen::add);
                }
            }
        }
        assertThat(seen.stream().distinct()).containsExactly(100 * PERCENT);
    }

    @Property(tries = 15)
    void sparseBarsAreComparedWithTheSameMinutesOfTheLastTenSessions(@ForAll long seed) {
        Random random = new Random(seed);
        state = newState();
        long[][] volumes = new long[13][390];
        for (int day = 0; day < volumes.length; day++) {
            bar(at(day, "08:00"), 1, 100, 77);
            for (int minute = 0; minute < 390; minute += random.nextInt(1, 6)) {
                volumes[day][minute] = random.nextLong(1, 2L << random.nextInt(30));
                bar(at(day, "09:30") + minute * MINUTE, 1, 100, volumes[day][minute]);
                if (random.nextInt(50) == 0) {
                    restart();
                }
                if (day > 0) {
                    long[] found = values(SESSION_RELATIVE_VOLUME, RELATIVE_VOLUME);
                    assertRelative(found[0], volumes, day, 0, minute);
                    assertRelative(found[1], volumes, day, Math.max(0, minute - 4), minute);
                }
            }
        }
    }

    private static void assertRelative(long found, long[][] volumes, int day, int from, int to) {
        double usual = Arrays.stream(volumes, Math.max(0, day - 10), day)
                .mapToLong(earlier -> Arrays.stream(earlier, from, to + 1).sum())
                .average()
                .orElseThrow();
        double expected =
                1e6 * (double) Arrays.stream(volumes[day], from, to + 1).sum() / usual;
        assertThat((double) found).isCloseTo(expected, within(1 + expected * 1e-6));
    }

    @Property(tries = 200)
    void lateAndCancelledTradesLeaveTheValuesOfAnOrderlyFeed(@ForAll long seed) {
        Random random = new Random(seed);
        List<ScaledTrade> trades = new ArrayList<>();
        for (int edge = 0, edges = random.nextInt(2, 7); edge < edges; edge++) {
            for (int minute = -4; minute < (edge == edges - 1 ? random.nextInt(-3, 8) : 4); minute++) {
                long boundary = at(edge / 2, edge % 2 == 0 ? "09:30" : "16:00") + minute * MINUTE;
                trades.add(new ScaledTrade(boundary - 1_000, random.nextInt(90, 110), random.nextInt(1, 900), TRADE));
                trades.add(new ScaledTrade(boundary + 1_000, random.nextInt(90, 110), random.nextInt(1, 900), TRADE));
            }
        }
        List<ScaledTrade> cancelled = trades.subList(0, trades.size() - 2).stream()
                .filter(trade -> random.nextInt(8) == 0)
                .toList();
        state = newState();
        trades.stream().filter(trade -> !cancelled.contains(trade)).forEach(trade -> tick(trade, TRADE));
        List<Object> orderly = prices();

        state = newState();
        for (int pair = 0; pair < trades.size(); pair += 2) {
            int swap = random.nextInt(2);
            tick(trades.get(pair + swap), TRADE);
            tick(trades.get(pair + 1 - swap), TRADE);
        }
        restart();
        cancelled.forEach(trade -> tick(trade, CANCEL));

        assertThat(prices()).isEqualTo(orderly);
    }

    private List<Object> prices() {
        return List.of(
                Arrays.toString(
                        values(PREVIOUS_CLOSE, SESSION_OPEN, SESSION_HIGH, SESSION_LOW, SESSION_CLOSE, SESSION_VOLUME)),
                Arrays.toString(
                        values(PREMARKET_PRICE, PREMARKET_VOLUME, POSTMARKET_PRICE, POSTMARKET_VOLUME, CHANGE_5M)),
                bars("1d"),
                bars("1w"),
                bars("5m"));
    }

    @Test
    void aBurstCountsBeforeItsMinuteEndsAndNeitherACancelledOneNorASplitIsUnusual() {
        for (int day = 0; day < 2; day++) {
            tick(at(day, "09:30"), 100, 100, TRADE);
            tick(at(day, "09:30:30"), 100, 100, TRADE);
            tick(at(day, "09:31"), 100, day == 0 ? 200 : 1_000, TRADE);
        }
        assertThat(values(RELATIVE_VOLUME)).containsExactly(300 * PERCENT);

        tick(at(1, "09:32"), 100, 200, TRADE);
        tick(at(1, "09:31"), 100, 1_000, CANCEL);
        tick(at(1, "09:33"), 2, 1, TickFlags.SPLIT);
        assertThat(values(RELATIVE_VOLUME, SESSION_RELATIVE_VOLUME)).containsOnly(100 * PERCENT);
    }

    @Test
    void dailyBarsAreSessionsAndGiveAUsualVolumeButNoIntradayBars() {
        bar(at(0, "00:00"), 1_440, 90, 30_000);
        bar(at(1, "00:00"), 1_440, 100, 48_000);
        assertThat(values(SESSION_CLOSE, SESSION_RELATIVE_VOLUME)).containsExactly(100, 160 * PERCENT);
        assertThat(bars("5m")).isEmpty();

        bar(at(2, "09:30"), 195, 101, 39_000);
        assertThat(values(PREVIOUS_CLOSE, SESSION_RELATIVE_VOLUME)).containsExactly(100, 200 * PERCENT);
    }

    @Test
    void hourlyBarsAreSpreadOverTheirMinutesAndOneThatOverlapsTheCloseIsRegular() {
        for (int hour = 0; hour < 7; hour++) {
            bar(at(0, "09:30") + hour * 60L * MINUTE, 60, 100 + hour, 600);
        }
        bar(at(1, "09:30"), 1, 100, 10);

        assertThat(values(PREVIOUS_CLOSE, SESSION_RELATIVE_VOLUME)).containsExactly(106, 100 * PERCENT);
    }

    @Test
    void theFiveMinuteChangeSpansFiveBarsAndACloseCanBreakOutBelowItsOwnHigh() {
        for (int minute = 0; minute < 8; minute++) {
            bar(at(0, "10:00") + minute * MINUTE, 1, 96 + 2 * minute, 1);
        }
        assertThat(values(CHANGE_5M, BREAKOUT_MINUTES)).containsExactly(10 * PERCENT, 6);
    }

    /** The stored state had 1,000 shares at 110 on Monday and Tuesday at 19:00, and on Wednesday at 10:00. */
    @Test
    void aStateOfVersion3ContinuesWithItsUsualVolume() throws IOException {
        try (InputStream stored = new GZIPInputStream(getClass().getResourceAsStream("/formats/3/state.bin.gz"))) {
            ByteSnapshot snapshot = ByteSnapshot.loading(stored.readAllBytes(), ByteOrder.LITTLE_ENDIAN);
            assertThat(snapshot.version("the state", 0)).isEqualTo(3);
            state.transfer(snapshot);
            snapshot.finish();
        }
        restart();
        tick(at(2, "15:59"), 100, 1_000, TRADE);
        tick(at(2, "19:00"), 120, 1, TRADE);

        assertThat(values(PREVIOUS_CLOSE, SESSION_CLOSE, SESSION_RELATIVE_VOLUME))
                .containsExactly(110, 100, 200 * PERCENT);
    }

    private void useCalendar(String text) {
        rules = rules(TradingCalendar.parse("test", text));
        state = newState();
    }

    private long at(int weekday, String time) {
        return MONDAY.plusWeeks(weekday / 5)
                .plusDays(weekday % 5)
                .atTime(LocalTime.parse(time))
                .atZone(rules.calendar().zone())
                .toInstant()
                .toEpochMilli();
    }

    private void bar(long start, int minutes, long close, long volume) {
        long end = start + minutes * MINUTE;
        int span = new RegularHours(rules.calendar()).flagsOfBar(start, end);
        tick(end - 1, close + 1, 0, span | TickFlags.BAR_PART | TickFlags.NO_VOLUME);
        tick(end - 1, close, volume, span | TickFlags.BAR_CLOSE | TickFlags.NO_COUNT);
    }

    private void tick(ScaledTrade trade, int kind) {
        tick(trade.time(), trade.price(), trade.size(), kind);
    }

    private void tick(long time, long price, long size, int flags) {
        state.apply(1, state.sequence() + 1, time, price, size, flags);
    }

    private void restart() {
        ByteSnapshot out = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        state.transfer(out);
        state = newState();
        state.transfer(ByteSnapshot.loading(out.toByteArray(), ByteOrder.LITTLE_ENDIAN));
    }

    private long[] values(StateField... fields) {
        long[] record = new long[rules.layout().stride()];
        state.write(record, 0);
        return Arrays.stream(fields).mapToLong(field -> record[field.ordinal()]).toArray();
    }

    private List<Bar> bars(String size) {
        return state.bars().newest(BarSize.parse(size), 100).orElseThrow();
    }

    private List<Long> volumes(String size) {
        return bars(size).stream().map(bar -> bar.totals().volume().longValue()).toList();
    }

    private InstrumentState newState() {
        return new InstrumentState(
                new Instrument(0, "ACME", 0, 0, 1, 1, 0), rules, new MarketCalendar(rules.calendar()));
    }

    private static StateRules rules(TradingCalendar calendar) {
        return new StateRules(256, List.of(20), 5_000, 12, 26, 60, calendar, BarRules.DEFAULT);
    }
}
