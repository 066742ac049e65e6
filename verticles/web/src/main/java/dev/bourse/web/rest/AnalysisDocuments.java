package dev.bourse.web.rest;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.http.SignalDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Writes the JSON documents of the REST API. Prices and sizes are decimal strings. */
final class AnalysisDocuments {
    private AnalysisDocuments() {}

    static JsonObject companies(List<Simulation.Company> all) {
        JsonArray companies = new JsonArray();
        all.forEach(each ->
                companies.add(JsonObject.of("symbol", each.symbol(), "name", each.name(), "sector", each.sector())));
        return JsonObject.of("companies", companies);
    }

    static JsonObject head(Instrument instrument) {
        return new JsonObject().put("symbol", instrument.symbol());
    }

    /** The newest {@code limit} candles. The earlier ones warm up the indicators. */
    static JsonObject candles(
            Instrument instrument,
            BarSize period,
            List<Indicator> indicators,
            List<Bar> invented,
            List<Bar> real,
            int limit) {
        List<Bar> bars = Stream.concat(invented.stream(), real.stream()).toList();
        IndicatorCalculator calculator = new IndicatorCalculator(indicators);
        int first = Math.max(0, bars.size() - limit);
        bars.subList(0, first).forEach(calculator::add);
        List<Bar> candles = new ArrayList<>(bars.subList(first, bars.size()));
        candles.replaceAll(calculator::annotate);
        JsonArray encoded = BarJson.encode(candles);
        for (int index = first; index < invented.size(); index++) {
            encoded.getJsonObject(index - first).put("simulated", true);
        }
        return new JsonObject()
                .put("symbol", instrument.symbol())
                .put("period", period.toString())
                .put("candles", encoded);
    }

    /** The analysis counts milliseconds. */
    static long micros(long millis) {
        return millis * 1_000;
    }

    static JsonArray signals(Collection<Signal> signals) {
        JsonArray array = new JsonArray();
        signals.forEach(signal -> array.add(SignalDocument.of(signal)));
        return array;
    }
}
