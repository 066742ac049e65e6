package dev.bourse.standalone.analyse;

import dev.bourse.shared.bar.Bar;
import dev.bourse.shared.bar.BarSize;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.state.bar.BarListener;
import dev.bourse.tables.Column;
import dev.bourse.tables.TableFormat;
import dev.bourse.tables.TableWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes the table {@code bars}. The bars of one symbol and period are in the order of their starts. */
final class BarsTable implements BarListener, AutoCloseable {
    private final TableWriter file;

    BarsTable(Path directory, TableFormat format) throws IOException {
        file = format.create(
                directory,
                "bars",
                List.of(
                        Column.text("symbol"),
                        Column.text("period"),
                        Column.time("start"),
                        Column.decimal("open"),
                        Column.decimal("high"),
                        Column.decimal("low"),
                        Column.decimal("close"),
                        Column.decimal("volume"),
                        Column.integer("trades")));
    }

    @Override
    public void bar(Instrument instrument, BarSize size, Bar bar) {
        file.text(instrument.symbol());
        file.text(size.toString());
        file.integer(bar.start() / 1_000);
        decimal(bar.prices().map(Bar.Prices::open));
        decimal(bar.prices().map(Bar.Prices::high));
        decimal(bar.prices().map(Bar.Prices::low));
        decimal(bar.prices().map(Bar.Prices::close));
        decimal(Optional.of(bar.totals().volume()));
        file.integer(bar.totals().trades()).endRow();
    }

    private void decimal(Optional<BigDecimal> value) {
        file.decimal(value.orElse(null));
    }

    long rows() {
        return file.rows();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
