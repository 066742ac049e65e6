package dev.bourse.web.rest;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Company;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.http.SignalDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Writes the JSON documents of the REST API. Prices and sizes are decimal strings. */
final class AnalysisDocuments {
    private AnalysisDocuments() {}

    static Api.Companies companies(List<Company> all) {
        return new Api.Companies()
                .companies(all.stream()
                        .map(each -> new Api.CompaniesCompaniesItem()
                                .symbol(each.symbol())
                                .name(each.name())
                                .sector(each.sector())
                                .currency(each.currency()))
                        .toList());
    }

    /**
     * The newest {@code limit} candles. The earlier ones warm up the indicators.
     *
     * @param endOfLead when the invented past ends that the analysis has got
     */
    static Api.AnalysisCandles candles(
            Instrument instrument,
            BarSize period,
            List<Indicator> indicators,
            BarLookup.Found found,
            long endOfLead,
            int limit) {
        List<Bar> bars = found.all();
        IndicatorCalculator calculator = new IndicatorCalculator(indicators);
        int first = Math.max(0, bars.size() - limit);
        bars.subList(0, first).forEach(calculator::add);
        List<Bar> candles = new ArrayList<>(bars.subList(first, bars.size()));
        candles.replaceAll(calculator::annotate);
        List<Api.AnalysisCandle> encoded =
                candles.stream().map(BarJson::document).toList();
        for (int index = first; index < bars.size(); index++) {
            if (index < found.invented().size() || isInventedInPart(bars.get(index), endOfLead)) {
                encoded.get(index - first).simulated(true);
            }
        }
        Api.AnalysisCandles document = new Api.AnalysisCandles()
                .symbol(instrument.symbol())
                .period(period.toString())
                .candles(encoded);
        return found.isPartial() ? document.partial(true) : document;
    }

    /** Invented volume has no side. The folder of an earlier release has real bars of that time. */
    private static boolean isInventedInPart(Bar bar, long endOfLead) {
        Bar.Totals totals = bar.totals();
        return bar.start() < endOfLead
                && bar.end() > endOfLead
                && totals.volume().compareTo(totals.buyVolume().add(totals.sellVolume())) > 0;
    }

    /** The analysis counts milliseconds. */
    static long micros(long millis) {
        return millis * 1_000;
    }

    static List<Api.Signal> signals(Collection<Signal> signals) {
        return signals.stream().map(SignalDocument::of).toList();
    }
}
