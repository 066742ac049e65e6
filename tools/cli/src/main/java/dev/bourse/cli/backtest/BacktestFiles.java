package dev.bourse.cli.backtest;

import dev.bourse.backtest.BacktestListener;
import dev.bourse.backtest.BacktestResult;
import dev.bourse.backtest.Measure;
import dev.bourse.backtest.report.ReportPage;
import dev.bourse.files.table.Column;
import dev.bourse.files.table.TableFormat;
import dev.bourse.files.table.TableWriter;
import dev.bourse.market.message.Signal;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Writes the tables of a backtest in each format, and passes its events on to the page. */
final class BacktestFiles implements BacktestListener, AutoCloseable {
    private static final List<Column> TRADES = List.of(
            Column.time("time"),
            Column.text("symbol"),
            Column.integer("order"),
            Column.text("side"),
            Column.decimal("quantity"),
            Column.decimal("price"),
            Column.decimal("fee"),
            Column.text("liquidity"),
            Column.decimal("position"),
            Column.time("signal_time"),
            Column.text("signal_class"));
    private static final List<Column> EQUITY = List.of(
            Column.time("time"),
            Column.decimal("equity"),
            Column.decimal("cash"),
            Column.decimal("exposure"),
            Column.decimal("drawdown"),
            Column.decimal("benchmark"));
    private static final List<Column> MEASURES = List.of(Column.text("measure"), Column.decimal("value"));
    private static final List<Column> INSTRUMENTS = List.of(
            Column.text("symbol"),
            Column.decimal("profit"),
            Column.decimal("fees"),
            Column.decimal("turnover"),
            Column.integer("orders"),
            Column.integer("trades"),
            Column.decimal("position"),
            Column.decimal("price_return"),
            Column.decimal("dividends"));
    private static final List<Column> MONTHS = List.of(
            Column.text("month"),
            Column.decimal("profit"),
            Column.decimal("return"),
            Column.decimal("benchmark_return"));

    private final Path directory;
    private final Set<TableFormat> formats;
    private final ReportPage page;
    private final List<TableWriter> open = new ArrayList<>();
    private final List<TableWriter> trades;
    private final List<TableWriter> equity;

    BacktestFiles(Path directory, Set<TableFormat> formats, ReportPage page) throws IOException {
        this.directory = directory;
        this.formats = formats;
        this.page = page;
        this.trades = create("trades", TRADES);
        this.equity = create("equity", EQUITY);
    }

    ReportPage page() {
        return page;
    }

    @Override
    public void filled(Fill fill, BigDecimal position) {
        page.filled(fill, position);
        trades.forEach(table -> table.integer(fill.time())
                .text(fill.symbol())
                .integer(fill.order())
                .text(fill.quantity().signum() > 0 ? "buy" : "sell")
                .decimal(fill.quantity().abs())
                .decimal(fill.price())
                .decimal(fill.fee())
                .text(fill.kind().name().toLowerCase(Locale.ROOT))
                .decimal(position)
                .integer(fill.signal().map(signal -> signal.cause().time()).orElse(TableWriter.ABSENT))
                .text(fill.signal().map(Signal::signalClass).orElse(""))
                .endRow());
    }

    @Override
    public void valued(Valuation valuation) {
        page.valued(valuation);
        equity.forEach(table -> table.integer(valuation.time())
                .decimal(valuation.equity())
                .decimal(valuation.cash())
                .decimal(valuation.exposure())
                .decimal(valuation.drawdown())
                .decimal(valuation.benchmark())
                .endRow());
    }

    /** Writes the table {@code warnings}, for programs that see neither the console nor the page. */
    static void writeWarnings(Path directory, Set<TableFormat> formats, List<String> warnings) throws IOException {
        for (TableFormat format : formats) {
            try (TableWriter table = format.create(directory, "warnings", List.of(Column.text("warning")))) {
                warnings.forEach(warning -> table.text(warning).endRow());
            }
        }
    }

    void write(BacktestResult result) throws IOException {
        writeWarnings(directory, formats, result.warnings());
        for (TableWriter table : create("measures", MEASURES)) {
            for (Measure measure : Measure.values()) {
                table.text(measure.column())
                        .decimal(result.measures().get(measure))
                        .endRow();
            }
        }
        for (TableWriter table : create("instruments", INSTRUMENTS)) {
            for (BacktestResult.Contribution each : result.instruments()) {
                table.text(each.symbol())
                        .decimal(each.profit())
                        .decimal(each.fees())
                        .decimal(each.turnover())
                        .integer(each.orders())
                        .integer(each.trades())
                        .decimal(each.position())
                        .decimal(each.priceReturn().orElse(null))
                        .decimal(each.dividends())
                        .endRow();
            }
        }
        for (TableWriter table : create("months", MONTHS)) {
            for (BacktestResult.Month each : result.months()) {
                table.text(each.month().toString())
                        .decimal(each.profit())
                        .decimal(each.ownReturn().orElse(null))
                        .decimal(each.benchmarkReturn().orElse(null))
                        .endRow();
            }
        }
    }

    private List<TableWriter> create(String name, List<Column> columns) throws IOException {
        List<TableWriter> tables = new ArrayList<>();
        for (TableFormat format : formats) {
            tables.add(format.create(directory, name, columns));
        }
        open.addAll(tables);
        return tables;
    }

    @Override
    public void close() throws IOException {
        for (TableWriter table : open) {
            table.close();
        }
    }
}
