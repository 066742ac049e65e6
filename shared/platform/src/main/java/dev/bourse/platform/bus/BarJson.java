package dev.bourse.platform.bus;

import dev.bourse.market.bar.Bar;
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
        JsonArray array = new JsonArray();
        bars.forEach(bar -> array.add(object(bar)));
        return array;
    }

    /** Reads the result of {@link #encode}. */
    public static List<Bar> decode(JsonArray bars) {
        return bars.stream().map(JsonObject.class::cast).map(BarJson::bar).toList();
    }

    private static JsonObject object(Bar bar) {
        JsonObject json = new JsonObject().put("start", bar.start()).put("end", bar.end());
        bar.prices()
                .ifPresent(prices -> json.put("open", prices.open().toPlainString())
                        .put("high", prices.high().toPlainString())
                        .put("low", prices.low().toPlainString())
                        .put("close", prices.close().toPlainString()));
        Bar.Totals totals = bar.totals();
        json.put("volume", totals.volume().toPlainString())
                .put("buyVolume", totals.buyVolume().toPlainString())
                .put("sellVolume", totals.sellVolume().toPlainString())
                .put("turnover", totals.turnover().toPlainString())
                .put("trades", totals.trades());
        totals.vwap().ifPresent(vwap -> json.put("vwap", vwap.toPlainString()));
        if (!bar.indicators().isEmpty()) {
            JsonObject values = new JsonObject();
            bar.indicators().forEach((name, value) -> values.put(name, value.toPlainString()));
            json.put("indicators", values);
        }
        return json;
    }

    private static Bar bar(JsonObject json) {
        Optional<Bar.Prices> prices = json.containsKey("open")
                ? Optional.of(new Bar.Prices(
                        decimal(json, "open"), decimal(json, "high"), decimal(json, "low"), decimal(json, "close")))
                : Optional.empty();
        Bar.Totals totals = new Bar.Totals(
                decimal(json, "volume"),
                decimal(json, "buyVolume"),
                decimal(json, "sellVolume"),
                decimal(json, "turnover"),
                json.getLong("trades"));
        JsonObject values = json.getJsonObject("indicators", JsonObject.of());
        Map<String, BigDecimal> indicators = new LinkedHashMap<>();
        values.fieldNames().forEach(name -> indicators.put(name, decimal(values, name)));
        return new Bar(json.getLong("start"), json.getLong("end"), prices, totals, indicators);
    }

    private static BigDecimal decimal(JsonObject json, String field) {
        return new BigDecimal(json.getString(field));
    }
}
