package dev.bourse.backtest.report;

import static dev.bourse.backtest.report.PageTables.element;
import static dev.bourse.backtest.report.PageTables.escape;

import dev.bourse.backtest.BacktestListener;
import dev.bourse.backtest.BacktestResult;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects what happens in a backtest and writes it as one HTML page. Used by one thread. */
public final class ReportPage implements BacktestListener {
    private static final int MAX_PRICE_CHARTS = 6;
    private static final int HIGH = 260;
    private static final int LOW = 150;
    private static final String HEAD = """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <style>
        :root { color-scheme: light dark; --dim: #78818f; --rule: #8883; --up: #13996b; --down: #e0484d }
        body { font: 15px/1.45 system-ui, sans-serif; max-width: 1000px; margin: 2rem auto; padding: 0 1rem }
        h1 { margin-bottom: 0 } h2 { font-size: 1.05rem; margin: 1.8rem 0 .3rem }
        p, dt, th, small { color: var(--dim); font-weight: normal; font-size: .85rem }
        dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(170px, 1fr)); gap: .8rem }
        dl div { border-top: 1px solid var(--rule); padding-top: .3rem }
        dd { margin: 0; overflow-wrap: anywhere } .measures dd { font-size: 1.1rem; font-weight: 600 }
        table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums }
        td, th { text-align: right; padding: .25rem .5rem; border-bottom: 1px solid var(--rule) }
        tr > :first-child { text-align: left; padding-left: 0 }
        text { font-size: 12px; fill: var(--dim) } .grid { stroke: var(--rule) }
        .line { fill: none; stroke: var(--dim); stroke-linejoin: round }
        .equity .line { stroke: #3878e0; stroke-width: 1.6 } .drawdown .line { stroke: var(--down) }
        .buy { fill: var(--up) } .sell { fill: var(--down) }
        .equity .compared { stroke: var(--dim); stroke-width: 1 } .own { color: #3878e0 }
        .rows { overflow: auto; max-height: 32rem } .rows th { position: sticky; top: 0; background: Canvas }
        td { white-space: nowrap } .gain { color: var(--up) } .loss { color: var(--down) }
        .months td:nth-last-child(2) { font-weight: 600 }
        .warnings { border-left: 3px solid #d99a1c; background: #d99a1c18; padding: .6rem 1rem .6rem 2rem }
        </style>
        """;

    private final TimeChart equity = new TimeChart();
    private final TimeChart benchmark = new TimeChart();
    private final PageTables tables = new PageTables();
    private final TimeChart drawdown = new TimeChart();
    private final TimeChart exposure = new TimeChart();
    private final Map<String, TimeChart> prices = new TreeMap<>();
    private final Map<String, Long> markedOrders = new HashMap<>();
    private long from = Long.MAX_VALUE;
    private long until;

    /** Adds a price. The first instruments get a chart. */
    public void price(String symbol, long time, BigDecimal price) {
        if (prices.size() < MAX_PRICE_CHARTS || prices.containsKey(symbol)) {
            prices.computeIfAbsent(symbol, first -> new TimeChart()).add(time, price);
        }
    }

    /** Marks the first fill of each order. */
    @Override
    public void filled(Fill fill, BigDecimal position) {
        tables.add(fill, position);
        String symbol = fill.symbol();
        TimeChart chart = prices.get(symbol);
        if (chart != null && !Objects.equals(markedOrders.put(symbol, fill.order()), fill.order())) {
            boolean buy = fill.quantity().signum() > 0;
            String text =
                    fill.signal().map(signal -> signal.signalClass() + ": ").orElse("")
                            + (buy ? "buy at " : "sell at ")
                            + fill.price().toPlainString();
            chart.mark(fill.time(), fill.price(), buy, escape(text));
        }
    }

    @Override
    public void valued(Valuation valuation) {
        from = Math.min(from, valuation.time());
        until = valuation.time();
        equity.add(until, valuation.equity());
        benchmark.add(until, valuation.benchmark());
        drawdown.add(until, valuation.drawdown().negate());
        exposure.add(until, valuation.exposure());
    }

    /**
     * The page.
     *
     * @param terms what a reader needs to repeat the backtest, by name
     */
    public String html(String title, Map<String, String> terms, BacktestResult result, ZoneId zone) {
        TimeChart.Span span = new TimeChart.Span(Math.min(from, until), until, zone);
        Map<String, String> measures = new LinkedHashMap<>();
        result.measures().forEach((measure, value) -> measures.put(measure.label(), measure.format(value)));
        StringBuilder page = new StringBuilder(HEAD)
                .append(element("title", title))
                .append(element("h1", title))
                .append(element(
                        "p",
                        span.format(span.from(), "yyyy-MM-dd HH:mm") + " to "
                                + span.format(until, "yyyy-MM-dd HH:mm, VV")))
                .append(warnings(result.warnings()))
                .append(list("measures", measures))
                .append("<h2>Equity <small><span class='own'>━ strategy</span> ─ ")
                .append(escape(terms.getOrDefault("Benchmark", "buy and hold")) + "</small></h2>")
                .append(equity.svg("equity", span, HIGH, benchmark))
                .append(element("h2", "Drawdown"))
                .append(drawdown.svg("drawdown", span, LOW))
                .append(element("h2", "Exposure"))
                .append(exposure.svg("exposure", span, LOW));
        prices.forEach((symbol, chart) -> page.append("<h2>" + escape(symbol) + " ")
                .append(element("small", chart.showsMarkers() ? "▲ buy ▼ sell" : "too many orders to mark"))
                .append("</h2>")
                .append(chart.svg("price", span, HIGH)));
        return page
                + PageTables.months(result.months())
                + PageTables.instruments(result.instruments())
                + tables.trades(span)
                + element("h2", "Terms")
                + list("terms", terms)
                + "</html>\n";
    }

    private static String warnings(List<String> warnings) {
        return warnings.isEmpty()
                ? ""
                : warnings.stream()
                        .map(warning -> element("li", warning))
                        .collect(Collectors.joining("", "<ul class='warnings' aria-label='Warnings'>", "</ul>\n"));
    }

    private static String list(String name, Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> "<div>" + element("dt", each.getKey()) + element("dd", each.getValue()) + "</div>\n")
                .collect(Collectors.joining("", "<dl class='" + name + "'>", "</dl>\n"));
    }
}
