package dev.bourse.gateway.socket;

import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.service.ExchangeService;
import dev.bourse.shared.time.Clock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps a cancel timer running in the exchange for each connection that asked for it. If the connection ends, the timer
 * expires at once. If the gateway dies or cannot reach the exchange, it expires by itself. Runs on the gateway's
 * context.
 */
final class CancelOnDisconnect {
    /** Close code for a client that sent nothing within its timeout. */
    private static final short SILENT = 4009;

    private static final int RESTARTS_PER_TIMEOUT = 3;

    private static final class Timer {
        final long connectionId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        final int account;
        long seconds;
        long receivedMillis;
        long restartedMillis;

        Timer(int account) {
            this.account = account;
        }
    }

    private final ExchangeService exchange;
    private final Clock clock;
    private final Map<Client, Timer> timers = new HashMap<>();

    CancelOnDisconnect(ExchangeService exchange, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
    }

    /** Covers the next orders of a client, even if this fails. The exchange then rejects them until a timer runs. */
    Future<CommittedAnswer> start(Client client, int account, long seconds) {
        Timer timer = timers.computeIfAbsent(client, added -> new Timer(account));
        timer.seconds = seconds;
        timer.receivedMillis = clock.millis();
        return restart(timer, seconds);
    }

    /** The id for the orders of a client, 0 if they outlive its connection. */
    long connectionId(Client client) {
        Timer timer = timers.get(client);
        return timer == null ? 0 : timer.connectionId;
    }

    /** Notes that a client is alive. */
    void received(Client client) {
        Timer timer = timers.get(client);
        if (timer != null) {
            timer.receivedMillis = clock.millis();
        }
    }

    /** Restarts the timer of a client if that is due. A silent client counts as disconnected. */
    void check(Client client, long nowMillis) {
        Timer timer = timers.get(client);
        if (timer == null) {
            return;
        }
        long timeoutMillis = timer.seconds * 1_000;
        if (nowMillis - timer.receivedMillis > timeoutMillis) {
            client.close(SILENT, "no message for " + timer.seconds + " s, the orders are cancelled");
        }
        if (client.isClosed()) {
            disconnected(client);
        } else if (nowMillis - timer.restartedMillis >= timeoutMillis / RESTARTS_PER_TIMEOUT) {
            restart(timer, timer.seconds).onFailure(failed -> timer.restartedMillis = 0);
        }
    }

    /** Cancels the orders of a client. If the command is lost, the timer does it. */
    void disconnected(Client client) {
        Timer timer = timers.remove(client);
        if (timer != null) {
            restart(timer, 0);
        }
    }

    private Future<CommittedAnswer> restart(Timer timer, long seconds) {
        timer.restartedMillis = clock.millis();
        return exchange.execute(exchange.commands().cancelConnectionAfter(timer.account, timer.connectionId, seconds));
    }
}
