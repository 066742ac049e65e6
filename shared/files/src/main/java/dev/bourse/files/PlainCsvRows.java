package dev.bourse.files;

import dev.bourse.files.layout.PlainTrades;
import dev.bourse.files.layout.Row;
import dev.bourse.files.record.ByteSearch;
import dev.bourse.platform.file.BoundedInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a CSV file. Most large files have only plain lines: printable ASCII without quotes, and a cell for each
 * column. This class splits those. From the first other line on, it takes the rows from a reader of any CSV.
 */
final class PlainCsvRows implements RowSource {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte NOT_PLAIN = -1;

    private final SourceFile file;
    private final CsvDialect dialect;
    private final RowSource anyCsv;

    /** What each byte of a line becomes in a {@link Row}. */
    private final byte[] translation = new byte[256];

    PlainCsvRows(SourceFile file, CsvDialect dialect, RowSource anyCsv) {
        this.file = file;
        this.dialect = dialect;
        this.anyCsv = anyCsv;
        for (int code = 0; code < translation.length; code++) {
            translation[code] = code < ' ' || code > '~' || code == dialect.quote() ? NOT_PLAIN : (byte) code;
        }
        translation[dialect.separator()] = (byte) Row.SEPARATOR;
    }

    @Override
    public void scan(Predicate<Row> rows, Faults faults) throws IOException {
        Lines lines = new Lines(file.open());
        try (lines;
                Prefetcher<List<Row>> parts = new Prefetcher<>(ArrayList::new, lines)) {
            for (List<Row> part = parts.next(); !part.isEmpty(); part = parts.next()) {
                if (!pass(part, rows)) {
                    return;
                }
            }
        }
        scanRest(lines, rows, faults);
    }

    /** {@code PlainTrades} reads the cells directly from the buffer, so this scan uses no second thread. */
    @Override
    public void scan(Predicate<Row> rows, Faults faults, Supplier<Optional<PlainTrades>> shortcut) throws IOException {
        PlainTrades trades = shortcut.get().orElse(null);
        if (trades == null) {
            scan(rows, faults);
            return;
        }
        Lines lines = new Lines(file.open());
        try (lines) {
            while (!lines.stopped) {
                lines.split(trades, rows);
            }
        }
        scanRest(lines, rows, faults);
    }

    private void scanRest(Lines lines, Predicate<Row> rows, Faults faults) throws IOException {
        if (!lines.complete) {
            anyCsv.scan(row -> row.number() <= lines.taken || rows.test(row), faults);
        }
    }

    private static boolean pass(List<Row> part, Predicate<Row> rows) {
        for (Row row : part) {
            if (!rows.test(row)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return dialect.toString();
    }

    /** The plain lines at the start of the file, and then empty lists. */
    private final class Lines implements Prefetcher.Source<List<Row>>, AutoCloseable {
        private final InputStream input;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int filled;
        private long taken;
        /** Whether no rows are left, or no more are wanted. */
        private boolean complete;

        private boolean stopped;

        Lines(InputStream input) {
            this.input = input;
        }

        @Override
        public void fill(List<Row> rows) throws IOException {
            rows.clear();
            while (!stopped && rows.isEmpty()) {
                split(null, rows::add);
            }
        }

        /** Fills the buffer, and passes on its lines. */
        private void split(@Nullable PlainTrades trades, Predicate<Row> rows) throws IOException {
            try {
                filled += input.readNBytes(buffer, filled, buffer.length - filled);
            } catch (BoundedInput.TooLargeException tooLarge) {
                throw tooLarge;
            } catch (IOException damaged) {
                throw new IOException("the file is damaged or truncated after row " + taken, damaged);
            }
            boolean last = filled < buffer.length;
            int start = 0;
            while (start < filled && !complete) {
                int next = trades == null || taken < dialect.skipped() ? start : takeTrade(start, trades);
                if (next > start) {
                    start = next;
                    continue;
                }
                int end = ByteSearch.find(buffer, start, filled, '\n');
                if ((end == filled && !last) || !take(start, end, rows)) {
                    break;
                }
                start = Math.min(filled, end + 1);
            }
            filled -= start;
            System.arraycopy(buffer, start, buffer, 0, filled);
            complete |= last && filled == 0;
            stopped = complete || start == 0;
        }

        /**
         * Passes on a line that is a complete plain trade, and returns the start of the next line. Otherwise returns
         * start.
         */
        private int takeTrade(int start, PlainTrades trades) {
            int end = fillCells(start, trades);
            int lineFeed = end < filled && buffer[end] == '\r' ? end + 1 : end;
            if (lineFeed >= filled || buffer[lineFeed] != '\n' || !trades.take(taken + 1)) {
                return start;
            }
            taken++;
            return lineFeed + 1;
        }

        /** Returns the end of the last cell, or at least {@link #filled} if the line lacks some. */
        private int fillCells(int start, PlainTrades trades) {
            int lastColumn = dialect.names().size() - 1;
            char separator = dialect.separator();
            int column = 0;
            int from = start;
            for (int word = start; word < filled; word += Long.SIZE) {
                for (long marks = ByteSearch.specialPlaces(buffer, word, separator, dialect.quote());
                        marks != 0;
                        marks &= marks - 1) {
                    int at = word + Long.numberOfTrailingZeros(marks);
                    trades.cell(column).setText(buffer, from, at);
                    if (column++ == lastColumn) {
                        return at;
                    }
                    if (at >= filled || buffer[at] != separator) {
                        return filled;
                    }
                    from = at + 1;
                }
            }
            return filled;
        }

        /** Returns false if the line is not plain. */
        private boolean take(int from, int end, Predicate<Row> rows) {
            byte[] line = Arrays.copyOfRange(buffer, from, end > from && buffer[end - 1] == '\r' ? end - 1 : end);
            int all = 0;
            for (int at = 0; at < line.length; at++) {
                line[at] = translation[line[at] & 0xff];
                all |= line[at];
            }
            Row row = new Row(taken + 1, dialect.names(), line);
            boolean plain = all > 0 && row.cells() == dialect.names().size();
            if (plain && ++taken > dialect.skipped()) {
                complete = !rows.test(row);
            }
            return plain;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
