package dev.bourse.cli.analyse;

import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.state.bar.BarListener;
import dev.bourse.state.bar.BarRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes the table {@code bars}. The bars of one symbol and period are in the order of their starts. */
final class BarsTable implements BarListener, AutoCloseable {
    private static final List<Column> COLUMNS = List.of(
            Column.text("symbol"),
            Column.text("period"),
            Column.time("start"),
            Column.decimal("open"),
            Column.decimal("high"),
            Column.decimal("low"),
            Column.decimal("close"),
            Column.decimal("volume"),
            Column.integer("trades"),
            Column.decimal("vwap"),
            Column.decimal("buy_volume"),
            Column.decimal("sell_volume"),
            Column.time("end"));

    private final List<String> indicators;
    private final TableWriter file;

    BarsTable(Path directory, TableFormat format, BarRules rules) throws IOException {
        indicators = rules.indicators().stream()
                .flatMap(each -> each.indicator().columns().stream())
                .distinct()
                .toList();
        file = format.create(
                directory,
                "bars",
                Stream.concat(COLUMNS.stream(), indicators.stream().map(Column::decimal))
                        .toList());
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
        Bar.Totals totals = bar.totals();
        file.decimal(totals.volume()).integer(totals.trades());
        decimal(totals.vwap());
        file.decimal(totals.buyVolume()).decimal(totals.sellVolume()).integer(bar.end() / 1_000);
        indicators.forEach(column -> file.decimal(bar.indicators().get(column)));
        file.endRow();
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
