package dev.bourse.gateway.call;

import dev.bourse.admin.call.Audit;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * The services that every {@link Feature} uses. All of them belong to one context of Vert.x, so they need no locks.
 *
 * @param exchange sends commands, and has the read model
 * @param accounts decides which accounts a caller may use
 * @param clock the time of clients: signatures, sessions, rate limits and heartbeats
 * @param marketClock the time of the exchange, which differs only in a sandbox
 * @param market the kind of market
 */
public record FeatureContext(
        Context context,
        ExchangeService exchange,
        Users users,
        AccountAccess accounts,
        Audit audit,
        Clock clock,
        Clock marketClock,
        Telemetry telemetry,
        MarketOptions market) {
    /** Whether simulators and demo accounts are allowed. */
    public boolean simulated() {
        return market.simulated();
    }

    /** The owner of the context. */
    public Vertx vertx() {
        return context.owner();
    }
}
