package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.files.layout.FileTick;
import dev.bourse.files.layout.InvalidRow;
import dev.bourse.files.layout.RowReader;
import dev.bourse.files.layout.Survey;
import dev.bourse.files.library.DuckDb;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the shortcut, a file gives the same ticks, decimals, rejections and notes as without it. */
class PlainTradesTest {
    private static final String NUMBERS = "10.50|7|0|0.000|.5|5.|-1.5|+2|1e3| 3 ||x|1.2.3|007.10|123456789.123456789"
            + "|99999999999.999999999|9000000000000000001|9999999999999999999|99999999999999999999|nan";

    private static final List<String[]> CELLS = Stream.of(
                    "2025-03-04 10:00:05.25|2025-03-04 10:00:05|2025-03-04 10:00:05Z|2025-03-04 10:00:05.1+01:00"
                            + "|2025-11-02 01:30:00.5|1741082405|1741082405123|1741082405123456"
                            + "|1741082405123456789|0001741082405|9741082405|20250304100005|202503041000"
                            + "|17410824051|1741082405.5|34200||now",
                    "A|B|^A|'@ES| A||LONG_SYMBOL_1|LONG_SYMBOL_2|a\\b",
                    NUMBERS,
                    NUMBERS,
                    "17|" + NUMBERS,
                    "buy|SELL||0|null|up",
                    "trade|sell|bid|cancel|split|status|what",
                    "@|I|Z|12|",
                    "N|Q|",
                    "0|1|maybe",
                    "unused||a,b")
            .map(values -> values.split("\\|", -1))
            .toList();

    @TempDir
    private Path directory;

    private int taken;

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void anyCellsOfCsvMeanTheSame(String lineBreak) throws IOException, SQLException {
        Random random = new Random(lineBreak.length());
        List<String> lines =
                new ArrayList<>(List.of("time,symbol,price,size,id,side,kind,conditions,venue,cancelled,other"));
        while (lines.size() < 3_000) {
            String line = CELLS.stream()
                    .map(values ->
                            values[lines.size() > 150 && random.nextInt(7) == 0 ? random.nextInt(values.length) : 0])
                    .collect(Collectors.joining(","));
            // A line with too many cells ends the plain lines.
            lines.add(lines.size() < 2_900 ? line.replace("a,b", "") : line);
        }
        SourceFile file = open(Files.writeString(directory.resolve("ticks"), String.join(lineBreak, lines)));
        CsvDialect dialect = CsvDialect.of(file.headText());

        try (Connection database = DuckDb.open(128, 1)) {
            RowSource rows = new PlainCsvRows(file, dialect, DuckDbRows.csv(database, file, dialect));
            assertThat(read(file, rows, true)).isEqualTo(read(file, rows, false));
        }
        assertThat(taken).isBetween(1_000, 2_500);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        epoch_ms(1741082405000 + i * 77)                   | i * 7919 / 1000                    | 2500
        epoch_ms(1741082405000 + i)::TIMESTAMPTZ           | (i / 8)::DECIMAL(9, 3)             | 2500
        make_timestamp_ns(1741082405000000000 + i)         | (i / 8)::DECIMAL(38, 18)           | 0
        1741082405 + i                                     | (i / 10)::FLOAT                    | 2500
        20250304100000 + i % 60                            | if(i < 300, 1, i / 1e12)           | 2500
        epoch_ms(1741082405000 + i)::VARCHAR               | if(i = 2100, NULL, i)              | 2100
        1741082405.5::DOUBLE                               | if(i = 300, 1 / 3, i)              | 300
        epoch_ms(1762045200000 + i - 2200)                 | (i / 8)::DECIMAL(38, 9)            | 2200
        epoch_ms(if(i = 300, 9, 1) * 1741082405000)        | i::UBIGINT                         | 0
        """)
    void theTypesOfParquetMeanTheSameAsTheirText(String time, String price, int plainRows)
            throws IOException, SQLException {
        Path path = directory.resolve("ticks");
        try (Connection database = DuckDb.open(128, 1);
                Statement statement = database.createStatement()) {
            statement.execute("""
                COPY (SELECT %s AS time, repeat('S', 1 + i %% 20) AS symbol, [i] AS other, %s AS price,
                             (i + 1)::SMALLINT AS size, i AS id, i %% 3 = 0 AS is_buyer_maker
                      FROM range(2500) rows(i)) TO %s (FORMAT parquet)
                """.formatted(time, price, DuckDb.literal(path.toString())));
            SourceFile file = open(path);
            RowSource rows = DuckDbRows.parquet(database, file);

            assertThat(read(file, rows, true)).isEqualTo(read(file, rows, false));
        }
        assertThat(taken).isEqualTo(plainRows);
    }

    private static SourceFile open(Path path) throws IOException {
        List<SourceFile> files = new ArrayList<>();
        SourceFile.forEach(path, 1, ReadListener.NONE, files::add);
        return files.getFirst();
    }

    private List<String> read(SourceFile file, RowSource rows, boolean withShortcut) throws IOException {
        Settings settings = Settings.of(Map.of(FileOptions.PREFIX + "zone", "America/New_York"));
        Survey survey = new Survey(file.fileName(), FileOptions.from(settings).hints());
        rows.scan(survey::add, (number, text, detail) -> {});
        Set<String> notes = new LinkedHashSet<>();
        List<String> events = new ArrayList<>();
        RowReader reader = survey.reader(new SymbolCache(new LocalInstruments(Universe.EMPTY, true)), notes::add);
        rows.scan(
                row -> {
                    try {
                        reader.read(row, 0, tick -> events.add(describe(row.number(), tick)));
                    } catch (InvalidRow invalid) {
                        events.add(row.number() + " " + invalid.detail());
                    }
                    return true;
                },
                (number, text, detail) -> events.add(number + " " + detail),
                () -> !withShortcut
                        ? Optional.empty()
                        : reader.plainTrades((tick, number) -> {
                            taken++;
                            events.add(describe(number, tick));
                        }));
        events.addAll(notes);
        return events;
    }

    private static String describe(long row, FileTick tick) {
        return List.of(
                        row,
                        tick.symbol,
                        tick.nanos,
                        tick.id,
                        tick.price,
                        tick.priceDecimals,
                        tick.size,
                        tick.sizeDecimals,
                        tick.flags)
                .toString();
    }
}
