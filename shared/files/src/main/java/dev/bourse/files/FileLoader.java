package dev.bourse.files;

import dev.bourse.files.format.RecordFormat;
import dev.bourse.files.format.TickFormat;
import dev.bourse.files.layout.FileContent;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.layout.InvalidRow;
import dev.bourse.files.layout.ReadHints;
import dev.bourse.files.layout.Row;
import dev.bourse.files.layout.RowReader;
import dev.bourse.files.layout.Survey;
import dev.bourse.files.layout.TickerColumns;
import dev.bourse.files.library.DuckDb;
import dev.bourse.files.library.Library;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.SymbolCache;
import dev.bourse.files.record.TickSink;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads files one after the other, each with the reader of its format, and passes on their ticks unsorted. */
final class FileLoader implements AutoCloseable {
    private static final int PART_BYTES = 1 << 17;
    private static final int DATABASE_MEGABYTES = 512;

    /** DuckDB runs on the read-ahead thread. A second thread would only take processor time from the conversion. */
    private static final int DATABASE_THREADS = 1;

    private final ReadHints hints;
    private final LocalInstruments symbols;
    private final RowLedger ledger;
    private final Overlaps overlaps = new Overlaps();
    private final Consumer<FileTick> sink;
    private @Nullable Connection database;

    /** @param symbols assigns a number to each symbol. The decimals of its instruments are not used */
    FileLoader(FileOptions options, LocalInstruments symbols, RowLedger ledger, Consumer<FileTick> sink) {
        this.hints = options.hints();
        this.symbols = symbols;
        this.ledger = ledger;
        this.sink = tick -> {
            overlaps.add(tick);
            sink.accept(tick);
        };
    }

    /** Reads a file, and returns how it was understood. */
    List<String> load(SourceFile file) throws IOException {
        if (file.headText().isBlank()) {
            return List.of("the file is empty");
        }
        Optional<String> messages = LobsterReader.messagesOf(file.ownName());
        if (messages.isPresent()) {
            if (!file.hasNeighbour(messages.get())) {
                throw new IOException(file.name() + ": the file has no timestamps, and needs " + messages.get()
                        + " in the same directory");
            }
            return List.of("skipped, because it is read together with " + messages.get());
        }
        try {
            Optional<TickFormat> format =
                    TickFormat.detect(file.head()).filter(own -> hints.columns().isEmpty());
            List<String> notes = format.isPresent() ? loadRecords(file, format.get()) : loadRows(file, rowsOf(file));
            overlaps.end(symbol -> symbols.byId(symbol).orElseThrow().symbol());
            return notes;
        } catch (IOException | SQLException | IllegalArgumentException unreadable) {
            String reason = FileFailures.message(unreadable).lines().findFirst().orElse("");
            throw new IOException(file.name() + ": " + reason, unreadable);
        }
    }

    private RowSource rowsOf(SourceFile file) throws IOException, SQLException {
        if (file.beginsWith("PAR1")) {
            DuckDbRows parquet = DuckDbRows.parquet(database("Parquet"), file);
            return byTicker(parquet, parquet.names());
        }
        if (file.beginsWith(ArrowRows.MAGIC)) {
            Library.ARROW.require("Feather");
            ArrowRows feather = new ArrowRows(file);
            return byTicker(feather, feather.names());
        }
        if (file.beginsWith("FEA1")) {
            throw new IOException("the Feather version must be 2, but is 1. Write the file again with pandas");
        }
        if (DbnReader.begins(file.head())) {
            return new DbnRows(file);
        }
        String head = file.headText();
        if (hints.columns().isEmpty() && LobsterReader.begins(head)) {
            return new LobsterRows(file, FileDay.of(file, hints));
        }
        if (JsonRowSource.isJson(head)) {
            return new JsonRowSource(file);
        }
        CsvDialect dialect = CsvDialect.of(head);
        List<List<String>> first = dialect.firstLines(head, 3);
        if (first.size() == 3) {
            // pandas puts the name of the index into a line of its own.
            boolean index = String.join("", first.get(2)).equals(first.get(2).getFirst());
            Optional<TickerColumns> tickers = TickerColumns.ofHeader(
                    first.get(0),
                    first.get(1),
                    index ? first.get(2).getFirst() : "",
                    hints.symbol().isPresent());
            if (tickers.isPresent()) {
                return new TickerRows(csv(file, dialect.withHeader(index ? 3 : 2, first.get(0))), tickers.get());
            }
        }
        return byTicker(csv(file, dialect), dialect.names());
    }

