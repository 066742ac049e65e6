package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.server.WindowLimit.Unit;
import dev.bourse.platform.http.limit.Party;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** What Binance limits by IP address, and its bans. Only a sandbox has these. Not thread-safe. */
final class MachineLimits {
    private static final int MAX_RAW_REQUESTS = 300_000;
    private static final int MAX_CONNECTIONS = 300;

    /** Binance publishes no number. This one spares a program whose requests were under way at the first refusal. */
    private static final int REFUSALS_BEFORE_BAN = 10;

    private static final long FIRST_BAN_MILLIS = Duration.ofMinutes(2).toMillis();
    private static final long LONGEST_BAN_MILLIS = Duration.ofDays(3).toMillis();

    private final WindowLimit weights;
    private final WindowLimit rawRequests;
    private final WindowLimit apiConnections;
    private final WindowLimit streamConnections;
    private final WindowLimit refusals = new WindowLimit("REFUSALS", 1, Unit.MINUTE, REFUSALS_BEFORE_BAN, tooMany());
    private final Map<Party, Ban> latestBans = new HashMap<>();

    private record Ban(long untilMillis, long lengthMillis) {
        BinanceError error(long nowMillis) {
            return BinanceError.of(
                            -1003,
                            "Way too much request weight used; IP banned until " + untilMillis
                                    + ". Please use WebSocket Streams for live updates to avoid bans.")
                    .status(BinanceError.BANNED)
                    .retryAfter(Math.ceilDiv(untilMillis - nowMillis, 1_000));
        }
    }

    /** @param factor multiplies Binance's numbers */
    MachineLimits(WindowLimit weights, int factor) {
        this.weights = weights;
        rawRequests = new WindowLimit("RAW_REQUESTS", 5, Unit.MINUTE, factor * MAX_RAW_REQUESTS, tooMany());
        apiConnections = connections(factor * MAX_CONNECTIONS);
        streamConnections = connections(factor * MAX_CONNECTIONS);
    }

    JsonObject rawRequestsDocument() {
        return rawRequests.document();
    }

    /**
     * Fails if the machine is banned, or has no room for a request. Only the weight of a refused request is added here,
     * which keeps lighter requests out until the minute ends.
     */
    void admit(Party machine, int weight, boolean overRest, long nowMillis) {
        Ban ban = latestBans.get(machine);
        if (ban != null && nowMillis < ban.untilMillis()) {
            throw ban.error(nowMillis);
        }
        try {
            weights.require(machine, weight, nowMillis);
            if (overRest) {
                take(rawRequests, machine, nowMillis);
            }
        } catch (BinanceError refusal) {
            weights.add(machine, weight, nowMillis);
            refusals.add(machine, 1, nowMillis);
            throw refusals.used(machine, nowMillis) > REFUSALS_BEFORE_BAN ? ban(machine, nowMillis) : refusal;
        }
    }

    /** Counts a new WebSocket, and fails if there were too many. */
    void connect(Party machine, boolean toApi, long nowMillis) {
        take(toApi ? apiConnections : streamConnections, machine, nowMillis);
    }

    private BinanceError ban(Party machine, long nowMillis) {
        Ban former = latestBans.get(machine);
        long length = former == null ? FIRST_BAN_MILLIS : Math.min(2 * former.lengthMillis(), LONGEST_BAN_MILLIS);
        Ban ban = new Ban(nowMillis + length, length);
        latestBans.put(machine, ban);
        return ban.error(nowMillis);
    }

    private static void take(WindowLimit limit, Party machine, long nowMillis) {
        limit.require(machine, 1, nowMillis);
        limit.add(machine, 1, nowMillis);
    }

    private static BinanceError tooMany() {
        return BinanceError.of(-1003, "Too many requests queued.");
    }

    private static WindowLimit connections(int limit) {
        String message = "Too many connection attempts from IP; current limit is " + limit + " per '5 MINUTE'.";
        return new WindowLimit("CONNECTIONS", 5, Unit.MINUTE, limit, BinanceError.of(-1034, message));
    }
}
