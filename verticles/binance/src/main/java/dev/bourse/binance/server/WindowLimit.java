package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One of Binance's rate limits. It counts in fixed windows of the wall clock, because clients rely on those windows.
 */
final class WindowLimit {
    /** Parties beyond this number in one window are not counted. The gateway's own limits still apply to them. */
    private static final int MAX_PARTIES = 100_000;

    private final String type;
    private final int number;
    private final Unit unit;
    private final long lengthMillis;
    private final int limit;
    private final BinanceError refusal;
    private final Map<Party, Integer> counts = new HashMap<>();
    private long window;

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
        lengthMillis = number * unit.millis;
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
            long end = (window + 1) * lengthMillis;
            throw refusal.retryAfter(Math.ceilDiv(end - nowMillis, 1_000));
        }
    }

    /** Adds an amount, which can be negative. No count falls below 0. */
    void add(Party party, int amount, long nowMillis) {
        if (used(party, nowMillis) > 0 || counts.size() < MAX_PARTIES) {
            counts.put(party, Math.max(0, used(party, nowMillis) + amount));
        }
    }

    int used(Party party, long nowMillis) {
        if (nowMillis / lengthMillis != window) {
            window = nowMillis / lengthMillis;
            counts.clear();
        }
        return counts.getOrDefault(party, 0);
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
