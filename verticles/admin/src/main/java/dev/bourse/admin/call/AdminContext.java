package dev.bourse.admin.call;

import dev.bourse.admin.identity.Users;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * The services that the admin features share. They belong to one Vert.x context, so they need no locks.
 *
 * @param clock the time of clients: signatures, sessions and rate limits
 * @param marketClock the time of the market, which differs only in a sandbox
 */
public record AdminContext(
        Context context, ExchangeView exchange, Users users, Clock clock, Clock marketClock, Telemetry telemetry) {
    /** The owner of the context. */
    public Vertx vertx() {
        return context.owner();
    }
}
