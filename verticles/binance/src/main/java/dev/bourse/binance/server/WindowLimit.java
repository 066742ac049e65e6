package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/**
 * One of Binance's rate limits. It counts in fixed windows of the wall clock, because clients rely on those windows.
 */
public final class WindowLimit {
    /** Parties beyond this number in one window are not counted. The gateway's own limits still apply to them. */
    private static final int MAX_PARTIES = 100_000;

    private final String type;
    private final int number;
    private final String unit;
    private final long lengthMillis;
    private final int limit;
    private final BinanceError refusal;
    private final Map<Party, Integer> counts = new HashMap<>();
    private long window;

    private WindowLimit(String type, int number, String unit, long lengthMillis, int limit, BinanceError refusal) {
        this.type = type;
        this.number = number;
        this.unit = unit;
        this.lengthMillis = lengthMillis;
        this.limit = limit;
        this.refusal = refusal.status(429);
    }

    /** The weight of the requests of a minute. */
    public static WindowLimit ofWeight(int limit) {
        return new WindowLimit(
                "REQUEST_WEIGHT",
                1,
                "MINUTE",
                60_000,
                limit,
                BinanceError.of(
                        -1003,
                        "Too much request weight used; current limit is " + limit + " request weight per 1 MINUTE."
                                + " Please use WebSocket Streams for live updates to avoid polling the API."));
    }

    /** The new orders of ten seconds. */
    public static WindowLimit ofOrders(int limit) {
        return new WindowLimit(
                "ORDERS",
                10,
                "SECOND",
                10_000,
                limit,
                BinanceError.of(-1015, "Too many new orders; current limit is " + limit + " orders per 10 SECOND."));
    }

    /** Fails if there is no room for an amount. */
    void require(Party party, int amount, long nowMillis) {
        if (used(party, nowMillis) + amount > limit) {
            long end = (window + 1) * lengthMillis;
            throw refusal.retryAfter(Math.ceilDiv(end - nowMillis, 1_000));
        }
    }

    void add(Party party, int amount, long nowMillis) {
        if (used(party, nowMillis) > 0 || counts.size() < MAX_PARTIES) {
            counts.merge(party, amount, Integer::sum);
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
        return JsonObject.of("rateLimitType", type, "interval", unit, "intervalNum", number, "limit", limit);
    }

    JsonObject document(int used) {
        return document().put("count", used);
    }
}
