package dev.bourse.web.rest;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Scale;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the answer of a state's owner to the document of {@code GET /v1/analysis/states/{symbol}}. Unknown values
 * are omitted.
 */
final class StateDocument {
    private static final int MAX_TICKS = 50;

    private final Instrument instrument;
    private final JsonObject answer;
    private final JsonObject fields;
    private final long decimals;

    private StateDocument(Instrument instrument, JsonObject answer) {
        this.instrument = instrument;
        this.answer = answer;
        this.fields = answer.getJsonObject("fields", new JsonObject());
        this.decimals = fields.getLong(StateField.DECIMALS.name(), 0L);
    }

    /**
     * The document of an instrument's state, with the newest signal of each engine. The price of the index is null
     * before its first tick.
     */
    static JsonObject of(Instrument instrument, JsonObject answer, List<Signal> signals, @Nullable BigDecimal index) {
        return new StateDocument(instrument, answer).write(signals, index);
    }

    private JsonObject write(List<Signal> signals, @Nullable BigDecimal index) {
        JsonObject document = AnalysisDocuments.head(instrument);
        put(document, "time", micros(fields.getLong(StateField.TIME.name())));
        document.put("session", session());
        putFilled(document, "quote", quote());
        putFilled(document, "lastTrade", lastTrade());
        document.put("averages", averages());
        put(document, "indicators", answer.getJsonObject("indicators"));
        putFilled(document, "index", comparedWith(index));
        return document.put("ticks", ticks()).put("signals", AnalysisDocuments.signals(signals));
    }

    /** The index starts each session at 1000. */
    private JsonObject comparedWith(@Nullable BigDecimal index) {
        BigDecimal base = changeBase();
        BigDecimal last = value(StateField.LAST);
        if (index == null || base == null || last == null || base.signum() <= 0) {
            return new JsonObject();
        }
        BigDecimal market = index.movePointLeft(3);
        return JsonObject.of(
                "return",
                market.subtract(BigDecimal.ONE).doubleValue(),
                "relative",
                last.divide(base, MathContext.DECIMAL64).subtract(market).doubleValue());
    }

    private JsonObject session() {
        JsonObject session = new JsonObject();
        put(session, "start", micros(answer.getLong("sessionStart")));
        put(session, "previousClose", text(StateField.PREVIOUS_CLOSE));
        put(session, "open", text(StateField.SESSION_OPEN));
        put(session, "high", text(StateField.SESSION_HIGH));
        put(session, "low", text(StateField.SESSION_LOW));
        put(session, "last", text(StateField.LAST));
        BigDecimal base = changeBase();
        BigDecimal last = value(StateField.LAST);
        if (base != null && last != null) {
            session.put("change", last.subtract(base).toPlainString());
        }
        put(session, "volume", text(StateField.SESSION_VOLUME));
        put(session, "vwap", text(StateField.SESSION_VWAP));
        put(session, "trades", fields.getLong(StateField.SESSION_TRADES.name()));
        return session;
    }

    private @Nullable BigDecimal changeBase() {
        BigDecimal close = value(StateField.PREVIOUS_CLOSE);
        return close == null ? value(StateField.SESSION_OPEN) : close;
    }

    private JsonArray averages() {
        JsonArray averages = new JsonArray();
        average(averages, "simple", "1m", StateField.AVERAGE_1M);
        average(averages, "simple", "5m", StateField.AVERAGE_5M);
        average(averages, "simple", "15m", StateField.AVERAGE_15M);
        average(averages, "simple", "60m", StateField.AVERAGE_60M);
        average(averages, "simple", "session", StateField.AVERAGE_SESSION);
        average(averages, "exponential", answer.getString("exponentialShort", "short"), StateField.EXPONENTIAL_SHORT);
        average(averages, "exponential", answer.getString("exponentialLong", "long"), StateField.EXPONENTIAL_LONG);
        return averages;
    }

    private void average(JsonArray averages, String kind, String period, StateField field) {
        String value = text(field);
        if (value != null) {
            averages.add(
                    new JsonObject().put("kind", kind).put("period", period).put("price", value));
        }
    }

    private JsonArray ticks() {
        JsonArray given = answer.getJsonArray("ticks", new JsonArray());
        List<JsonArray> newestFirst = new ArrayList<>(given.size());
        for (int i = 0; i < given.size(); i++) {
            newestFirst.add(given.getJsonArray(i));
        }
        newestFirst.sort(Comparator.<JsonArray>comparingLong(tick -> tick.getLong(1))
                .thenComparingLong(tick -> tick.getLong(0))
                .reversed());
        Scale scale = StateDecimals.scale(instrument, decimals);
        JsonArray ticks = new JsonArray();
        for (JsonArray tick : newestFirst.subList(0, Math.min(MAX_TICKS, newestFirst.size()))) {
            JsonObject trade = new JsonObject()
                    .put("time", AnalysisDocuments.micros(tick.getLong(1)))
                    .put("price", Decimals.format(tick.getLong(2), scale.price()))
                    .put("quantity", Decimals.format(tick.getLong(3), scale.size()));
            String aggressor = TickFlags.aggressor(tick.getInteger(4));
            ticks.add(aggressor.isEmpty() ? trade : trade.put("aggressor", aggressor));
        }
        return ticks;
    }

    private JsonObject quote() {
        JsonObject quote = new JsonObject();
        put(quote, "bid", text(StateField.BID));
        put(quote, "bidQuantity", text(StateField.BID_SIZE));
        put(quote, "ask", text(StateField.ASK));
        put(quote, "askQuantity", text(StateField.ASK_SIZE));
        put(quote, "mid", text(StateField.MID));
        put(quote, "spread", text(StateField.SPREAD));
        return quote;
    }

    private JsonObject lastTrade() {
        JsonObject trade = new JsonObject();
        put(trade, "bid", text(StateField.LAST_BID));
        put(trade, "ask", text(StateField.LAST_ASK));
        Long side = fields.getLong(StateField.LAST_SIDE.name());
        return side == null ? trade : trade.put("aggressor", side > 0 ? "buy" : "sell");
    }

    private @Nullable BigDecimal value(StateField field) {
        return StateColumns.unit(field).value(instrument, decimals, fields.getLong(field.name(), StateField.ABSENT));
    }

    private @Nullable String text(StateField field) {
        BigDecimal value = value(field);
        return value == null ? null : value.toPlainString();
    }

    private static @Nullable Long micros(@Nullable Long millis) {
        return millis == null ? null : AnalysisDocuments.micros(millis);
    }

    private static void putFilled(JsonObject target, String name, JsonObject part) {
        put(target, name, part.isEmpty() ? null : part);
    }

    private static void put(JsonObject target, String name, @Nullable Object value) {
        if (value != null) {
            target.put(name, value);
        }
    }
}
