package dev.bourse.platform.bus;

import dev.bourse.market.bar.Bar;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bars as JSON, on the event bus and in the REST API. Decimal numbers are texts. Unknown values are left out. */
public final class BarJson {
    private BarJson() {}

    /** An object for each bar. */
    public static JsonArray encode(List<Bar> bars) {
        return ApiDocument.array(bars.stream().map(BarJson::document).toList());
    }

    /** Reads the result of {@link #encode}. */
    public static List<Bar> decode(JsonArray bars) {
        return bars.stream()
                .map(each -> bar(new Api.AnalysisCandle((JsonObject) each)))
                .toList();
    }

    /** The document of one bar. */
    public static Api.AnalysisCandle document(Bar bar) {
        Api.AnalysisCandle json = new Api.AnalysisCandle().start(bar.start()).end(bar.end());
        bar.prices()
                .ifPresent(prices -> json.open(prices.open())
                        .high(prices.high())
                        .low(prices.low())
                        .close(prices.close()));
        Bar.Totals totals = bar.totals();
        json.volume(totals.volume())
                .buyVolume(totals.buyVolume())
                .sellVolume(totals.sellVolume())
                .turnover(totals.turnover())
                .trades(totals.trades());
        totals.vwap().ifPresent(json::vwap);
        if (!bar.indicators().isEmpty()) {
            JsonObject values = new JsonObject();
            bar.indicators().forEach((name, value) -> values.put(name, value.toPlainString()));
            json.indicators(values);
        }
        return json;
    }

    private static Bar bar(Api.AnalysisCandle json) {
        Optional<Bar.Prices> prices = json.open()
                .map(open -> new Bar.Prices(
                        open,
                        json.high().orElseThrow(),
                        json.low().orElseThrow(),
                        json.close().orElseThrow()));
        Bar.Totals totals =
                new Bar.Totals(json.volume(), json.buyVolume(), json.sellVolume(), json.turnover(), json.trades());
        JsonObject values = json.indicators().orElseGet(JsonObject::new);
        Map<String, BigDecimal> indicators = new LinkedHashMap<>();
        values.fieldNames().forEach(name -> indicators.put(name, new BigDecimal(values.getString(name))));
        return new Bar(json.start(), json.end(), prices, totals, indicators);
    }
}
