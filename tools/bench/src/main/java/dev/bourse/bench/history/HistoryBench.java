package dev.bourse.bench.history;

import com.sun.management.OperatingSystemMXBean;
import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.Journal;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;

/**
 * {@code ./bourse bench history}: records a minute of 100,000 ticks/s of 5,000 instruments, then a day with one tick
 * for each instrument and minute, and queries its bars.
 */
public final class HistoryBench {
    private static final int INSTRUMENTS = 5_000;
    private static final int BATCH = 256;
    private static final int RATE = 100_000;
    private static final int SECONDS = 60;
    private static final int MINUTES = 390;
    private static final int RUNS = 15;
    private static final int WARMUPS = 5;
    private static final int WRITE_LENGTH = 1 << 20;
    private static final LocalDate DAY = LocalDate.parse("2026-12-21");
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 256, 2, 100_000);

    private final HistoryFolder history;
    private final ParquetFiles files;
    private final Universe universe = Universe.of(IntStream.range(0, INSTRUMENTS)
            .mapToObj(id -> new Instrument(id, "S" + id, 2, 0, 1, 1, 0))
            .toList());
    private long open = Instant.parse("2026-12-21T14:30:00Z").toEpochMilli();
    private final long[] sequences = new long[INSTRUMENTS];

    private HistoryBench(Path folder) {
        history = new HistoryFolder(folder);
        files = new ParquetFiles(history);
    }

    /** The command that runs this benchmark. */
    @Command(name = "history", description = "Ticks into Parquet files, and queries of a day.")
    public static final class Start implements Callable<Integer> {
        @Override
        public Integer call() throws IOException, SQLException {
            Path folder = Files.createTempDirectory("bourse-bench-history");
            new HistoryBench(folder.resolve("rate")).measureRate();
            new HistoryBench(folder.resolve("day")).measureQueries();
            System.out.println("The files are in " + folder);
            return 0;
        }
    }

    /**
     * The part of the processor that a rate needs, not the time that passes. So the load of the machine counts little.
     */
    private void measureRate() throws IOException, SQLException {
        // The first conversion loads DuckDB.
        record(RATE, 1);
        files.convert(DAY.plusDays(1));
        long before = processorNanos();
        record(RATE * SECONDS, RATE / 1_000);
        long recorded = processorNanos();
        files.convert(DAY.plusDays(1));
        long converted = processorNanos();
        print("record %,d ticks/s: %.1f %% of a core", RATE, (recorded - before) / 1e7 / SECONDS);
        print("convert them to Parquet, with bars: %.1f %% of a core", (converted - recorded) / 1e7 / SECONDS);
    }

    private void measureQueries() throws IOException, SQLException {
        record(INSTRUMENTS * MINUTES, 0);
        String all =
                "SELECT symbol, max(high), min(low), sum(volume) FROM bars WHERE day = '" + DAY + "' GROUP BY symbol";
        files.convert(DAY);
        time("range and volume of all instruments, while the day goes on", all);
        open += Duration.ofDays(1).toMillis();
        // A day is finished after some files of the next one.
        record(BATCH, 0);
        record(BATCH, 0);
        files.convert(DAY.plusDays(2));
        time("bars of one instrument", "SELECT * FROM bars WHERE day = '" + DAY + "' AND symbol = 'S1234'");
        time("range and volume of all instruments", all);
    }

    private void time(String name, String sql) throws IOException {
        HistoryDatabase database = new HistoryDatabase(history);
        double[] millis = new double[RUNS];
        double[] processorMillis = new double[RUNS];
        for (int run = -WARMUPS; run < RUNS; run++) {
            long started = System.nanoTime();
            long before = processorNanos();
            database.query(sql, LIMITS, new CsvRows(new StringBuilder()));
            if (run >= 0) {
                processorMillis[run] = (processorNanos() - before) / 1e6;
                millis[run] = (System.nanoTime() - started) / 1e6;
            }
        }
        Arrays.sort(millis);
        Arrays.sort(processorMillis);
        print(
                "%s: median %.0f ms, best %.0f ms, median of the processor time %.0f ms",
                name, millis[RUNS / 2], millis[0], processorMillis[RUNS / 2]);
    }

    /**
     * Records ticks of all instruments in turn.
     *
     * @param ticksPerMillisecond 0 for one round of all instruments in each minute
     */
    private void record(int ticks, int ticksPerMillisecond) throws IOException {
        RowBuilder rows = new RowBuilder();
        BatchRows converter = new BatchRows(rows);
        try (Journal journal = Journal.open(history, HistoryTable.TICKS)) {
            for (int from = 0; from < ticks; from += BATCH) {
                Batch batch =
                        BatchCodec.decode(ByteBuffer.wrap(BatchCodec.encode(batch(from, ticks, ticksPerMillisecond))));
                converter.unknown(batch, universe);
                converter.add(batch, BatchRows.Filter.ALL);
                if (rows.length() > WRITE_LENGTH || from + BATCH >= ticks) {
                    journal.append(rows.lines(), String.valueOf(from));
                    rows.clear();
                }
            }
            journal.roll();
        }
    }

    private TickBatch batch(int from, int until, int ticksPerMillisecond) {
        int size = Math.min(BATCH, until - from);
        int[] instruments = new int[size];
        long[] numbers = new long[size];
        long[] times = new long[size];
        long[] prices = new long[size];
        long[] sizes = new long[size];
        for (int i = 0; i < size; i++) {
            int tick = from + i;
            instruments[i] = tick % INSTRUMENTS;
            numbers[i] = ++sequences[instruments[i]];
            times[i] = open + (ticksPerMillisecond == 0 ? tick / INSTRUMENTS * 60_000L : tick / ticksPerMillisecond);
            prices[i] = 10_000 + (tick * 7L + instruments[i]) % 1_009;
            sizes[i] = 1L + tick % 500;
        }
        return new TickBatch(new BatchHeader(0, 1, from + 1L, 0, 0, 0), instruments, numbers, times, prices, sizes);
    }

    private static long processorNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
