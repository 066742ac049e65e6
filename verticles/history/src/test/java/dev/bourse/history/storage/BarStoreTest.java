package dev.bourse.history.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Scale;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.bus.WarmUpRequest;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the store, its reader and its SQL views with a list of the bars that should stand. */
class BarStoreTest {
    private static final TradingCalendar CALENDAR = TradingCalendar.of(TradingCalendar.CONTINUOUS);
    private static final LocalDate DATE = LocalDate.parse("2024-12-31");
    private static final long START = DATE.toEpochDay() * BarStore.DAY;
    private static final long MINUTE = 60_000;

    private final HistoryFolder history;
    private final ParquetFiles files;
    private final BarStore store;
    private final BarReader reader;

    BarStoreTest(@TempDir Path folder) {
        history = new HistoryFolder(folder);
        files = new ParquetFiles(history);
        store = new BarStore(history, CALENDAR, folder.resolve("work"), 1);
        reader = new BarReader(history, store, CALENDAR);
    }

    @AfterEach
    void close() throws SQLException {
        store.close();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLatestVersionWinsUnlessAFeedHasResentIt(long seed) throws IOException, SQLException {
        Random random = new Random(seed);
        List<BarRecord> sent = new ArrayList<>();
        List<BarRecord> news = new ArrayList<>();
        List<BarRecord> expected = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            Map<Long, BarRecord> batch = new TreeMap<>();
            for (int count = 0; count < 6; count++) {
                BarRecord bar = !sent.isEmpty() && random.nextInt(3) == 0
                        ? sent.get(random.nextInt(sent.size()))
                        : randomBar(random);
                boolean imported = random.nextInt(4) == 0;
                batch.put(store.nextVersion(), imported ? bar.with(BarRecord.IMPORTED, 0, 0) : bar);
                if (imported || !sent.contains(bar)) {
                    news.add(bar);
                }
                if (imported || bar.has(BarRecord.DELETED) || isLatest(bar, news)) {
                    expected.removeIf(old -> old.start() < bar.end() && bar.start() < old.end());
                    expected.add(bar);
                }
                sent.add(bar);
            }
            // A crash makes the recorder commit the same rows again.
            for (int attempts = random.nextInt(1, 3); attempts > 0; attempts--) {
                for (Map.Entry<Long, BarRecord> row : batch.entrySet()) {
                    store.add("A", row.getKey(), row.getValue());
                }
                store.commit();
                store.merge(files, random.nextInt(4) == 0 ? Long.MAX_VALUE : 0);
            }
            expected.removeIf(bar -> bar.has(BarRecord.DELETED));
            expected.sort(Comparator.comparingLong(BarRecord::start));
            assertThat(chart("A", "5m")).as("round %d", round).isEqualTo(aggregate(expected, 5 * MINUTE));
            assertThat(chart("A", "1d")).as("round %d", round).isEqualTo(aggregate(expected, BarStore.DAY));
            reader.rollUp(random.nextBoolean() ? Long.MAX_VALUE : 0);
        }
        reader.rollUp(Long.MAX_VALUE);
        assertThat(view("bars")).isEqualTo(aggregate(expected, MINUTE));
        assertThat(view("daily_bars")).isEqualTo(aggregate(expected, BarStore.DAY));
    }

    /** Whether no other record has overlapped a bar since its first version, apart from resends. */
    private static boolean isLatest(BarRecord bar, List<BarRecord> news) {
        return news.stream()
                .skip(news.indexOf(bar))
                .noneMatch(other -> !other.equals(bar) && other.start() < bar.end() && bar.start() < other.end());
    }

