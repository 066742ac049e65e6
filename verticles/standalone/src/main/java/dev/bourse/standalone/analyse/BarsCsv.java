package dev.bourse.standalone.analyse;

import dev.bourse.shared.bar.Bar;
import dev.bourse.shared.bar.BarSize;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.state.bar.BarListener;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Writes {@code bars.csv}. The bars of one symbol and period are in the order of their starts. */
final class BarsCsv implements BarListener, AutoCloseable {
    private final CsvFile file;

    BarsCsv(Path directory) throws IOException {
        file = new CsvFile(directory.resolve("bars.csv"), "symbol,period,start,open,high,low,close,volume,trades");
    }

    @Override
    public void bar(Instrument instrument, BarSize size, Bar bar) {
        text(instrument.symbol());
        text(size.toString());
        file.field(bar.start() / 1_000);
        decimal(bar.prices().map(Bar.Prices::open));
        decimal(bar.prices().map(Bar.Prices::high));
        decimal(bar.prices().map(Bar.Prices::low));
        decimal(bar.prices().map(Bar.Prices::close));
        decimal(Optional.of(bar.totals().volume()));
        file.field(bar.totals().trades()).endRow();
    }

    private void decimal(Optional<BigDecimal> value) {
        text(value.map(BigDecimal::toPlainString).orElse(""));
    }

    private void text(String text) {
        file.field(text.getBytes(StandardCharsets.US_ASCII));
    }

    long rows() {
        return file.rows();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