    private RowSource byTicker(RowSource table, List<String> names) {
        return TickerColumns.ofNames(names, hints.symbol().isPresent())
                .or(() -> hints.columns().isEmpty() ? TickerColumns.ofCloses(names) : Optional.empty())
                .<RowSource>map(columns -> new TickerRows(table, columns))
                .orElse(table);
    }

    private RowSource csv(SourceFile file, CsvDialect dialect) throws IOException {
        return dialect.aligned()
                ? anyCsv(file, dialect)
                : new PlainCsvRows(
                        file, dialect, (rows, faults) -> anyCsv(file, dialect).scan(rows, faults));
    }

    private RowSource anyCsv(SourceFile file, CsvDialect dialect) throws IOException {
        return DuckDbRows.csv(database("CSV with quotes or irregular lines"), file, dialect);
    }

    private List<String> loadRows(SourceFile file, RowSource rows) throws IOException {
        Survey survey = new Survey(file.fileName(), hints);
        rows.scan(survey::add, (number, text, detail) -> {});
        boolean newestFirst = survey.isNewestFirst();
        Set<String> notes = new LinkedHashSet<>(List.of(rows + (newestFirst ? ", newest row first" : "")));
        RowReader reader = survey.reader(new SymbolCache(symbols), notes::add);
        ledger.begin(file.name(), newestFirst);
        overlaps.begin(file.name(), survey.content());
        rows.scan(
                row -> loadRow(row, reader),
                (number, text, detail) -> ledger.reject(ledger.origin(number), RecordVerdict.MALFORMED, text, detail),
                () -> reader.plainTrades(this::loadTrade));
        return List.copyOf(notes);
    }

    private void loadTrade(FileTick tick, long row) {
        tick.origin = ledger.origin(row);
        ledger.counters().adjust(RecordVerdict.ACCEPTED, 1);
        sink.accept(tick);
    }

    private boolean loadRow(Row row, RowReader reader) {
        long origin = ledger.origin(row.number());
        try {
            ledger.counters().adjust(reader.read(row, origin, sink), 1);
        } catch (InvalidRow invalid) {
            ledger.reject(origin, invalid.verdict(), row.toString(), invalid.detail());
        }
        return true;
    }

    private List<String> loadRecords(SourceFile file, TickFormat format) throws IOException {
        FileDay day = FileDay.of(file, hints);
        ledger.begin(file.name(), false);
        overlaps.begin(file.name(), new FileContent(FileContent.TRADES, false));
        RecordCounters counters = new RecordCounters(rejected ->
                ledger.reject(ledger.origin(rejected.number()), rejected.verdict(), rejected.excerpt(), ""));
        RecordFormat records = format.reader(new SymbolCache(symbols), day.midnight());
        FileTick tick = new FileTick();
        tick.priceDecimals = TickFormat.PRICE_DECIMALS;
        parse(file, records, counters, (symbol, time, price, size, flags) -> {
            tick.symbol = symbol;
            tick.nanos = time * FileTick.MILLI;
            tick.origin = ledger.origin(counters.records() + 1);
            tick.id = records.tradeId() == 0 ? FileTick.NO_ID : FileTick.unorderedId(records.tradeId());
            tick.price = price;
            tick.size = size;
            tick.flags = flags;
            sink.accept(tick);
        });
        ledger.counters().adjust(RecordVerdict.ACCEPTED, counters.count(RecordVerdict.ACCEPTED));
        counters.report().notTicks().forEach(ledger.counters()::adjust);
        return List.of(format.toString(), day.toString());
    }

    private void parse(SourceFile file, RecordFormat records, RecordCounters counters, TickSink parsed)
            throws IOException {
        byte[] buffer = new byte[records.window() + PART_BYTES];
        try (InputStream input = file.open();
                Prefetcher<ByteBuffer> parts = new Prefetcher<>(
                        () -> ByteBuffer.allocate(PART_BYTES),
                        part -> part.limit(input.readNBytes(part.array(), 0, PART_BYTES)))) {
            int filled = 0;
            for (boolean end = false; !end; ) {
                ByteBuffer part = parts.next();
                part.get(0, buffer, filled, part.limit());
                filled += part.limit();
                end = part.limit() == 0;
                int taken = records.take(buffer, 0, filled, end, parsed, counters);
                filled -= taken;
                System.arraycopy(buffer, taken, buffer, 0, filled);
            }
        }
    }

    /** @param format the format that needs the database */
    private Connection database(String format) throws IOException {
        Library.DUCKDB.require(format);
        try {
            if (database == null) {
                database = DuckDb.open(DATABASE_MEGABYTES, DATABASE_THREADS);
            }
            return database;
        } catch (SQLException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (database != null) {
                database.close();
            }
        } catch (SQLException failed) {
            throw new IOException(failed);
        }
    }
}
