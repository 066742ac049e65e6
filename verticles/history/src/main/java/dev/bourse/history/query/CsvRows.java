package dev.bourse.history.query;

import dev.bourse.market.csv.Csv;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes rows as CSV with a header line. Missing values are empty. */
public final class CsvRows implements RowWriter {
    private final Appendable out;

    public CsvRows(Appendable out) {
        this.out = out;
    }

    @Override
    public void columns(List<String> names) throws IOException {
        out.append(line(names));
    }

    @Override
    public void row(List<@Nullable Object> values) throws IOException {
        out.append(line(values));
    }

    @Override
    public void end(boolean complete) {}

    private static String line(List<? extends @Nullable Object> values) {
        return Csv.row(values.stream()) + "\n";
    }
}
