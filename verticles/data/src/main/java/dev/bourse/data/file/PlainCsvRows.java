package dev.bourse.data.file;

import dev.bourse.data.layout.Row;
import dev.bourse.data.record.ByteSearch;
import dev.bourse.platform.file.BoundedInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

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
        private boolean complete;
        private boolean stopped;

        Lines(InputStream input) {
            this.input = input;
        }

        @Override
        public void fill(List<Row> rows) throws IOException {
            rows.clear();
            if (stopped) {
                return;
            }
            try {
                filled += input.readNBytes(buffer, filled, buffer.length - filled);
            } catch (BoundedInput.TooLargeException tooLarge) {
                throw tooLarge;
            } catch (IOException damaged) {
                throw new IOException("the file is damaged or cut off after row " + taken, damaged);
            }
            boolean last = filled < buffer.length;
            int start = 0;
            while (start < filled) {
                int end = ByteSearch.find(buffer, start, filled, '\n');
                if ((end == filled && !last) || !take(start, end, rows)) {
                    break;
                }
                start = Math.min(filled, end + 1);
            }
            filled -= start;
            System.arraycopy(buffer, start, buffer, 0, filled);
            complete = last && filled == 0;
            stopped = rows.isEmpty();
        }

        /** Returns false if the line is not plain. */
        private boolean take(int from, int end, List<Row> rows) {
            byte[] line = Arrays.copyOfRange(buffer, from, end > from && buffer[end - 1] == '\r' ? end - 1 : end);
            int all = 0;
            for (int at = 0; at < line.length; at++) {
                line[at] = translation[line[at] & 0xff];
                all |= line[at];
            }
            Row row = new Row(taken + 1, dialect.names(), line);
            boolean plain = all > 0 && row.cells() == dialect.names().size();
            if (plain && ++taken > dialect.skipped()) {
                rows.add(row);
            }
            return plain;
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