    /** Each symbol gets new bars and deletions of one minute, and then all of them again from some point on. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void everyDeletionTakesEffectAndARetryChangesNothing(long seed) throws IOException, SQLException {
        Random random = new Random(seed);
        BarRecord deletion = BarRecord.deletion(Kind.INTRADAY, START, START + MINUTE);
        List<List<BarRecord>> feeds = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int symbol = 0; symbol < 100; symbol++) {
            List<BarRecord> feed = new ArrayList<>();
            for (int price = 1; price <= 6; price++) {
                feed.add(random.nextBoolean() ? deletion : bar(START, MINUTE, price));
            }
            if (!feed.getLast().equals(deletion)) {
                expected.add(symbol + " " + feed.getLast().close());
            }
            feed.addAll(List.copyOf(feed.subList(random.nextInt(7), 6)));
            feeds.add(feed);
        }

        for (int step = 0; step < 12; step++) {
            for (int symbol = 0; symbol < feeds.size(); symbol++) {
                if (step < feeds.get(symbol).size()) {
                    store.add(
                            String.valueOf(symbol), step + 1, feeds.get(symbol).get(step));
                }
            }
            if (random.nextBoolean() || step == 11) {
                store.commit();
                store.merge(files, random.nextBoolean() ? Long.MAX_VALUE : 0);
            }
        }

        assertThat(store.texts("SELECT concat_ws(' ', symbol, close::INT) FROM (" + history.barView("bars") + ")"))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void retentionKeepsRollupsActionsAndImports() throws IOException, SQLException {
        long next = START + BarStore.DAY;
        store.add("FED", 1, bar(START, MINUTE, 10));
        store.add("FED", 2, BarRecord.split(next, 2, 1));
        store.add("FED", 3, BarRecord.amount(Kind.DIVIDEND, START, BigDecimal.ONE));
        store.add("FED", 4, bar(next, MINUTE, 6));
        store.add("IMPORTED", 5, bar(START, MINUTE, 7).with(BarRecord.IMPORTED, 0, 0));
        store.commit();

        store.expire(files, DATE.plusYears(2));
        assertThat(view("bars")).as("before the rollup").hasSize(3);
        reader.rollUp(Long.MAX_VALUE);
        store.expire(files, DATE.plusYears(2));

        assertThat(view("bars")).containsExactly(START + " 7 7").isEqualTo(chart("IMPORTED", "1m"));
        assertThat(chart("FED", "1d")).containsExactly(START + " 5 20", next + " 6 6");
        assertThat(store.count(history.barView("dividends"))).isOne();

        store.add("FED", 6, bar(next + MINUTE, MINUTE, 99));
        store.commit();
        reader.rollUp(Long.MAX_VALUE);
        assertThat(chart("FED", "1d")).as("after a stray minute").endsWith(next + " 6 6");
    }

    @Test
    void oneRequestReturnsEveryValueOfManySymbols() throws IOException, SQLException {
        Random random = new Random(1);
        Map<String, List<BarRecord>> sent = new TreeMap<>();
        for (int minute = 0; minute < 1_000; minute++) {
            for (int number = 0; number < 40; number++) {
                String symbol = "O'B %" + number;
                BarRecord bar = variedBar(random, START + minute * MINUTE, number);
                sent.computeIfAbsent(symbol, first -> new ArrayList<>()).add(bar);
                store.add(symbol, 1, bar);
            }
        }
        store.commit();

        List<WarmUpRequest.Item> items = sent.keySet().stream()
                .map(symbol -> new WarmUpRequest.Item(List.of(symbol), new Scale(2, 0, 2), BarRequest.NOW, true))
                .toList();
        List<WarmUp> warmUps = reader.read(new WarmUpRequest(items, Map.of("1m", 1_000), false, new long[0]));

        assertThat(warmUps).map(warmUp -> warmUp.lookback(BarSize.MINUTE)).containsExactlyElementsOf(sent.values());
    }

    /** The higher the variety, the more often a bar has other decimals, a turnover or a trade count. */
    private static BarRecord variedBar(Random random, long start, int variety) {
        BigDecimal price = BigDecimal.valueOf(random.nextInt(1, 99_999), random.nextInt(100) < variety ? 4 : 2);
        BigDecimal volume = BigDecimal.valueOf(random.nextInt(999), random.nextInt(100) < variety ? 3 : 0);
        Bar.Totals totals = new Bar.Totals(
                volume, BigDecimal.ZERO, BigDecimal.ZERO, price.multiply(volume), random.nextInt(1 + variety / 10));
        int flags = random.nextInt(100) < variety ? BarRecord.HAS_TURNOVER : 0;
        return BarRecord.of(Kind.INTRADAY, start, start + MINUTE, Bar.Prices.flat(price), totals, flags);
    }

    /** A bar or a deletion within ten minutes of the new year, where both tables start a partition. */
    private static BarRecord randomBar(Random random) {
        long length = random.nextInt(4) == 0 ? 5 * MINUTE : MINUTE;
        long start = (START + BarStore.DAY + random.nextInt(-10, 10) * MINUTE) / length * length;
        return random.nextInt(5) == 0
                ? BarRecord.deletion(Kind.INTRADAY, start, start + length)
                : bar(start, length, random.nextInt(1, 1_000));
    }

    private static BarRecord bar(long start, long length, int priceAndVolume) {
        BigDecimal value = BigDecimal.valueOf(priceAndVolume);
        return BarRecord.of(Kind.INTRADAY, start, start + length, Bar.Prices.flat(value), value, 0);
    }

    private static List<String> aggregate(List<BarRecord> bars, long length) {
        return bars.stream()
                .collect(Collectors.groupingBy(bar -> bar.start() / length * length, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> group.getKey() + " " + group.getValue().getLast().close() + " "
                        + group.getValue().stream().mapToLong(BarRecord::volume).sum())
                .toList();
    }

    private List<String> chart(String symbol, String period) throws IOException, SQLException {
        return reader.read(new BarRequest(symbol, BarSize.parse(period), BarRequest.NOW, 100, 0, 0)).stream()
                .map(bar -> bar.start() / 1_000 + " "
                        + bar.prices().orElseThrow().close().longValueExact() + " "
                        + bar.totals().volume().longValueExact())
                .toList();
    }

    private List<String> view(String name) throws SQLException {
        return store.texts("SELECT concat_ws(' ', epoch_ms(time), close::INT, volume::INT) FROM ("
                + history.barView(name) + ") ORDER BY time");
    }
}
