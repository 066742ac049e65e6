package dev.bourse.gateway.json;

import dev.bourse.gateway.access.KeyLimits;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;

/** The limits of an API key as the field {@code limits} of a document, in the API and in the database. */
public final class KeyLimitsJson {
    private KeyLimitsJson() {}

    /** Adds the limits to a document, unless there are none, and returns it. */
    public static JsonObject addTo(JsonObject document, KeyLimits limits) {
        JsonObject json = new JsonObject();
        if (!limits.symbols().isEmpty()) {
            json.put("symbols", new JsonArray(limits.symbols()));
        }
        if (!limits.asset().isEmpty()) {
            json.put("asset", limits.asset());
        }
        if (limits.maxOrderValue().signum() != 0) {
            json.put("maxOrderValue", limits.maxOrderValue().toPlainString());
        }
        if (limits.maxDayValue().signum() != 0) {
            json.put("maxDayValue", limits.maxDayValue().toPlainString());
        }
        if (limits.collarBps() != 0) {
            json.put("collarBps", limits.collarBps());
        }
        return json.isEmpty() ? document : document.put("limits", json);
    }

    /** Reads what {@link #addTo} has added. */
    public static KeyLimits of(JsonObject document) {
        JsonObject json = document.getJsonObject("limits", new JsonObject());
        return new KeyLimits(
                json.getJsonArray("symbols", new JsonArray()).stream()
                        .map(String::valueOf)
                        .toList(),
                json.getString("asset", ""),
                new BigDecimal(json.getString("maxOrderValue", "0")),
                new BigDecimal(json.getString("maxDayValue", "0")),
                json.getInteger("collarBps", 0));
    }
}
