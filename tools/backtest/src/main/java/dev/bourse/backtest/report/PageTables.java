package dev.bourse.backtest.report;

import dev.bourse.backtest.BacktestListener.Fill;
import dev.bourse.backtest.BacktestResult;
import dev.bourse.backtest.Measure;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables of the page: months, instruments and trades. Memory is bounded, since it keeps only the first trades. */
final class PageTables {
    private static final int MAX_INSTRUMENTS = 100;
    private static final int MAX_TRADES = 1_000;

    private final List<Trade> trades = new ArrayList<>();
    private long fills;

    private record Trade(Fill fill, BigDecimal position) {}

    void add(Fill fill, BigDecimal position) {
        if (++fills <= MAX_TRADES) {
            trades.add(new Trade(fill, position));
        }
    }

    /** A row for each year, with the return of each month in percent. */
    static String months(List<BacktestResult.Month> months) {
        StringBuilder table = new StringBuilder("<tr><th></th>");
        for (Month month : Month.values()) {
            table.append(element("th", month.getDisplayName(TextStyle.SHORT, Locale.ENGLISH)));
        }
        table.append("<th>Year</th><th>Benchmark</th></tr>\n");
        months.stream()
                .collect(Collectors.groupingBy(each -> each.month().getYear(), TreeMap::new, Collectors.toList()))
                .forEach((year, ofYear) -> {
                    table.append("<tr>").append(element("td", year.toString()));
                    for (Month month : Month.values()) {
                        table.append(percent(ofYear.stream()
                                .filter(each -> each.month().getMonth() == month)
                                .findFirst()
                                .flatMap(BacktestResult.Month::ownReturn)));
                    }
                    table.append(percent(compounded(ofYear, BacktestResult.Month::ownReturn)))
                            .append(percent(compounded(ofYear, BacktestResult.Month::benchmarkReturn)))
                            .append("</tr>\n");
                });
        return "<h2>Months <small>returns in percent</small></h2>" + scrolling("months", table.toString());
    }

    private static Optional<BigDecimal> compounded(
            List<BacktestResult.Month> months, Function<BacktestResult.Month, Optional<BigDecimal>> returns) {
        return months.stream()
                .flatMap(month -> returns.apply(month).stream())
                .map(BigDecimal.ONE::add)
                .reduce((one, other) -> one.multiply(other, MathContext.DECIMAL64))
                .map(growth -> growth.subtract(BigDecimal.ONE));
    }

    private static String percent(Optional<BigDecimal> share) {
        return share.map(value -> String.format(
                        Locale.ROOT,
                        "<td class='%s'>%,.1f</td>",
                        value.signum() > 0 ? "gain" : value.signum() < 0 ? "loss" : "",
                        value.movePointRight(2)))
                .orElse("<td></td>");
    }

    static String instruments(List<BacktestResult.Contribution> instruments) {
        String rows = instruments.stream()
                .sorted(Comparator.comparing(each -> each.profit().abs().negate()))
                .limit(MAX_INSTRUMENTS)
                .sorted(Comparator.comparing(each -> each.profit().negate()))
                .map(each -> row(
                        "td",
                        each.symbol(),
                        Measure.NET_PROFIT.format(each.profit()),
                        Measure.FEES.format(each.fees()),
                        Measure.DIVIDENDS.format(each.dividends()),
                        Measure.TURNOVER.format(each.turnover()),
                        Measure.ORDERS.format(BigDecimal.valueOf(each.orders())),
                        each.position().toPlainString(),
                        each.priceReturn()
                                .map(Measure.BUY_AND_HOLD_RETURN::format)
                                .orElse("")))
                .collect(Collectors.joining());
        String head = row(
                "th", "Symbol", "Profit", "Fees", "Dividends", "Turnover", "Orders", "Final position", "Price return");
        return element("h2", instruments.size() > MAX_INSTRUMENTS ? "Largest profits and losses" : "Instruments")
                + scrolling("instruments", head + rows);
    }

    String trades(TimeChart.Span span) {
        String rows = trades.stream()
                .map(each -> row(
                        "td",
                        span.format(each.fill().time(), "yyyy-MM-dd HH:mm:ss"),
                        each.fill().symbol(),
                        each.fill().quantity().signum() > 0 ? "buy" : "sell",
                        each.fill().quantity().abs().toPlainString(),
                        each.fill().price().toPlainString(),
                        Measure.FEES.format(each.fill().fee()),
                        each.position().toPlainString(),
                        each.fill().signal().map(signal -> signal.signalClass()).orElse("")))
                .collect(Collectors.joining());
        String count = fills > MAX_TRADES
                ? String.format(
                        Locale.ROOT, "first %,d of %,d; see the trades table for the full list", MAX_TRADES, fills)
                : Long.toString(fills);
        String head = row("th", "Time", "Symbol", "Side", "Quantity", "Price", "Fee", "Position", "Signal");
        return "<h2>Trades " + element("small", count) + "</h2>" + (fills == 0 ? "" : scrolling("trades", head + rows));
    }

    private static String scrolling(String name, String rows) {
        return "<div class='rows " + name + "' tabindex='0'><table>" + rows + "</table></div>\n";
    }

    private static String row(String tag, String... cells) {
        return Arrays.stream(cells).map(cell -> element(tag, cell)).collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    static String element(String tag, String text) {
        return "<" + tag + ">" + escape(text) + "</" + tag + ">";
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
