package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.dialect.WindowCounts;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** One of Binance's rate limits. */
final class WindowLimit {
    private final String type;
    private final int number;
    private final Unit unit;
    private final int limit;
    private final BinanceError refusal;
    private final WindowCounts counts;

    enum Unit {
        SECOND(1_000),
        MINUTE(60_000),
        DAY(86_400_000);

        private final long millis;

        Unit(long millis) {
            this.millis = millis;
        }
    }

    WindowLimit(String type, int number, Unit unit, int limit, BinanceError refusal) {
        this.type = type;
        this.number = number;
        this.unit = unit;
        this.limit = limit;
        this.refusal = refusal.status(429);
        counts = new WindowCounts(number * unit.millis);
    }

    /** The weight of the requests of a minute. */
    static WindowLimit ofWeight(int limit) {
        String message = "Too much request weight used; current limit is " + limit + " request weight per 1 MINUTE."
                + " Please use WebSocket Streams for live updates to avoid polling the API.";
        return new WindowLimit("REQUEST_WEIGHT", 1, Unit.MINUTE, limit, BinanceError.of(-1003, message));
    }

    static WindowLimit ofOrders(int limit, int number, Unit unit) {
        String message = "Too many new orders; current limit is " + limit + " orders per " + number + " " + unit + ".";
        return new WindowLimit("ORDERS", number, unit, limit, BinanceError.of(-1015, message));
    }

    /** Fails if there is no room for an amount. */
    void require(Party party, int amount, long nowMillis) {
        if (used(party, nowMillis) + amount > limit) {
            throw refusal.retryAfter(Math.ceilDiv(counts.endMillis(nowMillis) - nowMillis, 1_000));
        }
    }

    /** Adds an amount, which can be negative. No count falls below 0. */
    void add(Party party, int amount, long nowMillis) {
        counts.add(party, amount, nowMillis);
    }

    int used(Party party, long nowMillis) {
        return counts.used(party, nowMillis);
    }

    JsonObject document() {
        return JsonObject.of("rateLimitType", type, "interval", unit.name(), "intervalNum", number, "limit", limit);
    }

    JsonObject document(Party party, long nowMillis) {
        return document().put("count", used(party, nowMillis));
    }

    /** The end of its header's name, such as {@code 10s}. */
    String interval() {
        return number + unit.name().substring(0, 1).toLowerCase(Locale.ROOT);
    }
}
