package dev.bourse.gateway.trading;

import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps a cancel timer running in the exchange for one connection. If the connection ends, the timer expires at once.
 * If the gateway dies or cannot reach the exchange, it expires by itself. Runs on the gateway's context.
 */
public final class CancelOnDisconnect {

    private static final int RESTARTS_PER_TIMEOUT = 3;

    private final long connectionId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final ExchangeService exchange;
    private final Clock clock;
    private int account;
    private long seconds;
    private long restartedMillis;

    /** Covers no orders until {@link #start} is called. */
    public CancelOnDisconnect(ExchangeService exchange, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
    }

    /**
     * Starts the timer for the next orders of an account or a firm. If this fails, those orders still depend on the
     * timer, and the exchange rejects them until one runs.
     */
    public Future<CommittedAnswer> start(int covered, long timeoutSeconds) {
        account = covered;
        seconds = timeoutSeconds;
        return restart();
    }

    /** The length of the timer, 0 if orders outlive the connection. */
    public long seconds() {
        return seconds;
    }

    /** The id for new orders, 0 if they outlive the connection. */
    public long connectionId() {
        return seconds == 0 ? 0 : connectionId;
    }

    /** Restarts the timer if that is due. */
    public void check(long nowMillis) {
        if (seconds > 0 && nowMillis - restartedMillis >= seconds * 1_000 / RESTARTS_PER_TIMEOUT) {
            restart().onFailure(failed -> restartedMillis = 0);
        }
    }

    /** Cancels the orders. If the command is lost, the timer does it. */
    public void disconnected() {
        if (seconds > 0) {
            seconds = 0;
            restart();
        }
    }

    private Future<CommittedAnswer> restart() {
        restartedMillis = clock.monotonicMillis();
        return exchange.execute(exchange.commands().cancelConnectionAfter(account, connectionId, seconds));
    }
}
