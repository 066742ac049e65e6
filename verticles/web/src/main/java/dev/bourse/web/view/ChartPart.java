package dev.bourse.web.view;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.web.chart.Chart;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the fields of a chart in a frame. Bars without prices cannot be drawn and are left out. */
final class ChartPart {
    private ChartPart() {}

    /** Writes the bars that changed after the version that the client has seen. */
    static void write(JsonWriter out, Chart chart, long seen) {
        List<Bar> bars = chart.changedAfter(seen).stream()
                .filter(bar -> bar.prices().isPresent())
                .toList();
        chart.rejection().ifPresent(reason -> out.field("error").string(reason));
        if (seen < 0 || chart.restartedAfter(seen)) {
            out.field("replace").bool(true);
        }
        if (!bars.isEmpty()) {
            out.field("priceDecimals")
                    .number(bars.getLast().prices().orElseThrow().close().scale());
            out.field("sizeDecimals").number(bars.getLast().totals().volume().scale());
        }
        List<String> columns = indicators(out, chart.indicators());
        out.field("bars").begin('[');
        bars.forEach(bar -> bar(out, bar, columns));
        out.end(']');
    }

    /** Describes the indicators, and returns the columns of all. */
    private static List<String> indicators(JsonWriter out, List<Indicator> indicators) {
        List<String> columns = new ArrayList<>();
        out.field("indicators").begin('[');
        for (Indicator indicator : indicators) {
            out.begin('{').field("name").string(indicator.toString());
            out.field("unit").string(indicator.kind().unit().name().toLowerCase(Locale.ROOT));
            out.field("columns").begin('[');
            for (String column : indicator.columns()) {
                out.string(column);
                columns.add(column);
            }
            out.end(']').end('}');
        }
        out.end(']');
        return columns;
    }

    private static void bar(JsonWriter out, Bar bar, List<String> columns) {
        Bar.Prices prices = bar.prices().orElseThrow();
        Bar.Totals totals = bar.totals();
        out.begin('[').number(BigDecimal.valueOf(bar.start(), 3).stripTrailingZeros());
        units(out, prices.open(), prices.high(), prices.low(), prices.close(), totals.volume());
        out.number(totals.trades());
        units(out, totals.buyVolume(), totals.sellVolume());
        out.number(totals.vwap().orElse(null));
        columns.forEach(column -> out.number(bar.indicators().get(column)));
        out.end(']');
    }

    private static void units(JsonWriter out, BigDecimal... values) {
        for (BigDecimal value : values) {
            out.number(value.movePointRight(value.scale()));
        }
    }
}
