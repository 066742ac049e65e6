package dev.bourse.web.rest;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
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
    static Api.State of(Instrument instrument, JsonObject answer, List<Signal> signals, @Nullable BigDecimal index) {
        return new StateDocument(instrument, answer).write(signals, index);
    }

    private Api.State write(List<Signal> signals, @Nullable BigDecimal index) {
        BigDecimal previous = value(StateField.PREVIOUS_CLOSE);
        BigDecimal close = value(StateField.SESSION_CLOSE);
        return new Api.State()
                .symbol(instrument.symbol())
                .time(micros(fields.getLong(StateField.TIME.name())))
                .session(session())
                .premarket(extended(StateField.PREMARKET_PRICE, StateField.PREMARKET_VOLUME, previous))
                .postmarket(extended(
                        StateField.POSTMARKET_PRICE, StateField.POSTMARKET_VOLUME, close == null ? previous : close))
                .quote(unlessBlank(quote()))
                .lastTrade(unlessBlank(lastTrade()))
                .averages(averages())
                .indicators(answer.getJsonObject("indicators"))
                .index(comparedWith(index))
                .ticks(ticks())
                .signals(AnalysisDocuments.signals(signals));
    }

    /** The index starts each session at 1000. */
    private Api.@Nullable StateIndex comparedWith(@Nullable BigDecimal index) {
        BigDecimal base = changeBase();
        BigDecimal last = value(StateField.LAST);
        if (index == null || base == null || last == null || base.signum() <= 0) {
            return null;
        }
        BigDecimal market = index.movePointLeft(3);
        return new Api.StateIndex()
                .return_(market.subtract(BigDecimal.ONE).doubleValue())
                .relative(last.divide(base, MathContext.DECIMAL64)
                        .subtract(market)
                        .doubleValue());
    }

    private Api.StateSession session() {
        BigDecimal base = changeBase();
        BigDecimal last = value(StateField.LAST);
        return new Api.StateSession()
                .start(micros(answer.getLong("sessionStart")))
                .previousClose(value(StateField.PREVIOUS_CLOSE))
                .open(value(StateField.SESSION_OPEN))
                .high(value(StateField.SESSION_HIGH))
                .low(value(StateField.SESSION_LOW))
                .close(value(StateField.SESSION_CLOSE))
                .last(last)
                .change(base == null || last == null ? null : last.subtract(base))
                .volume(value(StateField.SESSION_VOLUME))
                .relativeVolume(value(StateField.SESSION_RELATIVE_VOLUME))
                .vwap(value(StateField.SESSION_VWAP))
                .trades(fields.getLong(StateField.SESSION_TRADES.name()));
    }

    private Api.@Nullable ExtendedHours extended(StateField priceField, StateField volume, @Nullable BigDecimal close) {
        BigDecimal price = value(priceField);
        Api.ExtendedHours hours = new Api.ExtendedHours().price(price).volume(value(volume));
        if (price != null && close != null && close.signum() != 0) {
            hours.changePercent(price.subtract(close).movePointRight(2).divide(close.abs(), 4, RoundingMode.HALF_EVEN));
        }
        return unlessBlank(hours);
    }

    private @Nullable BigDecimal changeBase() {
        BigDecimal close = value(StateField.PREVIOUS_CLOSE);
        return close == null ? value(StateField.SESSION_OPEN) : close;
    }

    private List<Api.StateAveragesItem> averages() {
        List<Api.StateAveragesItem> averages = new ArrayList<>();
        average(averages, "simple", "1m", StateField.AVERAGE_1M);
        average(averages, "simple", "5m", StateField.AVERAGE_5M);
        average(averages, "simple", "15m", StateField.AVERAGE_15M);
        average(averages, "simple", "60m", StateField.AVERAGE_60M);
        average(averages, "simple", "session", StateField.AVERAGE_SESSION);
        average(averages, "exponential", answer.getString("exponentialShort", "short"), StateField.EXPONENTIAL_SHORT);
        average(averages, "exponential", answer.getString("exponentialLong", "long"), StateField.EXPONENTIAL_LONG);
        return averages;
    }

    private void average(List<Api.StateAveragesItem> averages, String kind, String period, StateField field) {
        BigDecimal value = value(field);
        if (value != null) {
            averages.add(new Api.StateAveragesItem().kind(kind).period(period).price(value));
        }
    }

    private List<Api.StateTicksItem> ticks() {
        JsonArray given = answer.getJsonArray("ticks", new JsonArray());
        List<JsonArray> newestFirst = new ArrayList<>(given.size());
        for (int i = 0; i < given.size(); i++) {
            newestFirst.add(given.getJsonArray(i));
        }
        newestFirst.sort(Comparator.<JsonArray>comparingLong(tick -> tick.getLong(1))
                .thenComparingLong(tick -> tick.getLong(0))
                .reversed());
        Scale scale = StateDecimals.scale(instrument, decimals);
        List<Api.StateTicksItem> ticks = new ArrayList<>();
        for (JsonArray tick : newestFirst.subList(0, Math.min(MAX_TICKS, newestFirst.size()))) {
            Api.StateTicksItem trade = new Api.StateTicksItem()
                    .time(AnalysisDocuments.micros(tick.getLong(1)))
                    .price(Decimals.format(tick.getLong(2), scale.price()))
                    .quantity(Decimals.format(tick.getLong(3), scale.size()));
            ticks.add(trade.aggressor(unlessEmpty(TickFlags.aggressor(tick.getInteger(4)))));
        }
        return ticks;
    }

    private Api.StateQuote quote() {
        return new Api.StateQuote()
                .bid(value(StateField.BID))
                .bidQuantity(value(StateField.BID_SIZE))
                .ask(value(StateField.ASK))
                .askQuantity(value(StateField.ASK_SIZE))
                .mid(value(StateField.MID))
                .spread(value(StateField.SPREAD));
    }

    private Api.StateLastTrade lastTrade() {
        Api.StateLastTrade trade =
                new Api.StateLastTrade().bid(value(StateField.LAST_BID)).ask(value(StateField.LAST_ASK));
        Long side = fields.getLong(StateField.LAST_SIDE.name());
        return side == null ? trade : trade.aggressor(side > 0 ? "buy" : "sell");
    }

    private @Nullable BigDecimal value(StateField field) {
        return StateColumns.unit(field).value(instrument, decimals, fields.getLong(field.name(), StateField.ABSENT));
    }

    private static @Nullable Long micros(@Nullable Long millis) {
        return millis == null ? null : AnalysisDocuments.micros(millis);
    }

    private static <T extends ApiDocument> @Nullable T unlessBlank(T part) {
        return part.json().isEmpty() ? null : part;
    }
}
